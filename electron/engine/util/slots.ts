/** Limits how much is done at the same time. The result waits for a free slot, and gives the function that frees it, once. */
export function slots(count: number): () => Promise<() => void> {
  const waiting: (() => void)[] = [];
  let free = count;
  return async () => {
    if (--free < 0) await new Promise<void>((resolve) => waiting.push(resolve));
    let isHeld = true;
    return () => {
      if (!isHeld) return;
      isHeld = false;
      free++;
      waiting.shift()?.();
    };
  };
}
