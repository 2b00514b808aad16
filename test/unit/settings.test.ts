import { expect, test } from 'vitest';
import { explainInWindow, type Problem, problemCodes } from '../../shared/problems/problem.ts';
import { problemSamples } from '../../shared/problems/samples.ts';
import { isSetting, settingNamed, settingsIn } from '../../renderer/components/settings.ts';

const problems = problemCodes.flatMap((code) => problemSamples[code].map((params): Problem => ({ code, params })));
const quotedNames = new Set(
  problems.flatMap((problem) => {
    const { what, found, expected, remedies } = explainInWindow(problem, 'en');
    return [what, found, expected, ...remedies].flatMap((text) => [...text.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name));
  }),
);

test('every setting that an error message names links to its form field', () => {
  const settings = [...quotedNames].filter(isSetting);
  expect(settings.length).toBeGreaterThan(15);
  expect(settings.filter((name) => settingNamed(name, 'en') === undefined)).toEqual([]);
});

test('a setting is named the way its field is labelled, in both languages', () => {
  expect(settingNamed('network.podSubnet', 'en')?.label).toEqual(['Networks of the cluster', 'Pod CIDR']);
  expect(settingNamed('access.auth', 'zh')?.step).toBe('nodes');
  expect(settingNamed('/etc/fstab', 'en')).toBeUndefined();
  expect(settingNamed('sshd', 'en')).toBeUndefined();
  const [en, zh] = [settingsIn('en'), settingsIn('zh')];
  expect(Object.keys(en)).toEqual(Object.keys(zh));
  for (const { label } of [...Object.values(en), ...Object.values(zh)]) expect(label.every((part) => part !== '')).toBe(true);
});

test('an etcd setting without a form field links to the additional settings, not to the topology field', () => {
  expect(settingNamed('etcd.quota', 'en')?.field).toBe('more');
  expect(settingNamed('etcd.topology', 'en')?.field).toBe('etcd');
});
