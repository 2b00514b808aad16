import { useEffect } from 'react';

const dialogSelector = '[role=dialog]';

/** A menu is gone by the time its dialog closes, so its button stands for it. */
function findOwner(element: HTMLElement): HTMLElement | null {
  const menu = element.closest('[role=menu]');
  return menu ? document.getElementById(menu.getAttribute('aria-labelledby') ?? '') : element;
}

/**
 * Returns the focus to the control that opened a dialog, or to the main area if that control is gone. Mantine does so only for a
 * dialog that stays mounted while it is closed, and most dialogs here are mounted when they open.
 */
export function useFocusReturn(): void {
  useEffect(() => {
    // the elements that had the focus, the latest last
    let trail: HTMLElement[] = [];
    const restore = () => {
      if (trail.at(-1)?.isConnected !== false || document.activeElement !== document.body) return;
      const dialog = [...document.querySelectorAll<HTMLElement>(dialogSelector)].at(-1);
      const opener = trail.findLast((element) => element.isConnected && (dialog?.contains(element) ?? true));
      opener?.focus({ preventScroll: true });
      if (document.activeElement === document.body) (dialog ?? document.querySelector('main'))?.focus({ preventScroll: true });
    };
    // browsers send no event when the focused element is removed
    const removals = new MutationObserver(restore);
    const remember = ({ target }: FocusEvent) => {
      const owner = target instanceof HTMLElement ? findOwner(target) : null;
      if (owner === null) return;
      if (owner.closest(dialogSelector) === null) {
        trail = [owner];
        removals.disconnect();
        return;
      }
      trail = [...trail.filter((element) => element !== owner && element.isConnected), owner];
      removals.observe(document.body, { childList: true, subtree: true });
    };
    document.addEventListener('focusin', remember);
    return () => {
      document.removeEventListener('focusin', remember);
      removals.disconnect();
    };
  }, []);
}
