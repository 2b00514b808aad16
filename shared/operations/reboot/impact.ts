import { drain } from '../../plan/steps/node-lifecycle.ts';
import { type DescribeImpact, everythingKept, lostByDrain, nameNodes, sentences, targetsOf } from '../impact.ts';
import { lacksRedundancy } from '../../spec/roles.ts';
import type { RebootOptions } from './request.ts';
import { reboot } from './steps.ts';

/** What a rolling reboot loses, keeps and interrupts, for its confirmation prompt. */
export const rebootImpact: DescribeImpact<RebootOptions> = (request, plan) => {
  const nodes = targetsOf(plan, reboot);
  const { en, zh } = nameNodes(nodes);
  const drains = targetsOf(plan, drain).length > 0;
  const stopsApi = lacksRedundancy(plan) && nodes.some((name) => [...plan.masters, ...plan.etcdHosts].includes(name));
  return {
    lost: sentences(drains && lostByDrain(request)),
    kept: everythingKept,
    interrupted: sentences(
      drains
        ? { en: `Pods are evicted from ${en}.`, zh: `${zh}上的 Pod 会被驱逐。` }
        : { en: `The pods on ${en} are down while their host reboots.`, zh: `${zh}重启期间，其上的 Pod 不可用。` },
      stopsApi && { en: 'The API is unavailable while a master reboots.', zh: 'master 重启期间 API 不可用。' },
      { en: 'The estimated duration assumes that each host boots in one minute.', zh: '用时按每台主机 1 分钟启动估算。' },
    ),
    seconds: plan.typicalSeconds,
    rollback: {
      en: 'A reboot needs no rollback. The run stops at the first node that is not healthy after its reboot, and does not reboot the remaining nodes.',
      zh: '重启无需回退。某个节点重启后不健康时运行即停止，其余节点不受影响。',
    },
    risk: nodes.length > 1 || stopsApi || !drains ? 'outage' : undefined,
  };
};
