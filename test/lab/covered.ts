import { spawnSync } from 'node:child_process';
import type { Result } from './result.ts';
import { wholeName } from './round.ts';
import { testFiles } from './commits.ts';

const engine = (...paths: string[]) => paths.map((path) => `electron/engine/${path}`);
const shared = (...paths: string[]) => paths.map((path) => `shared/${path}`);

const deployment = [
  ...shared('operations/planner', 'templates'),
  ...engine('node', 'resources', 'util/scheduler', 'operations/*.ts'),
];
const clusterState = [...shared('cluster', 'operations/planner/scope.ts'), ...engine('cluster', 'operations/deployment.ts')];
const commands = engine('resources/command.ts', 'node/helper/commands.sh', 'node/lease.ts', 'operations/execute-plan.ts');
const endpoint = shared('components/endpoint', 'components/load-balancer');
const firewall = shared('components/firewall', 'operations/planner/firewall.ts', 'needs/flows.ts');
// with binary.ts, which decides where programs are stored on a host
const cleaning = [
  ...shared('operations/clean-host.ts', 'operations/planner/owned-paths.ts'),
  ...engine('node/helper/clean.sh', 'resources/no-leftovers.ts', 'resources/binary.ts'),
];
const renewal = [...shared('operations/renew', 'cluster/certificates'), ...engine('operations/renew')];
const caChange = [...shared('operations/ca-change', 'operations/planner/publish-ca.ts'), ...engine('operations/ca-change')];
const backup = [...shared('operations/backup', 'operations/restore'), ...engine('workspace/backups')];
const units = shared('templates/etcd.ts', 'templates/kubelet.ts', 'components/runtime', 'components/endpoint/keepalived');
const rolling = [
  ...shared('operations/planner/rolling-update.ts', 'operations/planner/drain.ts'),
  ...engine('cluster/availability'),
];
const applications = shared('components/application');

/**
 * The code that each scenario covers, as git paths. A key also applies to scenarios named `KEY-*`. Nearly every scenario deploys a
 * cluster first; that does not count, because `smoke` and `stacked` cover it.
 */
