import { PassThrough } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { promptForSecret } from './ask-secret.ts';

/** A terminal that records its output. */
function fakeTerminal() {
  const raw: boolean[] = [];
  const shown: string[] = [];
  let interrupts = 0;
  const input = Object.assign(new PassThrough(), { setRawMode: (on: boolean) => raw.push(on) });
  const output = { write: (text: string) => shown.push(text) };
  return { input, output, raw, shown, interrupt: () => ++interrupts, interrupts: () => interrupts };
}
const neverAborted = new AbortController().signal;

describe('askSecret', () => {
  it.each([
    ['plain keys', 'hunter22\r', 'hunter22'],
    ['a newline', 'pä55 wörd\n', 'pä55 wörd'],
    ['corrections', 'hunter3\u007f\b\b\bter22\r', 'hunter22'],
    ['a line erased with Ctrl-U', 'wrong\u0015right\r', 'right'],
    ['arrows and a bracketed paste', 'a\u001b[D\u001bOB\u001b[200~b\u001b[201~\r', 'ab'],
    ['an empty line', '\r', ''],
  ])('reads %s without echo', async (_, keys, secret) => {
    const { raw, shown, ...tty } = fakeTerminal();
    const answer = promptForSecret('Password for m1', tty, neverAborted);
    for (const byte of Buffer.from(keys)) tty.input.write(Buffer.from([byte]));
    expect(await answer).toBe(secret);
    expect(shown).toEqual(['Password for m1: ', '\n']);
    expect(raw).toEqual([true, false]);
  });

  it('rejects when Ctrl-C aborts the signal, and restores the terminal', async () => {
    const controller = new AbortController();
    const { raw, ...tty } = fakeTerminal();
    const answer = promptForSecret(
      'Password',
      { ...tty, interrupt: () => controller.abort(new Error('interrupted')) },
      controller.signal,
    );
    tty.input.write('hun\u0003');
    await expect(answer).rejects.toThrow('interrupted');
    expect(raw).toEqual([true, false]);
    expect(tty.input.listenerCount('data')).toBe(0);
    await expect(promptForSecret('Password', tty, controller.signal)).rejects.toThrow('interrupted');
    expect(raw).toEqual([true, false]);
  });
});
