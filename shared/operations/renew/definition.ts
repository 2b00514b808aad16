import { z } from 'zod';
import { leafGroups } from '../../cluster/certificates/leaf-groups.ts';
import { engineOperation } from '../operation.ts';
import { renew } from '../../plan/steps/renewal.ts';
import { targetsOf } from '../impact.ts';
import { renewalImpact } from './impact.ts';
import { problem } from '../../problems/problem.ts';

const request = z.object({
  operation: z.literal('renew'),
  /** The groups of certificates to renew; absent for all. */
  groups: z.array(z.enum(leafGroups)).optional(),
  /** The nodes' names in the spec; absent or empty for all. */
  nodes: z.array(z.string()).optional(),
});

/** Replaces leaf certificates with new ones from the cluster's CAs. */
export const renewOperation = engineOperation(request, {
  allowedIn: ['running', 'degraded', 'locked-out'],
  // an interrupted renewal can be resumed whatever has run since
  resumable: 'until-done',
  leaves: {
    change: 'certificates',
    refusal: (_, { startedAt }) => [problem('certificates.renewal-unfinished', { begun: new Date(startedAt).toISOString() })],
  },
  runsDuring: ['settings', 'versions'],
  recoversExpiryDuring: ['members', 'addresses', 'relocation', 'removal'],
  impact: (_, plan) => renewalImpact(plan, targetsOf(plan, renew).filter((name) => plan.masters.includes(name)).length),
  titles: {
    en: {
      name: 'Renewal',
      running: 'Renewing certificates',
      success: 'Certificates renewed',
      failed: 'The renewal stopped',
    },
    zh: { name: '证书续期', running: '正在续期证书', success: '证书续期完成', failed: '证书续期已停止' },
  },
  // `unnamedRuns`: the title of the first step identifies a renewal in old journals, which do not name their operation
  display: { result: { next: 'certificates' }, unnamedRuns: ['renew', 'renew-kubelet'] },
  successMessage: (_, { exports }) => ({
    en: `The certificates are renewed and in use. The administrator’s kubeconfig in ${exports} was also renewed if you selected it for renewal.`,
    zh: `证书已续期并已启用。如果所选范围包含管理员的 kubeconfig，${exports} 中的文件也已更新。`,
  }),
});
