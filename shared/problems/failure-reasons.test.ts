import { expect, test } from 'vitest';
import { describeReason } from './failure-reasons.ts';
import { explain, problem } from './problem.ts';

test('translates OS error codes, and leaves unknown text unchanged', () => {
  const found = (reason: string) => explain(problem('engine.folder-unreadable', { path: '/media/a', reason }), 'zh').found;
  expect(found('ENOENT')).toBe('/media/a：不存在');
  expect(found('not JSON')).toBe('/media/a：内容不是 JSON');
  expect(found('closed')).toBe('/media/a：closed');
  expect(explain(problem('secrets.invalid', { source: '/a', reason: 'ENOENT' }), 'zh').found).toBe('/a：不存在');
  expect(describeReason('toString', 'en')).toBe('toString');
});
