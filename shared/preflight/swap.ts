import { formatSize } from '../model/text/size.ts';
import type { HostCheck } from './check.ts';

/** The kubelet needs swap to be off. A deployment turns it off, so the operator has nothing to do. */
export const swap: HostCheck = {
  id: 'swap',
  name: { en: 'Swap', zh: 'swap' },
  run: () => [],
  autoFix: ({ name: host, facts: { swapBytes } }) =>
    swapBytes > 0 ? { what: 'swap', host, found: formatSize(swapBytes), to: '0' } : undefined,
};
