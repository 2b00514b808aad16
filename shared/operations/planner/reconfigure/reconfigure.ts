import type { MutableSetting } from '../../../cluster/mutability.ts';
import type { Scope } from '../../../cluster/changes.ts';
import { endpointChoices, networkChoices, resolveNetwork } from '../../../components/chosen.ts';
import { layout } from '../../../model/layout.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import type { Site } from '../../../cluster/site.ts';
import type { NamedNode } from '../../../spec/resolve.ts';
import type { StepId } from '../../../plan/plan.ts';
import * as healthChecks from '../../../plan/steps/health-checks.ts';
import * as kinds from '../../../plan/steps/settings.ts';
import type { StepKind } from '../../../plan/step-kind.ts';
import { kubeadmConfigMap, kubeletConfigMap, kubeProxySettings } from '../../../templates/cluster-settings.ts';
import { network, restartEndpoints, stepIds } from '../components.ts';
import { encryptsSecrets, switchesEncryption } from '../hardening.ts';
import type { StepDraft } from '../step.ts';
import { holdsVip } from '../cluster-hosts.ts';
import { changeControlPlane, switchEncryption } from './control-plane.ts';
import { withTransitionalEncryption, rewriteSecretsCommand } from './encryption.ts';
import { changeQuota } from './etcd.ts';
import { changeKubelets } from './kubelets.ts';
import { type DuePart, findDue } from '../parts/due.ts';
import { partNames } from '../parts/kubeadm.ts';
import { changeLabels } from './labels.ts';
import { systemWorkloads } from '../verify.ts';
import { healthCheck } from '../restart.ts';
import { isControlPlane } from '../../../spec/roles.ts';

const restartsEndpoint = ({ step, restarts }: DuePart): boolean =>
  restarts && endpointChoices.some(({ steps }) => step !== undefined && steps.includes(step));
const isPodNetwork = ({ step }: DuePart): boolean =>
  networkChoices.some(({ steps }) => step !== undefined && steps.includes(step));

/** Whether a stage of the reconfiguration writes the part, in place of its deployment step. */
export const isStaged = (part: DuePart): boolean => restartsEndpoint(part) || isPodNetwork(part);

/**
 * Plans the restarts that the due parts and the changed settings need in a running cluster. Stages run in sequence, each one node at a time: kube-proxy,
 * the kubelets, the control plane, Secret encryption, the endpoint, and the pod network. Masters that an earlier attempt broke
 * are updated first.
 * @param before all other steps of the plan that change nodes; they run first
 */
