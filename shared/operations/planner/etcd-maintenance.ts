import { etcdctl, etcdctlAccess, etcdctlProgram } from '../../cluster/health/etcd.ts';
import type { EtcdClientPki } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { disarm } from '../../plan/steps/etcd.ts';
import type { StepId } from '../../plan/plan.ts';
import { healthCheck } from './restart.ts';
import { type RollingUpdate, rollOver } from './rolling-update.ts';
import type { StepDraft } from './step.ts';
import type { HostLayout } from '../../model/host-layout.ts';
import type { ClusterHost, ControlPlane } from './cluster-hosts.ts';

/** The timeout in seconds for rewriting a database of this size in bytes. It assumes a slow disk with 5 MB/s. */
export const rewriteTimeoutSeconds = (size: number): number => 120 + Math.ceil(size / 5e6);

/** The etcdctl command line without etcdctl's default timeout of 5 s; Barque enforces the step's timeout instead. */
export const etcdctlWithLongTimeout = (layout: HostLayout, pki: EtcdClientPki): string[] => [
  ...etcdctlProgram(layout, pki),
  ...etcdctlAccess(pki),
  '--command-timeout=24h',
];

/**
 * A rolling update of etcd that also works under NOSPACE. One at a time, each master releases the VIP and the etcd
 * leadership, and its member is changed while all others serve.
 * @param masters all masters, in update order
 * @param changesFor the changes to a member; empty if it only has to return to service
 */
export function etcdRollingUpdate<H extends ClusterHost>(
  site: ControlPlane<H>,
  masters: readonly H[],
  update: Pick<RollingUpdate, 'kind' | 'returnStep' | 'needs'>,
  changesFor: (node: H) => readonly Resource[],
): StepDraft<H>[] {
  return rollOver(site, masters, { ...update, phase: 'etcd', despiteNospace: true }, (node) => {
    const etcdChanges = changesFor(node);
    return { releasesVip: etcdChanges.length > 0, etcdChanges };
  });
}

/** Disarms NOSPACE if the databases fit this quota in bytes, and waits for the API servers, which may be in a restart back-off. */
export const disarmStep = <H extends ClusterHost>(
  site: ControlPlane<H>,
  { node, pki }: { readonly node: H; readonly pki: EtcdClientPki },
  quota: number | undefined,
  needs: readonly StepId[],
): StepDraft<H> => ({
  phase: 'etcd',
  kind: disarm,
  node,
  needs,
  resources: [
    healthCheck({ name: 'etcd-disarmed', pki, ...(quota !== undefined && { quota }) }, 60),
    // a host that runs only etcd has no kubeconfig
    ...(node.master ? [healthCheck({ name: 'api-servers-ready', servers: site.masters.map(site.apiServerUrl) }, 360)] : []),
  ],
});

/**
 * Clears the NOSPACE alarm of an etcd that no API server uses, such as a restored one: a snapshot preserves the alarm and the
 * file size. Does nothing to a healthy etcd.
 * @param size the database size in bytes
 */
export function clearNospaceAlarm(layout: HostLayout, pki: EtcdClientPki, members: number, size: number): Resource[] {
  return [
    healthCheck({ name: 'etcd-quorum', members, pki, despiteNospace: true }, 120),
    healthCheck({ name: 'etcd-compacted', pki, onlyIfNospace: true }, rewriteTimeoutSeconds(size)),
    {
      kind: 'command',
      unit: 'etcd-disarm',
      argv: ['sh', '-c', '"$@" defrag --cluster && "$@" alarm disarm', 'sh', ...etcdctlWithLongTimeout(layout, pki)],
      done: [...etcdctlProgram(layout, pki), ...etcdctl(pki), 'endpoint', 'health'],
      timeoutSeconds: members * rewriteTimeoutSeconds(size),
      undo: 'none-needed',
    },
  ];
}
