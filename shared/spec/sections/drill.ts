import { z } from 'zod';
import { withFormat } from '../../model/format.ts';
import { setting } from '../../model/setting.ts';

/** The maximum ensures that a fault ends before Kubernetes marks the node as unreachable and evicts its pods. */
const outageSeconds = z
  .number(withFormat('outageSeconds'))
  .min(0.5, withFormat('outageSeconds'))
  .max(25, withFormat('outageSeconds'));

/** The downtime budgets of a failover drill. */
export const drillBudget = z.strictObject({
  apiSeconds: setting(outageSeconds.default(10), {
    about: { en: 'the maximum allowed API downtime', zh: 'API 允许的最长中断（秒）' },
  }),
  workloadSeconds: setting(outageSeconds.default(5), {
    about: {
      en: 'the maximum allowed downtime of DNS, Services and the pod network',
      zh: 'DNS、Service 和 Pod 网络允许的最长中断（秒）',
    },
  }),
});
export type DrillBudget = z.infer<typeof drillBudget>;
