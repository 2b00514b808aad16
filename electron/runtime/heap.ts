import { setFlagsFromString } from 'node:v8';

/**
 * Heap growth, in percent of the live memory after a collection. By default V8 chooses 10 to 300, depending on the cost of
 * earlier collections.
 */
const growthPercent = 300;

/** The flags that `letHeapGrow` sets. Without the second, buffers have a small limit of their own. */
export const heapFlags = [`--heap-growing-percent=${growthPercent}`, '--external-memory-accounted-in-global-limit'];

/**
 * Lets the heap grow further before a full garbage collection; called at the start of programs that send much data. Each SSH
 * packet needs two buffers outside of the heap. V8 counts them against a limit that depends on the size of the heap, which is
 * small. Without this it collected everything every 30 ms while sending, for a third of the processor's time.
 */
export const letHeapGrow = (): void => setFlagsFromString(heapFlags.join(' '));
