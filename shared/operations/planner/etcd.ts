import * as core from '../../plan/steps/core.ts';
import { findBinary } from '../../bundle/find.ts';
import { etcdBinaryName, etcdToolBinaries } from '../../catalog/binaries.ts';
import type { EtcdFiles, HostLayout } from '../../model/host-layout.ts';
import { barqueFiles, unitPath } from '../../model/layout.ts';
import type { EtcdMemberResource } from '../../plan/resources/etcd-member.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import type { EtcdClientPki } from '../../plan/resources/health-check.ts';
import type { ServiceResource, ReadinessProbe } from '../../plan/resources/service.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { etcdctl } from '../../cluster/health/etcd.ts';
import { etcdOwnStatusQuery } from '../../cluster/health/etcd-leader.ts';
import { isJoining, type Site, type SiteNode, firstMember } from '../../cluster/site.ts';
import { etcdFiles, etcdFilesOn } from '../../spec/etcd-files.ts';
import { etcdEnvironment, etcdUnit, memberName } from '../../templates/etcd.ts';
import { etcdPki } from './certificates.ts';
import { afterPrepare } from './prepare.ts';
import { archOf, binaryResources } from '../../bundle/resources.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepDraft } from './step.ts';
import { etcdNodes } from '../../spec/roles.ts';

/**
 * Plans an external etcd, which must have a quorum before anything else uses it. Stacked etcd is installed by
 * kubeadm.
 */
export function etcd(site: Site): StepDraft[] {
  if (site.spec.etcd.topology !== 'external') return [];
  const [members, asked] = [etcdNodes(site), firstMember(site)];
  const joining = members.filter((node) => isJoining(site, node));
  return [
    ...members.flatMap((node) => [installBinariesStep(site, node), memberStep(site, node)]),
    ...joining.flatMap((node, index) => membershipSteps(site, node, joining[index - 1])),
    {
      phase: 'etcd',
      kind: core.etcdQuorum,
      node: asked,
      needs: members.map((member) => stepId(core.etcd, member)),
      risk: 'read-only',
      resources: [
        {
          kind: 'health-check',
          check: { name: 'etcd-quorum', members: members.length, pki: etcdClientPki(site.spec, asked.layout) },
          timeoutSeconds: 60,
        },
      ],
    },
  ];
}

/** The service of an external etcd member. */
export const etcdService = (site: Pick<Site, 'spec' | 'nodes'>, node: SiteNode): ServiceResource => ({
  kind: 'service',
  unit: node.layout.etcdUnit,
  started: true,
  watch: watchedFiles(site, node),
  readinessProbe: memberReadinessProbe(site, node),
});

/**
 * The readiness probe of a member, which passes only with a quorum. A member without a quorum is waiting and must not be
 * restarted, because peers that are just starting need it. Peers are probed on their peer port, where a waiting member responds
 * too.
 */
const memberReadinessProbe = ({ spec, nodes }: Pick<Site, 'spec' | 'nodes'>, node: SiteNode): ReadinessProbe => ({
  // the same read as `endpoint health`, which fails while an alarm is active
  argv: [node.layout.etcdctl, ...etcdctl(etcdClientPki(spec, node.layout)), 'get', 'health'],
  restart: false,
  others: etcdNodes({ nodes })
    .filter((member) => member !== node)
    .map(({ name, nodeAddress }) => ({ name, argv: peerProbeCommand(node.layout, etcdFilesOn(spec, node.layout), nodeAddress) })),
  timeoutSeconds: 300,
});

/** A learner serves only status requests, and only after it has reached its peers. */
export const etcdLearnerProbe = ({ spec }: Pick<Site, 'spec'>, { layout }: SiteNode): ReadinessProbe => ({
  argv: [layout.etcdctl, ...etcdOwnStatusQuery(etcdClientPki(spec, layout))],
  restart: false,
  timeoutSeconds: 300,
});

/** Probes a member's peer port with kubectl, the HTTP client on every node. etcd offers HTTP/2 there but cannot serve it. */
const peerProbeCommand = (layout: HostLayout, { ca, peer }: EtcdFiles, address: string): string[] => [
  ...['env', 'DISABLE_HTTP2=true', layout.kubectl, '--request-timeout=2s', '--server', `https://${address}:2380`],
  ...['--certificate-authority', ca, '--client-certificate', peer.certificate, '--client-key', peer.key],
  ...['get', '--raw', '/version'],
];

/** The files that an external member reads at start. */
const watchedFiles = (site: Pick<Site, 'spec'>, node: SiteNode): string[] => [
  node.layout.etcd,
  ...etcdPki(site, node).map((file) => file.path),
  etcdFilesOn(site.spec, node.layout).environment,
  unitPath(node.layout.etcdUnit),
];

/** kubeadm's PKI directory for a stacked member. */
const stackedPki = (layout: HostLayout): string => `${layout.kubernetesPki}/etcd`;

