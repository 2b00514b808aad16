import { useCallback, useEffect, useState, type RefObject } from 'react';
import { flushSync } from 'react-dom';

/** Additional rows that are rendered above and below the visible ones. */
const overscan = 6;
/** The rendered rows change in steps of this size, so that most scrolling renders nothing. */
const stride = 4;

export interface Rows {
  readonly from: number;
  readonly count: number;
}

/**
 * Virtualises rows of equal height: returns the visible range plus overscan; `updateRows` recomputes it. Data attributes on the
 * parent record in which directions it can scroll, for its shadows.
 */
export function useVirtualRows(
  scroller: RefObject<HTMLElement | null>,
  height: number,
): { readonly rows: Rows; readonly updateRows: () => void } {
  const [rows, setRows] = useState<Rows>({ from: 0, count: 0 });
  const updateRows = useCallback(() => {
    const element = scroller.current;
    if (element === null) return;
    const { scrollTop, scrollLeft, clientHeight, clientWidth, scrollHeight, scrollWidth } = element;
    const dataset = element.parentElement?.dataset;
    if (dataset !== undefined) {
      dataset['left'] = String(scrollLeft > 1);
      dataset['right'] = String(scrollLeft + clientWidth < scrollWidth - 1);
      dataset['below'] = String(scrollTop + clientHeight < scrollHeight - 1);
    }
    const from = Math.max(0, Math.floor((Math.floor(scrollTop / height) - overscan) / stride) * stride);
    const count = Math.ceil(clientHeight / height) + 2 * overscan + stride;
    setRows((previous) => (previous.from === from && previous.count === count ? previous : { from, count }));
  }, [scroller, height]);
  useEffect(() => {
    const element = scroller.current;
    if (element === null) return undefined;
    // Rendered together with the scrolling, not one frame later.
    const handleScroll = () => flushSync(updateRows);
    const observer = new ResizeObserver(updateRows);
    observer.observe(element);
    element.addEventListener('scroll', handleScroll, { passive: true });
    return () => {
      observer.disconnect();
      element.removeEventListener('scroll', handleScroll);
    };
  }, [scroller, updateRows]);
  return { rows, updateRows };
}