export const covered: Readonly<Record<string, readonly string[]>> = {
  drill: [
    ...endpoint,
    ...shared('operations/drill'),
    ...engine('operations/drill', 'cluster/availability', 'node/dialer.ts', 'node/connector.ts', 'node/helper/connector.pl'),
  ],
  smoke: [...deployment, ...shared('catalog'), ...engine('bundle/fetch')],
  stacked: deployment,
  patch: [
    ...rolling,
    ...shared('operations/patch', 'operations/reboot', 'bundle/packages', 'cluster/boot'),
    ...engine(
      'operations/patch',
      'bundle/packages/index',
      'resources/kernel.ts',
      'resources/packages.ts',
      'resources/package-updates.ts',
      'resources/rebooted.ts',
    ),
  ],
  'alerts-and-volumes': [
    ...shared('components/application/alerts', 'components/application/velero', 'components/application/trial.ts'),
    ...engine('resources/robot-test.ts'),
  ],
  'logins-and-ingress': [
    ...shared('components/oidc', 'components/hardening', 'components/application/gateway'),
    ...engine('cluster/issuer.ts'),
  ],
  'site-add-ons': [
    ...applications,
    ...shared('operations/planner/hooks.ts', 'health/volumes.ts'),
    ...engine('resources/secret.ts'),
  ],
  version: [...shared('catalog', 'templates')],
  readme: [...deployment, ...units, ...shared('catalog')],
  'mixed-systems': [
    ...cleaning,
    ...shared('operations/planner/prepare.ts', 'components/preparation'),
    ...engine('node/helper', 'resources/swap-off.ts'),
    ...firewall,
  ],
  'cloud-image': [...cleaning, ...shared('operations/planner/prepare.ts', 'operations/patch', 'cluster/boot', 'catalog/systems')],
  nfs: shared('components/application/nfs', 'components/application/controller.ts', 'causes/volumes.ts'),
  selinux: [...shared('operations/planner/prepare.ts'), ...units],
  conformance: [
    ...shared('catalog/releases.json', 'templates', 'components/network/flannel', 'components/runtime', 'components/hardening'),
  ],
  manifests: shared('catalog/releases.json', 'components', 'cluster/health/pod-network.ts', 'templates/cluster-settings.ts'),
  windows: ['build/executable.ts', 'electron/web', ...shared('model/text/shell-quoting.ts'), ...engine('util', 'workspace')],
  diagnostics: [
    'renderer/features/diagnostics',
    ...shared('cluster/diagnostics', 'causes/workloads.ts'),
    ...engine('cluster/logs.ts', 'use-cases/diagnostics.ts'),
  ],
  wizard: ['renderer', ...engine('api')],
  'own-network': [...shared('components/network', 'components/bundled-manifest.ts'), ...engine('resources/manifest.ts')],
  calico: [...cleaning, ...shared('components/network')],
  cilium: [...cleaning, ...shared('components/network')],
  canal: shared('components/network'),
  'dual-stack': [
    ...firewall,
    ...shared(
      'components/network',
      'spec/dual-stack.ts',
      'cluster/dual-stack.ts',
      'cluster/facts/ipv6.ts',
      'preflight/ipv6.ts',
      'templates/ipv6-service-route.ts',
    ),
  ],
  app: [
    ...shared('operations/app', 'cluster/apps'),
    ...engine('operations/app', 'cluster/apps', 'resources/helm.ts', 'resources/rollout.ts'),
  ],
  applications: [...applications, ...shared('components/add-on', 'operations/planner/components.ts')],
  'add-ons': [...applications, ...shared('components/add-on', 'operations/planner/components.ts')],
  'extend-ca': caChange,
  'rotate-ca': caChange,
  'company-ca': engine('secrets/pki', 'cluster/bootstrap-tokens.ts', 'cluster/access'),
  'user-access': engine('cluster/access', 'use-cases/kubeconfigs.ts'),
  secrets: engine('secrets', 'workspace/journal', 'cluster/material', 'operations/handover.ts'),
  killed: commands,
  'join-interrupted': [...commands, ...shared('operations/planner/control-plane.ts')],
  distribute: [
    ...shared('bundle/distribution'),
    ...engine('hosts/distribution', 'node/helper/relay.sh', 'resources/delivery.ts'),
  ],
  reconnect: engine('hosts', 'operations/execute-plan.ts'),
  'kubelet-fails': [...commands, ...shared('causes')],
  hostile: engine('node', 'hosts/faulty-hosts.ts'),
  hardening: shared(
    'components/hardening',
    'operations/planner/hardening.ts',
    'operations/planner/reconfigure/encryption.ts',
    'cluster/scan',
  ),
  refusals: shared('preflight'),
  'planted-faults': [...shared('preflight', 'cluster/facts'), ...engine('node/helper/facts.sh')],
  'preflight-network': [...shared('preflight/connectivity'), ...engine('cluster/survey')],
  'add-workers': [...shared('operations/planner/scope.ts', 'cluster/changes.ts'), ...engine('node/lease.ts')],
  firewall,
  neighbours: [...cleaning, ...shared('components/runtime', 'operations/planner/prepare.ts')],
  'remove-worker': [...cleaning, ...shared('operations/remove-node'), ...engine('resources/drained.ts')],
  reset: [...cleaning, ...shared('operations/reset')],
  upgrade: [...rolling, ...shared('operations/upgrade', 'catalog/upgrade-path.ts')],
  life: shared('operations', 'health'),
  pairs: shared('operations', 'health'),
  access: engine('ssh'),
  bastion: engine('ssh'),
  clients: engine('cluster/tunnel.ts', 'use-cases/kubectl.ts', 'node/connector.ts', 'node/helper/connector.pl'),
  'on-site': ['build/executable.ts', 'build/programs.ts', ...engine('ssh/local.ts')],
  renew: renewal,
  'auto-renewal': shared('templates/auto-renewal.ts', 'operations/planner/auto-renewal.ts'),
  'ten-years': shared('cluster/certificates'),
  restore: [...backup, ...engine('resources/restarted.ts')],
  survivor: [...shared('operations/restore', 'health/lost-quorum.ts'), ...engine('operations/restore')],
  'large-backup': backup,
  'data-guards': [
    ...cleaning,
    ...shared('cluster/generation.ts', 'operations/restore/guards.ts'),
    ...engine('cluster/replicas.ts', 'operations/recover'),
  ],
  'etcd-hosts': shared(
    'spec/roles.ts',
    'components/etcd-balancer',
    'operations/move-etcd',
    'operations/planner/etcd-balancer.ts',
  ),
  'etcd-full': [
    ...shared(
      'operations/defrag',
      'operations/planner/etcd-maintenance.ts',
      'operations/planner/reconfigure/etcd.ts',
      'cluster/health/etcd-space.ts',
    ),
    ...engine('cluster/health/etcd-space.ts'),
  ],
  'all-hosts-lost': backup,
  'scheduled-backup': [...backup, ...shared('templates/scheduled-backup.ts', 'operations/planner/scheduled-backup.ts')],
  adopt: [...shared('adopt'), ...engine('adopt', 'use-cases/adopt.ts')],
  recover: engine('operations/recover'),
  'hand-over': engine('workspace/key-custody'),
  members: [
    ...shared('operations/planner/etcd.ts', 'operations/remove-node', 'cluster/health/etcd-membership.ts'),
    ...engine('resources/etcd-member.ts'),
  ],
  reconfigure: shared('operations/planner/reconfigure', 'cluster/mutability.ts'),
  'node-local': shared('components/endpoint/node-local'),
  endpoints: endpoint,
  lvs: [
    ...shared('components/endpoint/lvs', 'operations/planner/lvs', 'preflight/lvs'),
    ...engine('cluster/endpoint-hosts.ts', 'cluster/lvs'),
  ],
  health: [...shared('health', 'operations/repair'), ...engine('cluster/examine', 'operations/repair', 'operations/health.ts')],
  released: [
    ...commands,
    ...clusterState,
    ...shared('operations', 'health', 'adopt', 'templates'),
    ...engine('workspace', 'adopt', 'operations/apply'),
  ],
  power: units,
  shutdown: [...shared('operations/shutdown', 'operations/start'), ...engine('resources/no-containers.ts')],
  move: [
    ...shared('operations/move', 'cluster/system-addresses.ts', 'cluster/etcd-lineage.ts'),
    ...engine('operations/move', 'resources/system-addresses.ts'),
  ],
  'apply-guards': clusterState,
  matrix: [...endpoint, ...firewall, ...shared('components/network')],
  classic: shared('reports/classic'),
  registry: [...shared('components/registry'), ...engine('cluster/registry')],
  bundle: [...shared('catalog'), ...engine('bundle')],
};

