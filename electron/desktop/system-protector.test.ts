import { describe, expect, test } from 'vitest';
import { type FromEngineProcess, fromEngineProcess } from './engine-messages.ts';
import { SystemProtector } from './system-protector.ts';

/** A keyring that answers later, in reverse order. */
function fakeKeyring() {
  const requests: FromEngineProcess[] = [];
  const protector = new SystemProtector('keychain', (message) => requests.push(fromEngineProcess.parse(message)));
  const answer = (bytes?: (input: string) => string) => {
    for (const message of requests.splice(0).reverse())
      if (message.type === 'keep') protector.handleReply({ type: 'kept', id: message.id, bytes: bytes?.(message.bytes) });
  };
  return { protector, answer };
}
const key = Uint8Array.of(1, 2, 3);

describe('SystemProtector', () => {
  test('matches replies to requests in any order', async () => {
    const { protector, answer } = fakeKeyring();
    const both = Promise.all([protector.protect(key), protector.recover(Uint8Array.of(9))]);
    answer((input) => input);
    expect((await both).map((bytes) => [...bytes])).toEqual([[1, 2, 3], [9]]);
  });

  test('rejects if the OS keyring fails', async () => {
    const { protector, answer } = fakeKeyring();
    const rejection = expect(protector.recover(key)).rejects.toThrow('keychain could not recover a key');
    answer();
    await rejection;
  });
});
