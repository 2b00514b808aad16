import { endpoint, stepIds } from './components.ts';
import * as core from '../../plan/steps/core.ts';
import { issuesKubeletCertificates, listCustomValidityLeaves } from '../../cluster/certificates/leaves.ts';
import { certificate, secret } from '../../model/content.ts';
import { layout } from '../../model/layout.ts';
import { pkiNames } from '../../model/pki-names.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { etcdctl } from '../../cluster/health/etcd.ts';
import { isJoining, type Site, type SiteNode, firstMember } from '../../cluster/site.ts';
import { ignoredPreflightErrorsForCgroupV1 } from '../../spec/system-verification.ts';
import { listKubeadmAddOns } from '../../templates/add-ons.ts';
import { kubeletKubeconfig } from '../../templates/kubelet.ts';
import {
  controlPlaneDocuments,
  etcdDirectoryNotEmpty,
  type KubeadmAttempt,
  ignoredOnFirstAttempt,
  ignoredOnRetry,
  kubeadmInit,
  kubeadmJoin,
  kubeletDocument,
  minor,
} from '../../templates/kubeadm.ts';
import { recentLogQuery } from '../../cluster/health/reasons.ts';
import { memberName } from '../../templates/etcd.ts';
import { kubeProxyPatches } from '../../templates/kube-proxy-patch.ts';
import { withKubeadmTimeouts } from '../../templates/kubeadm-timeouts.ts';
import { startupProbePatches } from '../../templates/startup-probes.ts';
import { preservesLeafCertificates } from './certificates.ts';
import { etcdClientPki } from './etcd.ts';
import { bootstrapEtcd, bootstrapsEtcd, existingClusterPatch, memberHoldsCluster } from './etcd-bootstrap.ts';
import { hardeningFiles } from './hardening.ts';
import { kubeletFiles } from './kubelet.ts';
import { leafCertificateFiles } from './leaf-files.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepDraft } from './step.ts';
import { reconcileEndpointHosts } from './endpoint-hosts.ts';
import { controlPlaneConfigPath, kubeletSettingsPath } from './reconfigure/kubeadm-manifests.ts';
import { yaml } from '../../model/text/yaml.ts';
import { healthCheck } from './restart.ts';
import type { StepId } from '../../plan/plan.ts';

const kubeadm = `${layout.bin}/kubeadm`;
const kubeletConf = '/etc/kubernetes/kubelet.conf';
/**
 * Commands whose output explains a failure. kubeadm only reports that the kubelet or a component did not answer in time. The
 * reason is in the kubelet's log and in the exit status of containers.
 */
export const diagnostics: NonNullable<CommandResource['diagnostics']> = [
  recentLogQuery(layout.kubeletUnit),
  [`${layout.bin}/crictl`, '--config', `${layout.config}/crictl.yaml`, 'ps', '--all'],
  // the tail of every control plane container log written in the last ten minutes
  ['find', '/var/log/pods', '-path', '*/kube-system_*', '-name', '*.log', '-mmin', '-10', '-exec', 'tail', '-n', '5', '{}', '+'],
];
const kubectl = (kubeconfig: string, ...args: string[]) => [
  `${layout.bin}/kubectl`,
  '--kubeconfig',
  kubeconfig,
  '--request-timeout',
  '5s',
  ...args,
];

/**
 * Phase 10: `kubeadm init` on the first master, then the other masters join.
 * @param site the planner's input: the spec, the hosts' facts and the bundle
 */
export function controlPlane(site: Site): StepDraft[] {
  const leafFiles = preissuedCertificates(site);
  return [
    init(site, leafFiles(site.first)),
    ...site.masters.slice(1).map((node, i) => joinMaster(site, node, site.masters[i] ?? site.first, leafFiles(node))),
  ];
}

/** The steps after which a node's external member votes. */
const memberSteps = (node: SiteNode): StepId[] => [stepId(core.etcd, node), stepId(core.etcdPromoteLearner, node)];

