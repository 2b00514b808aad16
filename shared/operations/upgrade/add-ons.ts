import { followsSecrets } from '../planner/applications.ts';
import { z } from 'zod';
import { archOf, requireImage } from '../../bundle/resources.ts';
import { repositories } from '../../catalog/repositories.ts';
import { compareVersions, extractVersion } from '../../catalog/upgrade-path.ts';
import type { Site } from '../../cluster/site.ts';
import { resolveNetwork, registryChoices } from '../../components/chosen.ts';
import type { JsonObject } from '../../model/merge.ts';
import { tryParseJson } from '../../model/text/json.ts';
import { layout } from '../../model/layout.ts';
import { kubectl } from '../../model/host-layout.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import { stepId } from '../../plan/step-draft.ts';
import { rolledOut } from '../../plan/steps/health-checks.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { earlyPing, kubeProxyResources } from '../../templates/kube-proxy-patch.ts';
import { addOnSteps, reconfigureEndpoint, network } from '../planner/components.ts';
import { listKubeadmAddOns } from '../../templates/add-ons.ts';
import { rolloutTimeoutSeconds } from '../planner/reconfigure/reconfigure.ts';
import { healthCheck } from '../planner/restart.ts';
import type { Stage } from '../planner/sequence.ts';
import { systemWorkloads } from '../planner/verify.ts';
import * as kinds from './steps.ts';
import type { QueryResultLookup, HostQuery } from '../queries.ts';

/** The two add-ons of kubeadm. Each has a container with the add-on's name. */
const systemPods = {
  'kube-proxy': { object: 'daemonset/kube-proxy', repository: repositories.proxy },
  coredns: { object: 'deployment/coredns', repository: repositories.coredns },
} as const;
type SystemPod = keyof typeof systemPods;

const kubeSystemKubectl = [...kubectl(layout), '-n', 'kube-system'];
const objectQuery = (name: SystemPod): string[] => [
  ...kubeSystemKubectl,
  'get',
  systemPods[name].object,
  '--ignore-not-found',
  '-o',
  'json',
];

export const addOnQueries = ({ first: firstMaster }: Pick<Site, 'first'>): HostQuery[] =>
  (['kube-proxy', 'coredns'] as const).map((name) => ({ host: firstMaster.name, argv: objectQuery(name) }));

const container = z.object({
  name: z.string(),
  image: z.string().regex(/^\w[\w.:/@-]{0,500}$/),
  resources: z.record(z.string(), z.unknown()).default({}),
  env: z.array(z.object({ name: z.string() })).default([]),
});
const workload = z.object({ spec: z.object({ template: z.object({ spec: z.object({ containers: z.array(container) }) }) }) });

/** The planned image change of kube-proxy or CoreDNS. */
interface ImageChange {
  /** The new image; absent if the add-on is not changed. */
  readonly image?: string;
  /** The current container; absent if the query failed. */
  readonly current?: z.infer<typeof container> | undefined;
  readonly warning?: Problem;
}

/** An add-on is left alone if the user has deleted it, or has set a newer or a custom image. */
function planImageChange(
  { spec, bundle, first: firstMaster }: Site,
  name: SystemPod,
  getQueryResult: QueryResultLookup,
): ImageChange {
  const { object, repository } = systemPods[name];
  const { status, output } = getQueryResult({ host: firstMaster.name, argv: objectQuery(name) });
  if (!listKubeadmAddOns(spec).includes(object) || (status === 0 && output.trim() === '')) return {};
  const { name: image } = requireImage(bundle, archOf(firstMaster), repository);
  const containers = workload.safeParse(tryParseJson(output)).data?.spec.template.spec.containers ?? [];
  if (containers.length === 0) return { image };
  const current = containers.find((one) => one.name === name);
  const parseImageVersion = (reference: string): string | undefined =>
    reference.startsWith(`${repository}:`) ? extractVersion(reference.slice(repository.length + 1)) : undefined;
  const [runningVersion, targetVersion] = [parseImageVersion(current?.image ?? ''), parseImageVersion(image)];
  if (
    current?.image === image ||
    (runningVersion !== undefined && compareVersions(runningVersion, targetVersion ?? runningVersion) <= 0)
  )
    return { image, current };
  return {
    warning: problem('upgrade.own-image', {
      name,
      images: (current ? [current] : containers).map((one) => one.image),
      bundled: image,
    }),
  };
}

export const customImageWarnings = (site: Site, getQueryResult: QueryResultLookup): Problem[] =>
  (['kube-proxy', 'coredns'] as const).flatMap((name) => planImageChange(site, name, getQueryResult).warning ?? []);

/**
 * Upgrades the registry on the masters, then kube-proxy, CoreDNS, the pod network, the control plane endpoint and the other
 * add-ons. Each is rolled out before the next.
 */
