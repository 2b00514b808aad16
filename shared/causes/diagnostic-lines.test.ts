import { expect, test } from 'vitest';
import { diagnosticLines } from './diagnostic-lines.ts';

const diskFull = 'write /var/lib/etcd/x.wal: no space left on device';
const noise = ['starting', 'waiting', 'still waiting'];

test('a log excerpt keeps a line with a known cause, even if it is far from the end', () => {
  expect(diagnosticLines([diskFull, ...noise], 2)).toEqual([diskFull, 'waiting', 'still waiting']);
});

test('a log excerpt keeps a repeated line with a known cause once', () => {
  expect(diagnosticLines([diskFull, diskFull, ...noise, diskFull], 1)).toEqual([diskFull]);
});

test('without a known cause, the line that most likely explains the failure is kept', () => {
  const fatal = 'panic: runtime error';
  expect(diagnosticLines([fatal, ...noise], 2)).toEqual([fatal, 'waiting', 'still waiting']);
  expect(diagnosticLines([fatal, ...noise, diskFull], 2)).toEqual(['still waiting', diskFull]);
});

test('without any error line, only the end of the log is kept', () => {
  expect(diagnosticLines(noise, 2)).toEqual(['waiting', 'still waiting']);
  expect(diagnosticLines([], 2)).toEqual([]);
});