/** Phase 12: the workers join, and the nodes that run only etcd. */
export function workers(site: Site): StepDraft[] {
  const leafFiles = preissuedCertificates(site);
  return site.workers.map((node) => ({
    phase: 'workers',
    kind: core.join,
    node,
    needs: [
      stepId(core.init, site.first),
      stepId(core.kubernetes, node),
      stepId(core.images, node),
      ...(node.etcd ? memberSteps(node) : []),
    ],
    risk: 'irreversible',
    resources: [
      ...(node.etcd && isJoining(site, node) ? [beforeJoining(site, node)] : []),
      ...configuration(site, node, kubeadmJoin),
      ...leafFiles(node),
      {
        ...joinCommand(site, node, 'join-worker'),
        done: kubectl(kubeletConf, 'get', 'node', node.hostname, '-o', 'name'),
      },
    ],
  }));
}

/**
 * Pre-installs a node's leaf certificates if their validity is not the default year, so that kubeadm and the kubelet do not
 * issue their own.
 */
function preissuedCertificates(site: Site): (node: SiteNode) => Resource[] {
  const all = listCustomValidityLeaves(site);
  return (node) => {
    const unlessPresent = preservesLeafCertificates(site, node);
    const files = all.filter(({ on: location }) => location.host === node.name).flatMap(leafCertificateFiles);
    if (files.length === 0) return [];
    return [{ kind: 'directory', path: layout.kubeletPki, mode: 0o755 }, ...files.map((file) => ({ ...file, unlessPresent }))];
  };
}

function init(site: Site, leafFiles: readonly Resource[]): StepDraft {
  const { spec, first: firstMaster } = site;
  const hasMemberData = bootstrapsEtcd(spec);
  const argv = [
    kubeadm,
    'init',
    '--config',
    layout.kubeadmConfig,
    '--skip-token-print',
    ...ignorePreflightFlag([
      ...(hasMemberData ? [etcdDirectoryNotEmpty(firstMaster)] : preflightErrorsOnFirstRun(site, firstMaster)),
      ...ignoredPreflightErrorsForCgroupV1(spec, 'init', firstMaster.facts),
    ]),
  ];
  const command: CommandResource = {
    kind: 'command',
    unit: 'kubeadm',
    argv,
    // runs instead of `argv` after an interrupted attempt
    resumeWith: [{ argv: [...argv, `--ignore-preflight-errors=${preflightErrorsOnRetry('init', site, firstMaster)}`] }],
    // `done` succeeds once the command has completed: init installs the add-ons last
    done: kubectl(
      layout.adminConf,
      ...['-n', 'kube-system', 'get', 'configmap/kubeadm-config', ...listKubeadmAddOns(spec), '-o', 'name'],
    ),
    guard: {
      absent: layout.completed,
      // otherwise kubeadm itself refuses a data directory that is not empty
      ...(spec.etcd.topology === 'external' && { printsNothing: etcdHoldsCluster(site) }),
      ...(hasMemberData && { printsNothing: memberHoldsCluster(firstMaster.storage.etcd) }),
    },
    ...(hasMemberData && { inputs: [existingClusterPatch] }),
    diagnostics,
    timeoutSeconds: 600,
    undo: 'irreversible',
  };
  const needs = [
    ...[core.certificates, core.kubernetes, core.controlPlaneImages].map((kind) => stepId(kind, firstMaster)),
    ...(spec.etcd.topology === 'external' ? [stepId(core.etcdQuorum, firstMember(site))] : []),
    ...(firstMaster.etcd ? [] : [stepId(core.etcdBalancer, firstMaster)]),
    ...stepIds(endpoint(site).filter(({ node }) => node === firstMaster)),
    ...stepIds(reconcileEndpointHosts(site)),
  ];
  const files = [...configuration(site, firstMaster, kubeadmInit), ...leafFiles];
  return {
    phase: 'control-plane',
    kind: core.init,
    node: firstMaster,
    needs,
    risk: 'irreversible',
    resources: [...files, ...(hasMemberData ? [bootstrapEtcd(site)] : []), command],
  };
}

/** A command that prints a key if Kubernetes has stored anything in this etcd, and fails if etcd has no quorum to answer. */
const etcdHoldsCluster = (site: Site): readonly string[] => [
  `${layout.bin}/etcdctl`,
  // no load balancer runs before the kubelet does
  ...etcdctl(etcdClientPki(site.spec, layout), site.first.etcd ? undefined : `https://${firstMember(site).nodeAddress}:2379`),
  ...['get', '/registry/', '--prefix', '--keys-only', '--limit=1'],
];

