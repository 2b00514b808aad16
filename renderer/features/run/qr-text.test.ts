import { expect, test } from 'vitest';
import { problem } from '../../../shared/problems/problem.ts';
import { qrText } from './qr-text.ts';

const noise = Array.from({ length: 50 }, (_, i) => `line-${i} ${'😀'.repeat(500)}`);
const failure = (evidence: string[]) =>
  problem('command.failed', { status: 1, command: '错'.repeat(900) }, { host: 'm2', evidence });

test('a long error for a QR code is truncated at a character boundary, and keeps its last line', () => {
  const text = qrText(failure(noise), 'zh');
  expect(new TextEncoder().encode(text).length).toBeLessThanOrEqual(800);
  expect(text).toContain('line-49');
  expect(text).not.toMatch(/\p{Cs}/u);
});

test('the QR code text includes a known cause with its log line, wherever that is in the output', () => {
  const text = qrText(failure(['write /var/lib/x: no space left on device', ...noise]), 'en');
  expect(text).toMatch(/^Barque command.failed m2 disk-full\n.*\nwrite .var.lib.x: no space/);
});