/** The files that etcdctl needs on a master or an etcd host, in either topology. */
export function etcdClientPki(spec: ClusterSpec, layout: HostLayout): EtcdClientPki {
  const { ca, client } = etcdFilesOn(spec, layout);
  if (spec.etcd.topology === 'external') return { ca, ...client };
  return {
    ca: `${stackedPki(layout)}/ca.crt`,
    certificate: `${stackedPki(layout)}/healthcheck-client.crt`,
    key: `${stackedPki(layout)}/healthcheck-client.key`,
  };
}

/** The serving certificate and key of a node's etcd member. */
export function etcdServerFiles(spec: ClusterSpec, layout: HostLayout): EtcdFiles['server'] {
  if (spec.etcd.topology === 'external') return etcdFilesOn(spec, layout).server;
  return { certificate: `${stackedPki(layout)}/server.crt`, key: `${stackedPki(layout)}/server.key` };
}

/**
 * Installs the etcd binaries. A separate step, so that no member occupies a connection while it waits for the quorum. It includes
 * etcdctl for the readiness probe.
 */
const installBinariesStep = (site: Site, node: SiteNode): StepDraft => ({
  phase: 'etcd',
  kind: core.etcdProgram,
  node,
  needs: afterPrepare(site)(node),
  resources: binaryResources(site.bundle, archOf(node), [etcdBinaryName, ...etcdToolBinaries]),
});

/** Whether a node has the data of an etcd member. */
const hasData = ({ facts, storage }: SiteNode): boolean => facts.present.includes(`${storage.etcd}/member`);

/** How long etcd may reject a new member, in seconds. It requires all other members to have been connected for five seconds. */
const addMemberTimeoutSeconds = 60;
/** How long a learner may take to catch up, in seconds: gigabytes over a slow link. */
const catchUpTimeoutSeconds = 3600;

/**
 * Adds a joining node to etcd as a learner before its member starts, and promotes it once it has caught up. Members join
 * sequentially, because etcd allows one learner at a time.
 */
function membershipSteps(site: Site, node: SiteNode, previous: SiteNode | undefined): StepDraft[] {
  const asked = firstMember(site);
  const change = (wanted: EtcdMemberResource['wanted'], timeoutSeconds: number): EtcdMemberResource => ({
    kind: 'etcd-member',
    member: memberName(node),
    wanted,
    pki: etcdClientPki(site.spec, asked.layout),
    timeoutSeconds,
  });
  return [
    {
      phase: 'etcd',
      kind: core.etcdAddLearner,
      node: asked,
      target: node,
      needs: [stepId(core.etcdProgram, node), ...(previous === undefined ? [] : [stepId(core.etcdPromoteLearner, previous)])],
      // a node with data only has to be in the member list; one without must be a learner that has never run
      resources: [change(hasData(node) ? 'listed' : 'unstarted', addMemberTimeoutSeconds)],
    },
    {
      phase: 'etcd',
      kind: core.etcdPromoteLearner,
      node: asked,
      target: node,
      needs: [stepId(core.etcd, node)],
      resources: [change('voter', catchUpTimeoutSeconds)],
    },
  ];
}

/** The file with the flags of an external member. */
export function etcdSettings(site: Site, node: SiteNode): FileResource {
  const version = findBinary(site.bundle, etcdBinaryName, archOf(node))?.version ?? '';
  const content = etcdEnvironment(site, node, version, isJoining(site, node));
  return { kind: 'file', path: etcdFiles(site.spec).environment, mode: 0o644, content };
}

function memberStep(site: Site, node: SiteNode): StepDraft {
  const isJoiningMember = isJoining(site, node);
  const pki = etcdPki(site, node);
  const { directory } = etcdFiles(site.spec);
  const unit = unitPath(node.layout.etcdUnit);
  return {
    phase: 'etcd',
    kind: core.etcd,
    node,
    // all members start at about the same time, so that none waits for another's binary to be installed
    needs: isJoiningMember
      ? [stepId(core.etcdAddLearner, node)]
      : etcdNodes(site).map((member) => stepId(core.etcdProgram, member)),
    resources: [
      { kind: 'directory', path: directory, mode: 0o755 },
      ...pki,
      { kind: 'directory', path: node.storage.etcd, mode: 0o700 },
      // the bootstrap marker lets the member start without data; the join removes the marker again
      ...((site.scope.kind === 'create' && !site.scope.initStarted) || (isJoiningMember && !hasData(node))
        ? [{ kind: 'file', path: barqueFiles.etcdBootstrapMarker, mode: 0o600, content: `${site.cluster}\n` } as const]
        : []),
      etcdSettings(site, node),
      { kind: 'file', path: unit, mode: 0o644, content: etcdUnit(site, node) },
      isJoiningMember ? { ...etcdService(site, node), readinessProbe: etcdLearnerProbe(site, node) } : etcdService(site, node),
    ],
  };
}
