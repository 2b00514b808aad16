import { useEffect } from 'react';
import { useRoute } from './use-route.tsx';

/**
 * Focuses the field named in the URL (`data-field`) once its screen has rendered. If another option hides the field, that
 * option's control is focused instead.
 * @param resolveField maps a field and its node to the control to focus, such as the table for one of its columns
 */
export function useFocusLinkedField(resolveField: (field: string, node: string | undefined) => string = (field) => field): void {
  const route = useRoute();
  const { field, node } = route.page === 'cluster' ? route : {};
  useEffect(() => {
    if (field === undefined) return undefined;
    const target = resolveField(field, node);
    // after the browser has laid out the new screen
    const frame = requestAnimationFrame(() => {
      const exactMatch = document.querySelector(`[data-field="${CSS.escape(target)}"]`);
      const [prefix = ''] = target.split('.');
      const element =
        exactMatch ?? document.querySelector(`[data-field="${CSS.escape(prefix)}"], [data-field^="${CSS.escape(prefix)}."]`);
      if (!(element instanceof HTMLElement)) {
        document.querySelector('main')?.focus();
        return;
      }
      // collapsed content cannot get the focus
      element.closest('details')?.setAttribute('open', '');
      element.focus();
      if (document.activeElement !== element) element.querySelector<HTMLElement>('input:checked, input, button')?.focus();
    });
    return () => cancelAnimationFrame(frame);
  }, [field, node]);
}
