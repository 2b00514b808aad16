import { useSyncExternalStore } from 'react';

const follow = (changed: () => void): (() => void) => {
  document.addEventListener('visibilitychange', changed);
  return () => document.removeEventListener('visibilitychange', changed);
};

/** Whether the page can be seen: it is neither minimised nor behind another tab. */
export const useVisible = (): boolean => useSyncExternalStore(follow, () => document.visibilityState === 'visible');
