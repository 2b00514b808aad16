import { hostsTemplates } from '../templates/hosts.ts';
import { networkOf, registryChoices, runtimeOf } from '../components/chosen.ts';
import { firewallPaths, firewallUnit } from '../components/firewall/opened.ts';
import { layout, disabledLineMark } from '../model/layout.ts';
import type { ClearedResource } from '../resources/cleared.ts';
import type { Resource } from '../resources/resource.ts';
import type { StepDraft } from '../planner/step.ts';
import { othersBack } from '../planner/other-cni.ts';
import { ownTime } from '../components/preparation/time/definition.ts';
import { trust } from '../planner/trust.ts';
import type { ClusterSpec } from '../schema/cluster-spec.ts';
import type { SiteNode } from '../site/site.ts';
import { etcdFiles } from '../spec/etcd-files.ts';
import { defaultStorage, type NodeStorage } from '../spec/resolve.ts';
import * as leaving from '../steps/leaving.ts';
import { autoRenewal } from '../templates/auto-renewal.ts';
import { scheduledBackups } from '../templates/scheduled-backup.ts';
import { laterSysctlFiles } from '../templates/sysctl.ts';
import { stepId } from '../steps/step-draft.ts';

const cleared = (what: ClearedResource['what'], ...of: string[]): ClearedResource => ({ kind: 'cleared', what, of });
const noService = (unit: string): Resource => ({ kind: 'no-service', unit });

/**
 * Takes a cluster from a host: afterwards it is as it was before, but for what it was given and may keep (OS packages) and what somebody
 * else has changed since. What runs ends first, then what is mounted is taken off, and only then anything is deleted. What a host had before is
 * put back while the notes of it are there; they go last.
 */
export function cleaning({ spec }: { readonly spec: ClusterSpec }, node: SiteNode, needs: readonly string[] = []): StepDraft[] {
  const step = { phase: 'leave', node } as const;
  return [
    { ...step, kind: leaving.clean, needs, risk: 'irreversible', resources: [...ended(spec, node), ...files(spec, node)] },
    { ...step, kind: leaving.asBefore, needs: [stepId(leaving.clean, node)], resources: asBefore(spec, node) },
    {
      ...step,
      kind: leaving.forget,
      needs: [stepId(leaving.asBefore, node)],
      risk: 'irreversible',
      resources: [
        cleared('tree', layout.config),
        cleared('tree', layout.bin.replace(/\/bin$/, '')),
        cleared('tree', layout.run, 'containerd', 'nri', 'keepalived', 'stamps', 'digests', '.kube'),
        cleared('tree', layout.state),
      ],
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
    ...[storage.kubelet, storage.containerd, `${layout.run}/containerd`].map((below) => cleared('mounts', below)),
    cleared('routes', network.podSubnet),
    cleared('firewall', firewallPaths.script),
    noService(firewallUnit),
  ];
}

/** What each keeps in a directory that the spec has chosen for it: others may keep something there too. */
const entries: Readonly<Record<keyof NodeStorage, readonly string[]>> = {
  etcd: ['member'],
  containerd: ['io.containerd.*', 'tmpmounts'],
  kubelet: [
    ...['pods', 'pki', 'plugins', 'plugins_registry', 'device-plugins', 'pod-resources', 'checkpoints', 'seccomp'],
    ...['*_state', '*.yaml', 'kubeadm-flags.env'],
  ],
  // namespace, name and uid of a pod
  logs: ['*_*_*'],
};

function files(spec: ClusterSpec, { storage }: SiteNode): Resource[] {
  const data = (['etcd', 'containerd', 'kubelet', 'logs'] as const).map((key) =>
    cleared('tree', storage[key], ...(storage[key] === defaultStorage[key] ? [] : entries[key])),
  );
  const etcd = etcdFiles(spec);
  return [
    ...data,
    // kubeadm writes there wherever the kubelet has its data
    ...(storage.kubelet === defaultStorage.kubelet ? [] : [cleared('tree', defaultStorage.kubelet)]),
    ...[
      '/var/log/containers',
      '/var/lib/cni',
      '/etc/kubernetes',
      '/usr/libexec/kubernetes',
      etcd.directory,
      etcd.environment,
    ].map((path) => cleared('tree', path)),
  ];
}

const asBefore = (spec: ClusterSpec, node: SiteNode): Resource[] => [
  ...['/etc/hosts', ...hostsTemplates.filter((path) => node.facts.present.includes(path))].map((path) => ({
    ...{ kind: 'block' as const, path, block: 'barque', lines: [] },
  })),
  ...(spec.time.source === 'host' ? [] : ownTime(node.facts)),
  ...othersBack(spec, node),
  ...trust({ nodes: [node], trust: undefined }).flatMap(({ resources }) => resources),
  cleared('swap', disabledLineMark),
  cleared('lines', disabledLineMark, ...laterSysctlFiles(node.facts)),
  cleared('files'),
  cleared('settings'),
];