/**
 * In a new cluster with external etcd, all masters join in parallel. Otherwise they join one at a time:
 * with stacked etcd each join adds a member, and two at once could lose the quorum; in a running cluster each new API server
 * reads all of etcd, and clients would notice two doing so at once.
 */
function joinMaster(site: Site, node: SiteNode, previous: SiteNode, leafFiles: readonly Resource[]): StepDraft {
  const { spec, scope, first: firstMaster } = site;
  const external = spec.etcd.topology === 'external';
  const isSequential = !external || scope.kind === 'reconcile';
  const predecessor = isSequential && previous !== firstMaster ? stepId(core.join, previous) : stepId(core.init, firstMaster);
  const needs = [
    predecessor,
    ...[core.certificates, core.kubernetes, core.images].map((kind) => stepId(kind, node)),
    ...(external ? (node.etcd ? memberSteps(node) : [stepId(core.etcdBalancer, node)]) : []),
  ];
  const files = [
    ...configuration(site, node, kubeadmJoin),
    ...kubeletCredential(site, node),
    ...leafFiles,
    ...(isJoining(site, node) ? [beforeJoining(site, node)] : []),
  ];
  const join: CommandResource = {
    ...joinCommand(site, node, 'join-master'),
    // `kubeadm join` sets the control-plane label last
    done: kubectl(
      layout.adminConf,
      ...['get', 'node', '-l', 'node-role.kubernetes.io/control-plane', '-o', 'name'],
      `--field-selector=metadata.name=${node.hostname}`,
    ),
    donePrints: `node/${node.hostname}`,
  };
  return { phase: 'control-plane', kind: core.join, node, needs, risk: 'irreversible', resources: [...files, join] };
}

/**
 * External etcd: removes the bootstrap marker, because the member has its data by now and must never start without it again.
 * Stacked etcd: waits until etcd can accept a member, because kubeadm fails and leaves a learner
 * behind if another member is unreachable.
 */
const beforeJoining = ({ spec, first: firstMaster }: Site, node: SiteNode): Resource =>
  spec.etcd.topology === 'external'
    ? { kind: 'absent', path: layout.etcdBootstrapMarker }
    : healthCheck(
        {
          name: 'etcd-accepts-member',
          queriedMaster: firstMaster.name,
          member: memberName(node),
          pki: etcdClientPki(spec, layout),
        },
        60,
      );

/** The kubeadm configuration, the API server's extra files, and this node's kubelet files. */
function configuration(site: Site, node: SiteNode, renderConfig: typeof kubeadmInit): Resource[] {
  const { spec, timeoutFactor } = site;
  const documents = renderConfig({ ...site, spec: withKubeadmTimeouts(spec, timeoutFactor) }, node);
  return [
    ...(node.master ? hardeningFiles(site) : []),
    ...(issuesKubeletCertificates(spec) && spec.certificates.validity.leaves === 365 ? kubeletServingCertificate(node) : []),
    { kind: 'file', path: layout.kubeadmConfig, mode: 0o600, content: documents },
    ...(node.master
      ? [...startupProbePatches(spec, timeoutFactor), ...kubeProxyPatches(spec)].map(
          (patch) => ({ kind: 'file', mode: 0o644, ...patch }) as const,
        )
      : []),
    ...kubeletFiles(spec, node),
    // later comparisons read from these which settings kubeadm was given
    { kind: 'file', path: kubeletSettingsPath, mode: 0o644, content: yaml(kubeletDocument(spec)) },
    ...(node.master
      ? [{ kind: 'file', path: controlPlaneConfigPath, mode: 0o600, content: controlPlaneDocuments(site, node) } as const]
      : []),
  ];
}

/**
 * The kubelet's serving certificate. Without it the kubelet self-signs one, which clients cannot verify. It is issued for the
 * node's recorded name and address, not for what the node reports. With a custom validity, `preissuedCertificates` installs it
 * instead.
 */
