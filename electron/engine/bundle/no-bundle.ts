import type { Bundle } from './bundle.ts';

const noBlob = (digest: string): never => {
  throw new Error(`blob ${digest} was requested by an operation that has no bundle`);
};

/** An empty placeholder for the offline bundle, for operations that need no binaries or images. */
export const noBundle: Bundle = {
  path: '',
  manifest: { schema: 'barque-bundle/v1', kubernetes: '', parts: [] },
  digest: '',
  signers: [],
  has: () => false,
  size: noBlob,
  open: noBlob,
  verify: () => Promise.resolve(),
  close: () => Promise.resolve(),
};
