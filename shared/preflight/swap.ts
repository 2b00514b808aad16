import { sizeText } from '../model/text/size.ts';
import type { HostCheck } from './check.ts';

/** The kubelet needs swap to be off. A deployment turns it off, so the operator has nothing to do. */
export const swap: HostCheck = {
  id: 'swap',
  name: { en: 'Swap', zh: 'swap' },
  run: () => [],
  byItself: ({ name: host, facts: { swapBytes } }) =>
    swapBytes > 0 ? { what: 'swap', host, found: sizeText(swapBytes), to: '0' } : undefined,
};