function kubeletServingCertificate({ name }: SiteNode): Resource[] {
  const names = pkiNames.kubeletServer(name);
  const files = [
    { path: `${layout.kubeletPki}/kubelet.crt`, mode: 0o644, content: [certificate(names.certificate)] },
    { path: `${layout.kubeletPki}/kubelet.key`, mode: 0o600, content: [secret(names.key)] },
  ];
  return [
    { kind: 'directory', path: layout.kubeletPki, mode: 0o755 },
    ...files.map((file) => ({ kind: 'file', ...file, unlessPresent: true }) as const),
  ];
}

const preflightErrorsOnRetry = (attempt: KubeadmAttempt, site: Site, node: SiteNode): string =>
  ignoredOnRetry(attempt, site, node).join(',');

/**
 * The kubelet of a joining master talks to its local API server (kubeadm's ControlPlaneKubeletLocalMode), which it has to start
 * first. Until then its certificate requests fail, with growing back-off. A pre-issued client certificate avoids the request. The
 * kubelet then owns the files and rotates the certificate itself.
 */
function kubeletCredential(site: Site, node: SiteNode): Resource[] {
  const { spec } = site;
  const unlessPresent = !isJoining(site, node);
  const names = pkiNames.kubelet(node.name);
  const directory = layout.kubeletPki;
  const content = [certificate(names.certificate), secret(names.key)];
  return [
    { kind: 'directory', path: directory, mode: 0o755 },
    { kind: 'file', path: `${directory}/kubelet-client-first.pem`, mode: 0o600, content, unlessPresent },
    {
      kind: 'link',
      path: `${directory}/kubelet-client-current.pem`,
      to: `${directory}/kubelet-client-first.pem`,
      unlessPresent,
    },
    // a file left by a failed join of an earlier Barque version may point to another server
    { kind: 'file', path: kubeletConf, mode: 0o600, content: kubeletKubeconfig(spec, node, directory) },
  ];
}

function joinCommand(site: Site, node: SiteNode, kind: KubeadmAttempt): Omit<CommandResource, 'done'> {
  const argv = [
    ...[kubeadm, 'join', '--config', layout.kubeadmConfig],
    ...ignorePreflightFlag([
      // kubeletCredential has written this file
      ...(kind === 'join-master' ? ['FileAvailable--etc-kubernetes-kubelet.conf', ...preflightErrorsOnFirstRun(site, node)] : []),
      ...ignoredPreflightErrorsForCgroupV1(site.spec, 'join', node.facts),
    ]),
  ];
  const retryArgv = [...argv, `--ignore-preflight-errors=${preflightErrorsOnRetry(kind, site, node)}`];
  return {
    kind: 'command',
    unit: 'kubeadm',
    argv,
    resumeWith: [
      // kubeadm refuses to join a node that is already Ready (join/kubelet.go), so the steps after the kubelet's start are done
      // here
      { when: isReady(node), argv: [...retryArgv, `--skip-phases=${kubeletPhases(site.spec)}`] },
      { argv: retryArgv },
    ],
    inputs: [{ kind: 'file', path: layout.joinCredential, mode: 0o600, content: [secret(pkiNames.join(node.name).kubeconfig)] }],
    diagnostics,
    // A load balancer may route to an API server that has just started, which denies everything until it has loaded the RBAC
    // roles, so this failure is retried
    retryOn: { text: 'is forbidden: User', times: 3, pauseSeconds: 5 },
    timeoutSeconds: 600,
    undo: 'irreversible',
  };
}

/** kubeadm rejects unknown phases. */
const kubeletPhases = (spec: ClusterSpec): string =>
  minor(spec) >= 31 ? 'kubelet-start,kubelet-wait-bootstrap' : 'kubelet-start';

const ignorePreflightFlag = (errors: readonly string[]): string[] =>
  errors.length === 0 ? [] : [`--ignore-preflight-errors=${errors.join(',')}`];

const preflightErrorsOnFirstRun = ({ spec }: Site, node: SiteNode): string[] =>
  ignoredOnFirstAttempt(
    spec,
    node,
    node.facts.mounts.map(({ path }) => path),
  );

/** Checks whether the node is Ready, using the kubelet credentials from an earlier attempt. */
const isReady = (node: SiteNode): readonly string[] => [
  `${layout.bin}/kubectl`,
  ...['--kubeconfig', kubeletConf, '--request-timeout=5s'],
  ...['wait', `node/${node.hostname}`, '--for=condition=Ready', '--timeout=2s'],
];