export function reconfigure(
  site: Site,
  scope: Extract<Scope, { kind: 'reconcile' }>,
  due: readonly DuePart[],
  before: readonly StepId[],
): StepDraft[] {
  const { spec, nodes, masters, first: firstMaster, unreachable } = site;
  const { settings, joining, brokenMasters } = scope;
  const hasChanged = (...candidates: readonly MutableSetting[]) => candidates.some((setting) => settings.has(setting));
  const isDue = (name: string) => findDue(due, name) !== undefined;
  const isExisting = ({ name }: NamedNode) => !joining.has(name);
  const stepOnFirstMaster = (kind: StepKind, needs: readonly StepId[], resources: readonly Resource[]): StepDraft => ({
    phase: 'control-plane',
    kind,
    node: firstMaster,
    needs,
    resources,
  });
  const manifest = (name: string, content: string): Resource => ({
    kind: 'manifest',
    path: `${layout.manifests}/${name}.yaml`,
    content,
  });

  // a new quota restarts the members in a stage of its own
  const controlPlaneParts = due.filter(({ name }) => name !== partNames.etcd || !hasChanged('etcd.quota'));
  const repairSteps = changeControlPlane(
    site,
    masters.filter(({ name }) => brokenMasters.has(name)),
    controlPlaneParts,
    [],
  );
  // Change etcd's quota before storing the settings, because a full etcd rejects writes. If nodes join, change it afterwards:
  // they need the stored settings, and no member may restart during a join.
  const planQuotaChange = (needs: readonly StepId[]) => (hasChanged('etcd.quota') ? changeQuota(site, joining, due, needs) : []);
  const quotaSteps = joining.size === 0 ? planQuotaChange([...stepIds(repairSteps), ...before]) : [];
  const etcdWritable = stepIds([...repairSteps, ...quotaSteps]);
  // kubeadm validates a joining master's certificates against the stored settings, so those must not list removed masters
  const hasJoiningMaster = masters.some((node) => !isExisting(node));
  const configMaps = [
    ...(hasJoiningMaster || isDue(partNames.kubeadmConfigMap)
      ? [manifest('kubeadm-config', kubeadmConfigMap(withTransitionalEncryption(site)))]
      : []),
    ...(isDue(partNames.kubeletConfigMap) || isDue(partNames.kubeletSettings)
      ? [manifest('kubelet-config', kubeletConfigMap(spec))]
      : []),
  ];
  const storeSteps = configMaps.length > 0 ? [stepOnFirstMaster(kinds.storeSettings, etcdWritable, configMaps)] : [];
  const nodesToLabel = hasChanged('labels', 'taints') ? [...nodes, ...unreachable].filter(isExisting) : [];
  let previousStage: readonly StepId[] = [...etcdWritable, ...stepIds(storeSteps), ...before];
  const nextStage = (steps: readonly StepDraft[]): readonly StepDraft[] => {
    if (steps.length > 0) previousStage = stepIds(steps);
    return steps;
  };
  const planSecretRewrite = () =>
    nextStage([
      stepOnFirstMaster(kinds.rewriteSecrets, previousStage, [
        rewriteSecretsCommand,
        manifest('kubeadm-config', kubeadmConfigMap(site)),
      ]),
    ]);
  const planEncryptionSwitch = () => nextStage(switchEncryption(site, previousStage));
  // Secrets are rewritten after every API server has encryption on, or, to turn it off, while every one still has the key
  const planReencryption = () =>
    encryptsSecrets(spec)
      ? [...planEncryptionSwitch(), ...planSecretRewrite()]
      : [...planSecretRewrite(), ...planEncryptionSwitch()];
  return [
    ...repairSteps,
    ...quotaSteps,
    ...storeSteps,
    ...changeLabels(site, nodesToLabel, etcdWritable),
    ...nextStage(joining.size === 0 ? [] : planQuotaChange(previousStage)),
    // kube-proxy comes first: a master's update waits for all system pods, and an earlier attempt may have broken kube-proxy
    ...nextStage(
      isDue(partNames.kubeProxy)
        ? [stepOnFirstMaster(kinds.changeKubeProxy, previousStage, [manifest('kube-proxy', kubeProxySettings(spec))])]
        : [],
    ),
    ...nextStage(changeKubelets(site, due, previousStage)),
    ...nextStage(
      changeControlPlane(
        site,
        nodes
          .filter((node) => isControlPlane(node) && isExisting(node) && !brokenMasters.has(node.name))
          .sort((a, b) => Number(holdsVip(spec, a)) - Number(holdsVip(spec, b))),
        controlPlaneParts,
        previousStage,
      ),
    ),
    ...(switchesEncryption(site) ? planReencryption() : []),
    ...nextStage(
      restartEndpoints(
        site,
        due.filter(restartsEndpoint).sort((a, b) => Number(holdsVip(spec, a.node)) - Number(holdsVip(spec, b.node))),
        previousStage,
      ),
    ),
    ...nextStage(due.some(isPodNetwork) ? network(site).map((draft) => ({ ...draft, needs: previousStage })) : []),
  ];
}

/** The timeout for a DaemonSet rollout on this many nodes, in seconds. */
export const rolloutTimeoutSeconds = (nodes: number): number => 120 + 45 * nodes;

/** Verifies that the DaemonSets changed by these steps have rolled out to every node; empty if there are none. */
export function rolloutCheckSteps({ spec, nodes, first: firstMaster }: Site, steps: readonly StepDraft[]): StepDraft[] {
  const daemonSetSteps = steps.filter(({ kind, phase }) => kind === kinds.changeKubeProxy || phase === 'network');
  if (daemonSetSteps.length === 0) return [];
  const namespaces = ['kube-system', ...resolveNetwork(spec.network.plugin).namespaces];
  return [
    {
      phase: 'verify',
      kind: healthChecks.rolledOut,
      node: firstMaster,
      needs: stepIds(daemonSetSteps),
      risk: 'read-only',
      resources: [
        healthCheck({ name: 'rolled-out', namespaces, only: systemWorkloads(spec) }, rolloutTimeoutSeconds(nodes.length)),
      ],
    },
  ];
}
