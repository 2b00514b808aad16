import { clusterOperation } from '../operation.ts';
import { drillRequest } from './request.ts';
import { drillSteps, faultStep } from './steps.ts';
import { everythingKept, nameNodes, sentences, targetsOf } from '../impact.ts';

/** The failover drill: injects faults into a running cluster, and measures each outage. */
export const drillOperation = clusterOperation(drillRequest, {
  planner: async () => (await import('./drill.ts')).drill,
  // `degraded` is allowed here so that the drill's own preflight can refuse it and name the cause
  allowedIn: ['running', 'degraded'],
  steps: drillSteps,
  readOnly: true,
  // no fault is injected without a new confirmation
  resumable: 'never',
  runsDuring: ['pause'],
  rebootsHosts: true,
  hasReport: true,
  eventFormatter: async () => {
    const { formatFaultResult } = await import('./verdict.ts');
    return (event, language) => (event.type === 'fault-measured' ? formatFaultResult(event.result, language) : undefined);
  },
  impact: ({ reboot, unplug }, plan) => {
    const stopped = [...new Set([reboot ?? [], unplug ?? []].flat())];
    const stopsHost = stopped.length > 0;
    const partitions = (['master-network', 'backend-network', 'etcd-network', 'worker-network'] as const).map(faultStep);
    return {
      kept: everythingKept,
      interrupted: sentences(
        {
          en: 'Each fault may interrupt the API, DNS or pod traffic for a few seconds.',
          zh: '每个故障都可能使 API、DNS 或 Pod 通信中断数秒。',
        },
        targetsOf(plan, ...partitions).length > 0 && {
          en: 'Pods on an isolated node keep running, but are unreachable until its fault ends.',
          zh: '被隔离节点上的 Pod 继续运行，但在故障结束前无法访问。',
        },
        stopsHost && {
          en: `All pods on ${nameNodes(stopped).en} stop, without a drain.`,
          zh: `${nameNodes(stopped).zh}不会先排空，其上所有 Pod 都将停止。`,
        },
      ),
      seconds: plan.typicalSeconds,
      rollback: {
        en: 'Cancelling the run reverts the injected fault immediately. A timer on the host also reverts it.',
        zh: '取消运行会立即恢复已注入的故障；主机上的定时器也会自动恢复。',
      },
      risk: stopsHost ? 'outage' : undefined,
    };
  },
  titles: {
    en: { name: 'Failover drill', running: 'Running the drill', success: 'The drill passed', failed: 'The drill failed' },
    zh: { name: '故障切换测试', running: '正在测试', success: '测试通过', failed: '测试未通过' },
  },
  dialog: {
    en: {
      buttonLabel: 'Start the drill…',
      title: () => 'Failover drill',
      description: () =>
        'Injects one fault at a time into the running cluster, and measures each outage. Cancelling reverts the fault immediately.',
    },
    zh: {
      buttonLabel: '开始测试…',
      title: () => '故障切换测试',
      description: () => '向运行中的集群逐个注入故障，并测量每次中断。取消后故障立即恢复。',
    },
  },
  successMessage: () => ({ en: 'The drill passed.', zh: '测试通过。' }),
});