/** The paths that a scenario covers; undefined if it has no entry. */
export const coveredBy = (name: string): readonly string[] | undefined =>
  covered[wholeName(name)] ?? Object.entries(covered).find(([prefix]) => name.startsWith(`${prefix}-`))?.[1];

/** Git pathspecs for these paths, excluding tests, fixtures and golden files. */
export const buildPathspecs = (paths: readonly string[]): string[] => [
  ...paths.map((path) => `:(top${path.includes('*') ? ',glob' : ''})${path}`),
  ...testFiles.map((pattern) => `:(top,exclude)${pattern}`),
];

/** Why a scenario has to run again; undefined if it has passed, and no covered file of this checkout has changed since. */
export function findOutdatedReason(name: string, last: Result | undefined, repository = import.meta.dirname): string | undefined {
  if (last === undefined) return 'not recorded';
  if (!last.passed) return 'failed';
  if (last.commit.endsWith('+')) return 'recorded with changes that were not committed';
  return changedSince(name, last.commit, repository);
}

/** The files of this checkout that differ from a commit; undefined if the clone does not have that commit. */
export function listChangedFiles(
  commit: string,
  pathspecs: readonly string[] = [],
  repository = import.meta.dirname,
): string[] | undefined {
  const args = ['diff', '--name-only', '--no-renames', '-z', commit, '--', ...pathspecs];
  const { status, stdout } = spawnSync('git', args, { cwd: repository, encoding: 'utf8' });
  return status === 0 ? stdout.split('\0').filter((path) => path !== '') : undefined;
}

/** Describes the covered files that differ from a commit; undefined if none does. If the commit is missing, all count as changed. */
export function changedSince(name: string, commit: string, repository = import.meta.dirname): string | undefined {
  const changed = listChangedFiles(commit, buildPathspecs(coveredBy(name) ?? ['*']), repository);
  if (changed === undefined) return `this clone does not have ${commit}`;
  const [first, ...more] = changed;
  return first === undefined ? undefined : `changed: ${first}${more.length > 0 ? ` and ${more.length} more` : ''}`;
}
