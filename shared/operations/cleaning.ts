import { hostsTemplates } from '../templates/hosts.ts';
import { networkOf, registryChoices, runtimeOf } from '../components/chosen.ts';
import { firewallPaths, firewallUnit } from '../components/firewall/opened.ts';
import { layout, disabledLineMark } from '../model/layout.ts';
import type { ClearedResource } from '../plan/resources/cleared.ts';
import type { Resource } from '../plan/resources/resource.ts';
import type { StepDraft } from './planner/step.ts';
import { restoreOtherCnis } from './planner/other-cni.ts';
import { ownTime } from '../components/preparation/time/definition.ts';
import { trust } from './planner/trust.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import type { SiteNode } from '../cluster/site.ts';
import { defaultStorage } from '../spec/resolve.ts';
import * as leaving from '../plan/steps/leaving.ts';
import { autoRenewal } from '../templates/auto-renewal.ts';
import { scheduledBackups } from '../templates/scheduled-backup.ts';
import { laterSysctlFiles } from '../templates/sysctl.ts';
import { stepId } from '../plan/step-draft.ts';
import { kubernetesPaths, type Owned, programPaths, statePaths } from './planner/owned-paths.ts';
import type { FoundCluster } from './operation.ts';

const cleared = (what: ClearedResource['what'], ...of: string[]): ClearedResource => ({ kind: 'cleared', what, of });
const noService = (unit: string): Resource => ({ kind: 'no-service', unit });

type Cleaned = Pick<FoundCluster, 'spec' | 'cluster' | 'record'>;

const trees = (owned: readonly Owned[]): Resource[] => owned.map((paths) => cleared('tree', ...paths));

/** Whether Barque may clean a host: only if it has this cluster's mark, whatever else is on it. */
const isMarked = ({ cluster }: Pick<FoundCluster, 'cluster'>, { facts }: SiteNode): boolean => facts.cluster === cluster;

/**
 * Takes a cluster from a host: afterwards it is as it was before, but for what it was given and may keep (OS packages) and what somebody
 * else has changed since. What runs ends first, then what is mounted is taken off, and only then anything is deleted. What a host had before is
 * put back while the notes of it are there; they go last. There are no steps for a host without this cluster's mark.
 */
export function cleaning(cluster: Cleaned, node: SiteNode, needs: readonly string[] = []): StepDraft[] {
  if (!isMarked(cluster, node)) return [];
  const { spec } = cluster;
  const step = { phase: 'leave', node } as const;
  const backups: Resource[] = node.master
    ? [{ kind: 'moved', from: layout.backups, to: keptBackups(cluster) }, cleared('tree', keptBackups(cluster), '*.part')]
    : [];
  return [
    {
      ...step,
      kind: leaving.clean,
      needs,
      risk: 'irreversible',
      resources: [...ended(spec, node), ...trees(kubernetesPaths(spec, node))],
    },
    { ...step, kind: leaving.asBefore, needs: [stepId(leaving.clean, node)], resources: asBefore(spec, node) },
    {
      ...step,
      kind: leaving.forget,
      needs: [stepId(leaving.asBefore, node)],
      risk: 'irreversible',
      resources: [...backups, ...trees([...programPaths(spec), ...statePaths])],
    },
  ];
}

/** Ends what runs, and frees what it has in use. */
function ended({ network, runtime }: ClusterSpec, { storage }: SiteNode): Resource[] {
  return [
    // first of all: it would start again what is ended
    noService(layout.kubeletUnit),
    cleared('pods', layout.containerdSocket),
    cleared('rules', 'KUBE-|CNI-', layout.containerdSocket),
    ...networkOf(network.plugin).traces,
    cleared('cards', 'kube-ipvs0'),
    noService(layout.etcdUnit),
    ...registryChoices.flatMap(({ leftovers }) => leftovers.filter(({ kind }) => kind === 'no-service')),
    ...[scheduledBackups, autoRenewal].flatMap(({ timer, service }) => [timer, service]).map(noService),
    ...['barque-time.service', runtimeOf(runtime).unit].map(noService),
    // the site may have mounts of its own beside these
    ...[`${storage.kubelet}/pods`, `${storage.kubelet}/plugins/kubernetes.io`, `${storage.containerd}/tmpmounts`].map((below) =>
      cleared('mounts', below),
    ),
    ...(storage.kubelet === defaultStorage.kubelet ? [cleared('mounts', `${storage.kubelet}/plugins`)] : []),
    cleared('mounts', `${layout.run}/containerd`),
    cleared('routes', network.podSubnet),
    cleared('firewall', firewallPaths.script),
    noService(firewallUnit),
  ];
}

/** Where a master's scheduled backups go when its host is cleaned. A later cluster must neither count nor prune them. */
const keptBackups = ({ cluster, record }: Cleaned): string =>
  `${layout.state}-backups-${(record.seen?.uid ?? cluster).replace(/\W/g, '').slice(0, 8)}`;

const asBefore = (spec: ClusterSpec, node: SiteNode): Resource[] => [
  ...['/etc/hosts', ...hostsTemplates.filter((path) => node.facts.present.includes(path))].map((path) => ({
    ...{ kind: 'block' as const, path, block: 'barque', lines: [] },
  })),
  ...(spec.time.source === 'host' ? [] : ownTime(node.facts)),
  ...restoreOtherCnis(spec, node),
  ...trust({ nodes: [node], trust: undefined }).flatMap(({ resources }) => resources),
  cleared('swap', disabledLineMark),
  cleared('lines', disabledLineMark, ...laterSysctlFiles(node.facts)),
  cleared('files'),
  cleared('settings'),
];
