import { generateKeyPairSync } from 'node:crypto';
import { text as readText } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { mask } from '../../workspace/journal/mask.ts';
import { redactPrivateKeys } from '../support/redact-patterns.ts';
import { redactStream } from './redact-stream.ts';

const key = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ type: 'pkcs8', format: 'pem' });
const keyLines = key.trim().split('\n');
const password = 'correct 口令 staple';
const maskPassword = mask([password]);
const event = (line: string): string => `${JSON.stringify({ line })}\n`;
const filler = (lines: number): string => event('节点 is ready, and nothing here is secret').repeat(lines);

async function* chunksOf(text: string, size: number): AsyncGenerator<Uint8Array> {
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length; at += size) yield await Promise.resolve(bytes.subarray(at, at + size));
}

const piece = fc.oneof(
  fc.nat(600).map(filler),
  // other hosts write between the lines of a key
  fc.nat(100).map((gap) => keyLines.map(event).join(filler(gap))),
  fc.constantFrom(
    event(key),
    keyLines.slice(0, 2).map(event).join(''),
    event(Buffer.from(key).toString('base64')),
    event(`the password is ${password}.`),
    'a line without an end',
  ),
);

test('keys and secrets are found wherever the chunks end', async () => {
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 12, size: 'max' }), fc.integer({ min: 50, max: 9000 }), async (pieces, size) => {
      const journal = pieces.join('');
      const redacted = await readText(redactStream(chunksOf(journal, size), maskPassword));
      for (const secret of [password, ...keyLines.slice(1, -1)]) expect(redacted.includes(secret)).toBe(false);
      expect(redacted === redactPrivateKeys(maskPassword(journal))).toBe(true);
    }),
    { numRuns: 60 },
  );
});

test.each([filler(1), event(key)])('only the end of what was read is held back: %#', async (line) => {
  const chunk = Buffer.from(line.repeat(100));
  async function* journal(): AsyncGenerator<Uint8Array> {
    for (let count = 0; count < 100; count++) yield await Promise.resolve(chunk);
  }
  expect((await Array.fromAsync(redactStream(journal(), maskPassword))).length).toBeGreaterThan(90);
});
