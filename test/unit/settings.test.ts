import { expect, test } from 'vitest';
import { explainForUi, type Problem, problemCodes } from '../../shared/problems/problem.ts';
import { problemSamples } from '../../shared/problems/samples.ts';
import { isSetting, findSetting, listSettings } from '../../renderer/components/settings.ts';

const problems = problemCodes.flatMap((code) => problemSamples[code].map((params): Problem => ({ code, params })));
const quotedNames = new Set(
  problems.flatMap((problem) => {
    const { what, found, expected, remedies } = explainForUi(problem, 'en');
    return [what, found, expected, ...remedies].flatMap((text) => [...text.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name));
  }),
);

test('every setting that an error message names links to its form field', () => {
  const settings = [...quotedNames].filter(isSetting);
  expect(settings.length).toBeGreaterThan(15);
  expect(settings.filter((name) => findSetting(name, 'en') === undefined)).toEqual([]);
});

test('a setting is named the way its field is labelled, in both languages', () => {
  expect(findSetting('network.podSubnet', 'en')?.label).toEqual(['Cluster networking', 'Pod CIDR']);
  expect(findSetting('access.auth', 'zh')?.step).toBe('nodes');
  expect(findSetting('/etc/fstab', 'en')).toBeUndefined();
  expect(findSetting('sshd', 'en')).toBeUndefined();
  const [en, zh] = [listSettings('en'), listSettings('zh')];
  expect(Object.keys(en)).toEqual(Object.keys(zh));
  for (const { label } of [...Object.values(en), ...Object.values(zh)]) expect(label.every((part) => part !== '')).toBe(true);
});

test('an etcd setting without a form field links to the additional settings, not to the topology field', () => {
  expect(findSetting('etcd.quota', 'en')?.field).toBe('more');
  expect(findSetting('etcd.topology', 'en')?.field).toBe('etcd');
});
