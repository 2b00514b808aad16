import { safeStorage } from 'electron';

/** Encrypts keys with the operating system's keyring, asynchronously because a keyring may ask the user. */
interface Keyring {
  readonly available: () => Promise<boolean>;
  readonly encrypt: (bytes: string) => Promise<Buffer>;
  readonly decrypt: (encrypted: Buffer) => Promise<string>;
}

/** The blocking functions of older Electron versions. */
interface SyncSafeStorage {
  readonly isEncryptionAvailable: () => boolean;
  readonly encryptString: (bytes: string) => Buffer;
  readonly decryptString: (encrypted: Buffer) => string;
}

const wrapSyncStorage = (storage: SyncSafeStorage): Keyring => ({
  available: () => new Promise((resolve) => resolve(storage.isEncryptionAvailable())),
  encrypt: (bytes) => new Promise((resolve) => resolve(storage.encryptString(bytes))),
  decrypt: (encrypted) => new Promise((resolve) => resolve(storage.decryptString(encrypted))),
});

/** Falls back to the blocking API on an Electron older than the shipped one. The async API decrypts keys from either API. */
const keyring: Keyring =
  'encryptStringAsync' in safeStorage
    ? {
        available: () => safeStorage.isAsyncEncryptionAvailable(),
        encrypt: (bytes) => safeStorage.encryptStringAsync(bytes),
        decrypt: async (encrypted) => (await safeStorage.decryptStringAsync(encrypted)).result,
      }
    : wrapSyncStorage(safeStorage);

/**
 * The name of the operating system's keyring, or undefined if it has none that is secure. On Linux without a secret service
 * Electron would use a fixed, well-known password. https://www.electronjs.org/docs/latest/api/safe-storage
 */
export async function detectKeyring(): Promise<string | undefined> {
  // a system without a secret service may throw instead of answering "no"
  if (!(await keyring.available().catch(() => false))) return undefined;
  if (process.platform !== 'linux') return process.platform === 'darwin' ? 'keychain' : 'dpapi';
  const backend = safeStorage.getSelectedStorageBackend();
  return backend === 'basic_text' || backend === 'unknown' ? undefined : 'secret-service';
}

/** Encrypts (`protect`) or decrypts (`recover`) a key; undefined if that fails. Input and output are in base64. */
export async function callKeyring(action: 'protect' | 'recover', bytes: string): Promise<string | undefined> {
  try {
    if (action === 'protect') return (await keyring.encrypt(bytes)).toString('base64');
    return await keyring.decrypt(Buffer.from(bytes, 'base64'));
  } catch {
    return undefined;
  }
}
