import { useEffect } from 'react';

/**
 * Keeps the screen and the computer awake while a run is in progress and its page is visible, if the browser supports that. The
 * desktop application does so itself, also for runs in the background.
 */
export function useWakeLock(isActive: boolean): void {
  useEffect(() => {
    if (!isActive || !('wakeLock' in navigator)) return undefined;
    const controller = new AbortController();
    let sentinel: WakeLockSentinel | undefined;
    const acquire = async () => {
      if (document.hidden) return;
      // refused if the battery is low; the run reconnects after the computer was asleep
      const lock = await navigator.wakeLock.request('screen').catch(() => undefined);
      if (controller.signal.aborted) await lock?.release();
      else sentinel = lock;
    };
    void acquire();
    // a page loses the lock when it is hidden
    document.addEventListener('visibilitychange', () => void acquire(), { signal: controller.signal });
    return () => {
      controller.abort();
      void sentinel?.release();
    };
  }, [isActive]);
}
