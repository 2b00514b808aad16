import type { Followed } from '../../../cluster/changeable.ts';
import type { Scope } from '../../../cluster/changes.ts';
import { endpointOf, hardeningOf, networkOf } from '../../../components/chosen.ts';
import { layout } from '../../../model/layout.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import type { Site } from '../../../cluster/site.ts';
import type { NamedNode } from '../../../spec/resolve.ts';
import type { StepId } from '../../../plan/plan.ts';
import * as healthChecks from '../../../plan/steps/health-checks.ts';
import * as kinds from '../../../plan/steps/settings.ts';
import type { StepKind } from '../../../plan/step-kind.ts';
import { kubeadmSettings, kubeletSettings, kubeProxySettings } from '../../../templates/cluster-settings.ts';
import { changedEndpoint, idsOf, network } from '../components.ts';
import { encrypts, switchesEncryption } from '../hardening.ts';
import type { StepDraft } from '../step.ts';
import { changeControlPlane, switchEncryption } from './control-plane.ts';
import { atFirst, secretsRewritten } from './encryption.ts';
import { changeQuota } from './etcd.ts';
import { changeKubelets } from './kubelets.ts';
import { changeLabels } from './labels.ts';
import { systemWorkloads } from '../verify.ts';

/** Settings that kubeadm reads from the cluster: when a master joins, and when the cluster is upgraded. */
const ofKubeadm: readonly Followed[] = [
  'hardening',
  'network.nodePorts',
  'endpoint.balancer',
  'apiServer.extraSans',
  'etcd.extraSans',
  'etcd.quota',
  'certificates.validity.leaves',
  'merge.kubeadm.cluster.apiServer',
  'merge.kubeadm.cluster.controllerManager',
  'merge.kubeadm.cluster.scheduler',
];
const ofKubelets: readonly Followed[] = ['hardening', 'merge.kubeadm.kubelet'];

/**
 * The steps that apply changed settings to a cluster in use. One part follows the other, and within a part one node: kube-proxy, the kubelets, the
 * control plane, the encryption of Secrets, the endpoint, and the pod network. Before all others come the masters that do not work since an earlier attempt.
 * @param before all other steps of the plan that change nodes; they come first
 */
export function reconfigure(site: Site, scope: Extract<Scope, { kind: 'follow' }>, before: readonly StepId[]): StepDraft[] {
  const { spec, nodes, masters, first, away } = site;
  const { settings, joining, ailing } = scope;
  const has = (...some: readonly Followed[]) => some.some((setting) => settings.has(setting));
  const isThere = ({ name }: NamedNode) => !joining.has(name);
  const onFirst = (kind: StepKind, needs: readonly StepId[], resources: readonly Resource[]): StepDraft => ({
    phase: 'control-plane',
    kind,
    node: first,
    needs,
    resources,
  });
  const applied = (name: string, content: string): Resource => ({
    kind: 'manifest',
    path: `${layout.manifests}/${name}.yaml`,
    content,
  });

  const mended = changeControlPlane(
    site,
    masters.filter(({ name }) => ailing.has(name)),
    [],
  );
  // before the settings are stored, which a full etcd refuses; but joins need them stored, and no member may restart during one
  const resizing = (needs: readonly StepId[]) => (has('etcd.quota') ? changeQuota(site, joining, needs) : []);
  const resized = joining.size === 0 ? resizing([...idsOf(mended), ...before]) : [];
  const writable = idsOf([...mended, ...resized]);
  // kubeadm compares the certificates of a joining master with them: they must not name masters that have left
  const isJoining = masters.some((node) => !isThere(node));
  const stored = [
    ...(isJoining || has(...ofKubeadm) ? [applied('kubeadm-config', kubeadmSettings(atFirst(site)))] : []),
    ...(has(...ofKubelets) ? [applied('kubelet-config', kubeletSettings(spec))] : []),
  ];
  const storing = stored.length > 0 ? [onFirst(kinds.storeSettings, writable, stored)] : [];
  const labelled = has('labels', 'taints') ? [...nodes, ...away].filter(isThere) : [];
  let done: readonly StepId[] = [...writable, ...idsOf(storing), ...before];
  const inTurn = (steps: readonly StepDraft[]): readonly StepDraft[] => {
    if (steps.length > 0) done = idsOf(steps);
    return steps;
  };
  const rewriting = () =>
    inTurn([onFirst(kinds.rewriteSecrets, done, [secretsRewritten, applied('kubeadm-config', kubeadmSettings(site))])]);
  const switching = () => inTurn(switchEncryption(site, done));
  // Secrets are encrypted once all API servers encrypt, and decrypted while all still have the key
  const reencrypting = () => (encrypts(spec) ? [...switching(), ...rewriting()] : [...rewriting(), ...switching()]);
  const isPeersOnly = [spec, ...site.formerly].some(({ hardening }) => hardeningOf(hardening)?.peersOnly);
  const changesEndpoint = has('endpoint.balancer') || (has('hardening') && isPeersOnly && endpointOf(spec.endpoint).vrrp);
  return [
    ...mended,
    ...resized,
    ...storing,
    ...changeLabels(site, labelled, writable),
    ...inTurn(joining.size === 0 ? [] : resizing(done)),
    // a master has its turn once all system pods are Ready: a kube-proxy that an earlier attempt broke is mended before
    ...inTurn(
      has('merge.kubeadm.kubeProxy')
        ? [onFirst(kinds.changeKubeProxy, done, [applied('kube-proxy', kubeProxySettings(spec))])]
        : [],
    ),
    ...inTurn(has(...ofKubelets) ? changeKubelets(site, nodes.filter(isThere), done) : []),
    ...inTurn(
      changeControlPlane(
        site,
        masters.filter((node) => isThere(node) && !ailing.has(node.name)),
        done,
      ),
    ),
    ...(switchesEncryption(site) ? reencrypting() : []),
    ...inTurn(changesEndpoint ? changedEndpoint(site, masters.filter(isThere), done) : []),
    ...inTurn(
      has('network.plugin.backend', 'network.plugin.port') ? network(site).map((draft) => ({ ...draft, needs: done })) : [],
    ),
  ];
}

/** How long a DaemonSet may take to replace its pods on so many nodes. */
export const rollOutSeconds = (nodes: number): number => 120 + 45 * nodes;

/** Proves that the DaemonSets of these steps run with their new settings on every node; nothing if there are none. */
export function rolledOut({ spec, nodes, first }: Site, steps: readonly StepDraft[]): StepDraft[] {
  const rolling = steps.filter(({ kind, phase }) => kind === kinds.changeKubeProxy || phase === 'network');
  if (rolling.length === 0) return [];
  const namespaces = ['kube-system', ...networkOf(spec.network.plugin).namespaces];
  return [
    {
      phase: 'verify',
      kind: healthChecks.rolledOut,
      node: first,
      needs: idsOf(rolling),
      risk: 'read-only',
      resources: [
        {
          kind: 'proof',
          proof: { name: 'rolled-out', namespaces, only: systemWorkloads(spec) },
          timeoutSeconds: rollOutSeconds(nodes.length),
        },
      ],
    },
  ];
}
