// The checks of a cluster that need neither a spec nor a baseline. What is listed here reaches deployed and adopted clusters alike.
import { medianSkew, toleratedSkewMs } from '../cluster/clock-skew.ts';
import { etcdWarnings } from '../cluster/status.ts';
import { problem } from '../problems/problem.ts';
import { advice, critical, type Diagnosis, unknown, warning, when } from './diagnosis.ts';
import type { Evidence } from './evidence.ts';
import { newPodFindings } from './new-pods/cluster.ts';
import { checkMembers } from './nodes.ts';
import { assessMasterLosses, componentsWithout, type ControlPlane } from './redundancy.ts';
import { volumeFindings } from './volumes.ts';
import { controlPlaneSize } from '../cluster/problems/control-plane-size.ts';

const checks = [checkMembers, checkClocks, checkVip, checkApi, checkEtcd, checkSystemPods, checkDns, checkBackups];

/** The findings about the hosts together. They may be the cause of those about workloads. */
export const clusterFindings = (evidence: Evidence): Diagnosis[] => checks.flatMap((check) => check(evidence));

export function commonWorkloadFindings(evidence: Evidence): Diagnosis[] {
  const { status, hosts, workloads, newPods, volumeBackups } = evidence;
  const masterSkews = hosts.flatMap(({ master, facts }) => (master ? [facts.skewMs] : []));
  return [
    ...(newPods ? newPodFindings({ ...evidence, masterSkews }, newPods) : []),
    ...volumeFindings(workloads ?? {}, volumeBackups, status.at),
  ];
}

const transient = { mayBeTransient: true } as const;

/** The hosts whose clocks differ from the median. */
function checkClocks({ hosts }: Evidence): Diagnosis[] {
  const median = medianSkew(hosts.map(({ facts }) => facts.skewMs));
  return hosts.flatMap(({ name: host, facts }) =>
    when(Math.abs(facts.skewMs - median) > toleratedSkewMs, () =>
      critical('works', problem('health.clock', { seconds: Math.round((facts.skewMs - median) / 1000) }, { host }), transient),
    ),
  );
}

function checkVip({ endpoints }: Evidence): Diagnosis[] {
  return endpoints.flatMap(({ address, holders }) =>
    when(holders.length > 1, () => critical('works', problem('health.vip-split', { address, holders }), transient)),
  );
}

function checkApi({ nodeObjects, workloads, plane, deadEndpoints }: Evidence): Diagnosis[] {
  const answers = plane.masters.map(({ apiServer }) => apiServer);
  if (nodeObjects === undefined && !answers.includes('yes'))
    return when(answers.includes('no'), () => critical('works', problem('health.api-down', {}), transient));
  return [
    ...when(workloads === undefined, () => unknown('works', problem('health.not-observed', { what: 'kube-system' }), transient)),
    ...deadEndpoints.map(({ address, host }) =>
      critical('works', problem('health.endpoint-down', { address }, { host }), transient),
    ),
  ];
}

function checkEtcd({ status }: Evidence): Diagnosis[] {
  return etcdWarnings(status).map((one) => (one.code === 'etcd.nearly-full' ? advice : critical)('works', one));
}

/** Pods on a node that is down are not reported separately. */
function checkSystemPods({ systemPods, dnsPods = [], readyNodes }: Evidence): Diagnosis[] {
  return [
    ...systemPods.filter(({ node }) => node === '' || readyNodes.has(node)),
    ...dnsPods.filter(({ node }) => readyNodes.has(node)),
  ]
    .filter(({ isReady }) => !isReady)
    .map(({ namespace, name: pod, node, reason, role }) =>
      critical('works', problem('health.system-pod', { namespace, pod, reason }, { host: readyNodes.get(node) }), {
        ...transient,
        ...(role === 'cni' && { affects: 'pod-network' }),
        ...(reason.includes('Image') && { fix: { kind: 'images' } }),
      }),
    );
}

function checkDns({ dnsPods, readyNodes, masters }: Evidence): Diagnosis[] {
  if (dnsPods === undefined) return [];
  const ready = dnsPods.flatMap(({ isReady, node }) => (isReady && readyNodes.get(node)) || []);
  const [host] = ready;
  if (host === undefined) return [critical('works', problem('health.dns-down', {}), transient)];
  const isOnMaster = masters.length >= 3 && masters.includes(host);
  return when(new Set(ready).size === 1 && readyNodes.size > 1, () =>
    (isOnMaster ? warning : advice)('redundancy', problem('health.dns-one-node', { replicas: ready.length }, { host }), {
      ...(dnsPods.length > ready.length && transient),
      ...(ready.length > 1 && isOnMaster && { fix: { kind: 'spread-dns' } }),
    }),
  );
}

function checkBackups({ status: { scheduled } }: Evidence): Diagnosis[] {
  return when(scheduled?.overdue === true, () => warning('upkeep', problem('health.backup-overdue', {})));
}

/** The masters that are single points of failure. Components that are already down have their own findings. */
export function singlePointFindings({ masters, status }: Evidence, plane: ControlPlane): Diagnosis[] {
  const size = controlPlaneSize(masters.length, status.etcd.length);
  // two masters are enough if etcd has further hosts
  if (masters.length < 2 || plane.masters.length < 3 || (size.members ?? 3) < 3) {
    const found = problem('health.few-masters', size);
    return [advice('redundancy', found, masters.length === 1 ? { hosts: [...masters] } : {})];
  }
  const now = componentsWithout(plane, []);
  return assessMasterLosses(plane).flatMap(({ host, survives, lacks }) => {
    const wouldLose = lacks.filter((part) => now[part] !== 'no');
    return when(survives === 'no' && wouldLose.length > 0, () =>
      warning('redundancy', problem('health.single-point', { lacks: wouldLose }, { host })),
    );
  });
}
