import { expect, test } from 'vitest';
import { diagnosticLines } from './diagnostic-lines.ts';

const full = 'write /var/lib/etcd/x.wal: no space left on device';
const noise = ['starting', 'waiting', 'still waiting'];

test('a line with a known cause is kept, even if it is far from the end', () => {
  expect(diagnosticLines([full, ...noise], 2)).toEqual([full, 'waiting', 'still waiting']);
});

test('and it is kept once, even if it was repeated', () => {
  expect(diagnosticLines([full, full, ...noise, full], 1)).toEqual([full]);
});

test('without a known cause, the line that most likely explains the failure is kept', () => {
  const fatal = 'panic: runtime error';
  expect(diagnosticLines([fatal, ...noise], 2)).toEqual([fatal, 'waiting', 'still waiting']);
  expect(diagnosticLines([fatal, ...noise, full], 2)).toEqual(['still waiting', full]);
});

test('without such a line, only the end of the log is kept', () => {
  expect(diagnosticLines(noise, 2)).toEqual(['waiting', 'still waiting']);
  expect(diagnosticLines([], 2)).toEqual([]);
});
