import { clusterOperation, states } from '../operation.ts';
import { drillRequest } from './request.ts';
import { drillSteps } from './steps.ts';
import { everythingKept, sentences } from '../impact.ts';

/** The failover drill: injects faults into a running cluster, and measures each outage. */
export const drillOperation = clusterOperation(drillRequest, {
  planner: async () => (await import('./drill.ts')).drill,
  // `degraded` is allowed here so that the drill's own preflight can refuse it and name the cause
  allowedIn: [states.running, states.degraded],
  steps: drillSteps,
  readOnly: true,
  // no fault is injected without a new confirmation
  resumable: 'never',
  rebootsHosts: true,
  hasReport: true,
  eventFormatter: async () => {
    const { formatFaultResult } = await import('./verdict.ts');
    return (event, language) => (event.type === 'fault-measured' ? formatFaultResult(event.result, language) : undefined);
  },
  impact: ({ reboot, unplug }, { typicalSeconds }) => {
    const stopsHost = (reboot ?? unplug) !== undefined;
    return {
      kept: everythingKept,
      interrupted: sentences(
        {
          en: 'Each fault may interrupt the API, DNS or pod traffic for a few seconds.',
          zh: '每个故障都可能使 API、DNS 或 Pod 通信中断数秒。',
        },
        stopsHost && {
          en: 'A node goes down without being drained, so its pods stop.',
          zh: '一个节点将不经排空直接停机，其上的 Pod 随之停止。',
        },
      ),
      seconds: typicalSeconds,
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