export function addOnStages(site: Site, getQueryResult: QueryResultLookup): Stage[] {
  const { spec, nodes } = site;
  const registryStepKinds = registryChoices.flatMap(({ steps }) => steps);
  const addOns = addOnSteps(site);
  const registry = spec.registry?.kind === 'cluster' ? addOns.filter(({ kind }) => registryStepKinds.includes(kind)) : [];
  return [
    // the registry's key pair is already installed, and may be missing from this workspace
    {
      steps: registry.map((step) => ({
        ...step,
        resources: step.resources.filter((one) => one.kind !== 'file' || !one.unlessPresent),
      })),
    },
    proxyStage(site, planImageChange(site, 'kube-proxy', getQueryResult)),
    rollOut(site, 'kube-proxy'),
    dnsStage(site, planImageChange(site, 'coredns', getQueryResult)),
    { steps: network(site) },
    rollOut(site, spec.network.plugin.kind),
    { steps: reconfigureEndpoint(site, nodes, []) },
    // Secrets and their tests do not depend on the bundle, and only an apply reads their values
    {
      steps: addOns
        .filter(({ kind }) => !registryStepKinds.includes(kind))
        .map((step) => ({ ...step, resources: step.resources.filter((one) => !followsSecrets(one)) })),
    },
  ];
}

function rollOut({ spec, first: node, nodes }: Site, label: string): Stage {
  const namespaces = ['kube-system', ...resolveNetwork(spec.network.plugin).namespaces];
  const check = healthCheck({ name: 'rolled-out', namespaces, only: systemWorkloads(spec) }, rolloutTimeoutSeconds(nodes.length));
  return { label, steps: [{ phase: 'verify', kind: rolledOut, node, risk: 'read-only', resources: [check] }] };
}

/**
 * A strategic merge patch of one container, which preserves the user's other changes.
 * @param field the path in the container that has `value` afterwards
 */
function patchContainer(name: SystemPod, fields: JsonObject, field: string, value: string): CommandResource {
  const { object } = systemPods[name];
  const patch = { spec: { template: { spec: { containers: [{ name, ...fields }] } } } };
  return {
    kind: 'command',
    unit: 'upgrade-add-on',
    argv: [...kubeSystemKubectl, 'patch', ...object.split('/'), `--patch=${JSON.stringify(patch)}`],
    done: [...kubeSystemKubectl, 'get', object, '-o', `jsonpath={.spec.template.spec.containers[?(@.name=="${name}")].${field}}`],
    donePrints: value,
    timeoutSeconds: 120,
    undo: 'none-needed',
  };
}

const setImage = (name: SystemPod, image: string, extraFields: JsonObject = {}): CommandResource =>
  patchContainer(name, { image, ...extraFields }, 'image', image);

/** Gives kube-proxy its early ping before the first drain, unless it has one. The masters' updates move the VIP between the drains. */
export function earlyPingStages(site: Site, getQueryResult: QueryResultLookup): Stage[] {
  const { current } = planImageChange(site, 'kube-proxy', getQueryResult);
  if (current === undefined || current.env.some(({ name }) => name === earlyPing.name)) return [];
  const patch = patchContainer('kube-proxy', { env: [earlyPing] }, `env[?(@.name=="${earlyPing.name}")].value`, earlyPing.value);
  return [
    { steps: [{ phase: 'add-ons', kind: kinds.setEarlyPing, node: site.first, resources: [patch] }] },
    rollOut(site, 'ping'),
  ];
}

function proxyStage({ spec, first: firstMaster }: Site, { image, current }: ImageChange): Stage {
  if (image === undefined) return { steps: [] };
  const hasOwnResources = Object.keys(current?.resources ?? {}).length > 0;
  const resources = [setImage('kube-proxy', image, hasOwnResources ? {} : kubeProxyResources(spec))];
  return { steps: [{ phase: 'add-ons', kind: kinds.upgradeAddOns, node: firstMaster, resources }] };
}

/**
 * Only starting the new CoreDNS shows whether it accepts the cluster's Corefile. If it does not become Ready, it is rolled back.
 */
function dnsStage({ first: node }: Site, { image, current }: ImageChange): Stage {
  if (image === undefined) return { steps: [] };
  const [setImageId, rolloutCheckId] = [stepId(kinds.upgradeAddOns, node), stepId(rolledOut, node)];
  const check = healthCheck({ name: 'dns-rolled-out' }, 240);
  const previous = current?.image ?? image;
  return {
    label: 'coredns',
    steps: [
      { phase: 'add-ons', kind: kinds.upgradeAddOns, node, resources: [setImage('coredns', image)] },
      { phase: 'verify', kind: rolledOut, node, needs: [setImageId], risk: 'read-only', resources: [check] },
    ],
    cleanup:
      previous === image
        ? []
        : [
            {
              phase: 'add-ons',
              kind: kinds.rollBackDns,
              node,
              ifStarted: setImageId,
              unlessSucceeded: rolloutCheckId,
              timeoutSeconds: 60,
              resources: [setImage('coredns', previous)],
            },
          ],
  };
}
