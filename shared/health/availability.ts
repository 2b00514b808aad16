import {
  type Answer,
  type Availability,
  capabilities,
  type Capability,
  type ControlPlanePart,
} from '../cluster/health-report.ts';
import { firewallUnit } from '../components/firewall/resources.ts';
import type { Problem, ProblemCode } from '../problems/problem.ts';
import { type Diagnosis, uncover } from './diagnosis.ts';

const affectedByCode: Partial<Record<ProblemCode, Capability>> = {
  'health.cluster-state': 'api-server',
  'health.etcd-lineages': 'quorum',
  'health.api-down': 'api-server',
  'health.endpoint-down': 'endpoint',
  'health.vip-split': 'stable-endpoint',
  'health.etcd-member-down': 'etcd-member',
  'health.etcd-member-damaged': 'etcd-member',
  'etcd.nospace': 'writes',
  'etcd.corrupt': 'writes',
  'health.dns-scaled-down': 'dns',
  'health.dns-down': 'dns',
  'health.dns-unanswered': 'dns',
  'health.services-unreachable': 'services',
  'health.kernel-off': 'pod-network',
  'health.module-unavailable': 'pod-network',
  'health.ipv6-address-gone': 'pod-network',
  'health.disk-low': 'disk',
  'health.disk-read-only': 'disk',
  'health.mount-missing': 'disk',
  'health.node-pressure': 'new-pods',
  'health.clock': 'clock',
  'health.authority-expiring': 'certificates',
};

const affectedByName: readonly (readonly [RegExp, Capability])[] = [
  [/^(kube-apiserver|etcd-balancer)/, 'api-server'],
  [/^kube-scheduler/, 'scheduler'],
  [/^kube-controller-manager/, 'controller-manager'],
  [/etcd/, 'etcd-member'],
  [/registry/, 'registry'],
  [/(^|\/)(coredns|kube-dns)/, 'dns'],
  [/(^|\/)kube-proxy|service-route/, 'services'],
];

/** What is lacking while the component, unit or pod of this name fails. */
const findAffectedByName = (name: string): Capability | undefined => affectedByName.find(([pattern]) => pattern.test(name))?.[1];

/** What is lacking while a finding lasts. A finding about a host that names nothing narrower costs the whole node. */
export function findAffected({ question, severity, affects, problem }: Diagnosis): Capability | undefined {
  const { code, params } = problem;
  if (severity !== 'critical' && !(severity === 'warning' && code === 'health.component-down')) return undefined;
  // whether the lack of these rules breaks a path is observed separately
  if (question === 'upkeep' || params['unit'] === firewallUnit) return undefined;
  const name = String(params['component'] ?? params['unit'] ?? params['pod'] ?? params['daemonSet'] ?? params['object'] ?? '');
  const named = findAffectedByName(name);
  if (code === 'health.system-pod' && named === 'dns') return 'dns-replica';
  return affects ?? affectedByCode[code] ?? named ?? affectedByDefault(problem);
}

function affectedByDefault({ code }: Problem): Capability | undefined {
  // what else runs in kube-system is not known
  if (code === 'health.system-pod') return undefined;
  if (code === 'health.component-down') return 'endpoint';
  return ['health.daemon-absent', 'health.add-on-missing'].includes(code) ? 'pod-network' : 'node';
}

/** A cluster does not work if one of these is lacking everywhere. */
const essentials: ReadonlySet<Capability> = new Set([
  ...(['quorum', 'api-server', 'endpoint', 'scheduler', 'controller-manager', 'dns'] as const),
  ...(['writes', 'new-pods', 'pod-network', 'services', 'node'] as const),
]);

/**
 * Whether the cluster works now, and without what.
 * @param parts whether each part of the control plane works on some master; undefined if the masters are not one cluster
 * @param nodes the names of all nodes
 */
export function assessAvailability(
  diagnoses: readonly Diagnosis[],
  parts: Readonly<Record<ControlPlanePart, Answer>> | undefined,
  nodes: readonly string[],
): Availability {
  const observed = uncover(diagnoses);
  const faults = observed.flatMap((one) => {
    const what = findAffected(one);
    const { host } = one.problem;
    return what === undefined ? [] : [{ what, hosts: one.hosts ?? (host === undefined ? [] : [host]) }];
  });
  const lostNodes = new Set(faults.flatMap(({ what, hosts }) => (what === 'node' ? hosts : [])));
  const answers = new Map<string, Answer>(Object.entries(parts ?? {}));
  const without = capabilities.flatMap((what) => {
    const found = faults.filter((one) => one.what === what);
    const named = new Set(found.flatMap(({ hosts }) => hosts));
    const isOnAllNodes = named.size > 0 && nodes.every((node) => named.has(node) || lostNodes.has(node));
    const isEverywhere = answers.get(what) === 'no' || (what !== 'node' && found.some(({ hosts }) => hosts.length === 0));
    if (isEverywhere || (isOnAllNodes && essentials.has(what) && !isOnlyOnLostNodes(what, named, lostNodes)))
      return [{ what, hosts: [] }];
    const hosts = [...named].filter((host) => what === 'node' || !lostNodes.has(host));
    return hosts.length > 0 ? [{ what, hosts }] : [];
  });
  const outages = without.filter(({ what, hosts }) => hosts.length === 0 && essentials.has(what));
  if (outages.length > 0) return { state: 'down', without: outages };
  if ([...answers.values()].includes('unknown')) return { state: 'unknown', without };
  if (without.length > 0) return { state: 'degraded', without };
  const isUnobserved = observed.some(({ question, severity }) => question === 'works' && severity === 'unknown');
  return { state: isUnobserved ? 'unknown' : 'working', without };
}

const isOnlyOnLostNodes = (what: Capability, named: ReadonlySet<string>, lost: ReadonlySet<string>): boolean =>
  what !== 'node' && [...named].every((host) => lost.has(host));
