/** Prevents the computer from being suspended: Electron's `powerSaveBlocker`. */
export interface Blocker {
  readonly start: (type: 'prevent-app-suspension') => number;
  readonly stop: (id: number) => unknown;
}

/** Keeps the computer awake while something is running. */
export function createSuspendBlocker(blocker: Blocker): (busy: boolean) => void {
  let blockId: number | undefined;
  return (busy) => {
    if (busy) blockId ??= blocker.start('prevent-app-suspension');
    else if (blockId !== undefined) {
      blocker.stop(blockId);
      blockId = undefined;
    }
  };
}
