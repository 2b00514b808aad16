import { expect, it } from 'vitest';
import { limitStepOutput, OutputLines } from './output-lines.ts';
import type { ResourceEvent } from './context.ts';

const linesOf = (...chunks: Buffer[]) => {
  const lines: string[] = [];
  const output = new OutputLines((line) => lines.push(line));
  for (const chunk of chunks) output.push(chunk);
  output.end();
  return { lines, evidence: output.evidence };
};

it('joins output that was split, even within a character', () => {
  const text = Buffer.from('one\n漢字\nthree');
  expect(linesOf(text.subarray(0, 5), text.subarray(5, 9), text.subarray(9)).lines).toEqual(['one', '漢字', 'three']);
});

it('removes control sequences and limits the length of lines', () => {
  const { lines } = linesOf(Buffer.from(`\u001b[31mred\u001b[0m\u0007\r\n${'x'.repeat(100_000)}\n\n  \n`));
  expect(lines).toEqual(['red', `${'x'.repeat(499)}…`]);
});

it('keeps the last thirty lines, and before them the lines that explain the failure', () => {
  const numbers = Array.from({ length: 50 }, (_, i) => `${i}\n`).join('');
  const { evidence } = linesOf(Buffer.from(`write /x: no space left on device\n${numbers}`));
  expect(evidence).toEqual(['write /x: no space left on device', ...Array.from({ length: 30 }, (_, i) => String(i + 20))]);
});

it("truncates a step's output after 5000 lines with a notice, and passes other events on", () => {
  const events: ResourceEvent[] = [];
  const emit = limitStepOutput((event) => events.push(event));
  for (let i = 0; i < 20_000; i++) emit({ type: 'step-output', line: 'y' });
  emit({ type: 'resource-changed', what: 'file' });
  const lines = events.flatMap((event) => (event.type === 'step-output' ? [event.line] : []));
  expect(lines.length).toBe(5001);
  expect(lines.at(-1)).toMatch(/more than 5000 lines/);
  expect(events.at(-1)).toEqual({ type: 'resource-changed', what: 'file' });
});
