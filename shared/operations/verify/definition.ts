import { z } from 'zod';
import { deployedAndVerifiedMessage } from '../apply/definition.ts';
import { bundleFields } from '../bundle-fields.ts';
import { engineOperation } from '../operation.ts';

/** Runs all health checks, including those that start pods. It is refused if a host differs from the spec. */
export const verifyOperation = engineOperation(z.object({ operation: z.literal('verify'), ...bundleFields }), {
  readOnly: true,
  resumable: 'never',
  // it reports what an apply would still change
  runsDuring: ['settings', 'members', 'versions', 'deletion'],
  titles: {
    en: { name: 'Verification', running: 'Verifying', success: 'Cluster verified', failed: 'The verification failed' },
    zh: { name: '验证', running: '正在验证', success: '集群验证通过', failed: '验证未通过' },
  },
  successMessage: (_, { exports }) => deployedAndVerifiedMessage(exports),
});
