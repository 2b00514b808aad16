import type { FileVaultOptions } from './file-vault.ts';

/** How long an unused vault stays unlocked while the program is open: a quarter of an hour. */
export const whenIdle: NonNullable<FileVaultOptions['idle']> = {
  ms: 15 * 60_000,
  timer: (ms, work) => {
    const timer = setTimeout(work, ms);
    // the timer must not keep the program from ending
    timer.unref();
    return () => {
      clearTimeout(timer);
    };
  },
};
