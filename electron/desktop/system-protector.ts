import type { KeyProtector } from '../engine/secrets/vault.ts';
import type { FromEngineProcess, ToEngine } from './engine-messages.ts';

/** The main process's reply to a `keep` message: the encrypted or decrypted key. */
type KeyringReply = Extract<ToEngine, { type: 'kept' }>;

/** Encrypts the vault's key with the OS keyring. It goes through Electron's main process, since the engine has no access. */
export class SystemProtector implements KeyProtector {
  readonly name: string;
  readonly #send: (message: FromEngineProcess) => void;
  readonly #pending = new Map<number, (reply: string | undefined) => void>();
  #nextId = 0;

  constructor(name: string, send: (message: FromEngineProcess) => void) {
    this.name = name;
    this.#send = send;
  }

  async protect(key: Uint8Array): Promise<Uint8Array> {
    return Buffer.from(await this.#request('protect', key), 'base64');
  }

  async recover(encrypted: Uint8Array): Promise<Uint8Array> {
    return Buffer.from(await this.#request('recover', encrypted), 'base64');
  }

  handleReply({ id, bytes }: KeyringReply): void {
    this.#pending.get(id)?.(bytes);
    this.#pending.delete(id);
  }

  #request(action: 'protect' | 'recover', bytes: Uint8Array): Promise<string> {
    const id = this.#nextId++;
    return new Promise((resolve, reject) => {
      this.#pending.set(id, (reply) => {
        if (reply === undefined) reject(new Error(`${this.name} could not ${action} a key`));
        else resolve(reply);
      });
      // `keep` asks the main process to encrypt (`protect`) or decrypt (`recover`) a key
      this.#send({ type: 'keep', id, how: action, bytes: Buffer.from(bytes).toString('base64') });
    });
  }
}
