// The results of a drill in practice mode. Simulated hosts have no traffic, so these are examples, and are labelled as such.
import type { LocalizedText } from '../../model/language.ts';
import type { FaultName } from '../../plan/resources/fault.ts';
import { type FaultResult, probeResult } from '../run/fault-result.ts';
import { buildDrillProbes, periodsMs } from './probes.ts';
import type { DrillNode, DrillSetup } from './setup.ts';

/** The placeholder for the name of the node that sent the probes. No node can have this name. */
const simulatedSender = '(simulator)';

export const isSimulated = ({ from }: Pick<FaultResult, 'from'>): boolean => from === simulatedSender;

export const simulatedNote: LocalizedText = {
  en: 'Simulated: in practice mode no fault is injected and no request is sent. The outages are examples, not measurements.',
  zh: '模拟结果：演练模式下不会注入故障，也不会发送请求。中断时间仅为示例，并非实测。',
};

/** The API's outage on new and on reused connections, in ms: roughly what the lab measures behind Keepalived. */
const exampleOutages: Readonly<Record<FaultName, readonly [onNew: number, onReused: number]>> = {
  'api-server': [500, 500],
  'etcd-member': [1300, 5100],
  'etcd-leader': [6800, 7100],
  keepalived: [700, 1000],
  'master-network': [700, 1300],
  'backend-network': [0, 2500],
  'etcd-network': [0, 4000],
  'worker-network': [0, 0],
  reboot: [700, 1000],
  unplug: [700, 1000],
};
const recoveryMs = 3000;

export function exampleResult(setup: DrillSetup, fault: FaultName, faultTarget: DrillNode, injectedAt: number): FaultResult {
  const { budget, seconds, nodes, vip, isBalanced } = setup;
  const [onNew, onReused] = faultTarget.master ? exampleOutages[fault] : [0, 0];
  const healedAt = injectedAt + seconds * 1000;
  const endedAt = healedAt + recoveryMs;
  const unaffectedMaster = nodes.find((node) => node.master && node !== faultTarget) ?? faultTarget;
  return {
    fault,
    host: faultTarget.name,
    from: simulatedSender,
    isBalanced,
    injectedAt,
    healedAt,
    recoveredAt: endedAt,
    endedAt,
    holders: vip === undefined ? undefined : [unaffectedMaster.name],
    probes: buildDrillProbes(setup, unaffectedMaster, faultTarget, '').map(({ id, kind, periodMs = periodsMs.other }) => {
      const outageMs = kind !== 'api' ? 0 : id.endsWith('-reused') ? onReused : onNew;
      const samples = Array.from({ length: Math.floor((endedAt - injectedAt) / periodMs) }, (_, index) => {
        const at = injectedAt + index * periodMs;
        return { sent: at, done: at, isOk: index * periodMs >= outageMs };
      });
      const budgetMs = Math.round(1000 * (kind === 'api' ? budget.apiSeconds : budget.workloadSeconds));
      return probeResult({ id, periodMs, budgetMs }, samples, { from: injectedAt, to: endedAt });
    }),
  };
}
