import { expect, test } from 'vitest';
import type { Language } from '../../shared/model/language.ts';
import { explainForUi, problemCodes } from '../../shared/problems/problem.ts';
import { problemSamples } from '../../shared/problems/samples.ts';
import { splitRemedy } from './remedy-targets.ts';

test('an operation becomes a button, without directions to it', () => {
  expect(splitRemedy('Click “Repair” on the “Overview” page', 'en')).toEqual(['Click ', { dialog: 'repair', label: 'Repair' }]);
  expect(splitRemedy('在“概览”页面选择“修复”', 'zh')).toEqual(['选择', { dialog: 'repair', label: '修复' }]);
});

test('a page becomes a link, and other quotations stay text', () =>
  expect(splitRemedy('Find “web” on the “Nodes” page', 'en')).toEqual([
    'Find “web” on the ',
    { step: 'node-status', label: 'Nodes' },
    ' page',
  ]));

const findings = problemCodes
  .filter((code) => /^(health|drift|etcd|repair|operation)\./.test(code))
  .flatMap((code) => problemSamples[code].map((params) => ({ code, params })));
const split = (finding: (typeof findings)[number], language: Language) =>
  explainForUi(finding, language).remedies.flatMap((remedy) => splitRemedy(remedy, language));

test.each(['en', 'zh'] as const)('no finding names a page or a button that cannot be clicked (%s)', (language) => {
  const texts = findings.flatMap((one) => split(one, language)).filter((part) => typeof part === 'string');
  expect(texts.length).toBeGreaterThan(100);
  expect(texts.filter((text) => /” page|[Cc]lick “|”页面|(选择|点击)“/.test(text))).toEqual([]);
});

test('every finding has the same buttons in both languages', () => {
  const controls = (language: Language) =>
    findings.map((one) =>
      [
        one.code,
        ...split(one, language).flatMap((part) =>
          typeof part === 'string' ? [] : 'dialog' in part ? part.dialog : (part.step ?? 'overview'),
        ),
      ].join(' '),
    );
  expect(controls('zh')).toEqual(controls('en'));
});
