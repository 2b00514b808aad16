import { listApplications, type SiteApplication } from '../../../cluster/applications.ts';
import { isJoining, type Site, type SiteNode } from '../../../cluster/site.ts';
import { applicationPrefix, type Part, type Rendering } from '../../../health/outdated/part.ts';
import { layout } from '../../../model/layout.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import * as core from '../../../plan/steps/core.ts';
import { planApplication } from '../applications.ts';
import { renewalTimers } from '../auto-renewal.ts';
import { applicationContext, endpoint, network, runtimeClasses, systemAddOns } from '../components.ts';
import { etcd } from '../etcd.ts';
import { images } from '../images.ts';
import { kubernetes, runtime } from '../packages.ts';
import { prepare } from '../prepare.ts';
import { scheduledBackup } from '../scheduled-backup.ts';
import type { StepDraft } from '../step.ts';
import { nodeSshSteps } from '../trust.ts';
import { kubeadmParts, partNames } from './kubeadm.ts';
import { etcdBalancers } from '../etcd-balancer.ts';

/** What a host gets once, before it joins. The health check has findings of its own for its name and its swap. */
const isOnlyForNewHost = (resource: Resource): boolean =>
  ['inventory', 'saved-sysctls', 'machine-id', 'hostname', 'swap-off', 'absent', 'moved-path'].includes(resource.kind) ||
  (resource.kind === 'file' && resource.path === layout.clusterMarker);

function fromStep({ kind, node, resources, membership }: StepDraft): Part {
  const isClusterWide = resources.every((one) => one.kind === 'manifest');
  return {
    name: kind.title,
    node,
    step: kind,
    resources: kind === core.prepare ? resources.filter((one) => !isOnlyForNewHost(one)) : resources,
    ...(isClusterWide && { isClusterWide }),
    ...(membership && { followsMembers: true }),
  };
}

/** etcd reads these only at a member's first start. */
const firstStartSetting = /^(ETCD_INITIAL_CLUSTER(?:_STATE)?=).*$/gm;

const externalMember = ({ node, resources }: StepDraft): Part => ({
  name: partNames.etcd,
  node,
  // its certificates are renewed, not rendered
  resources: resources.filter((one) => one.kind === 'file' && typeof one.content === 'string'),
  alwaysRestarts: true,
  carryOver: (rendered, written) =>
    rendered.replace(firstStartSetting, (line, key: string) => written.split('\n').find((one) => one.startsWith(key)) ?? line),
});

const etcdParts = (site: Site): Part[] =>
  etcd(site).flatMap((one) =>
    one.kind === core.etcd ? [externalMember(one)] : one.kind === core.etcdProgram ? [fromStep(one)] : [],
  );

const onEachNode = (plan: (site: Site, node: SiteNode) => StepDraft) => (site: Site) =>
  site.nodes.map((node) => plan(site, node));
const fromSteps =
  (plan: (site: Site) => StepDraft[], fields: Partial<Part> = {}) =>
  (site: Site): Part[] =>
    plan(site).map((step) => ({ ...fromStep(step), ...fields }));

type Renderer = readonly [name: string, render: (site: Site) => Part[]];

const applicationPart = ({ first }: Site, name: string, resources: readonly Resource[]): Part => ({
  name,
  node: first,
  isClusterWide: true,
  step: core.applications,
  resources,
});

/** The user's own charts and manifests are named by their release or their file. */
function findUsersName(application: Site['spec']['applications'][number]): string | undefined {
  if ('chart' in application) return `${application.namespace}/${application.release ?? application.chart}`;
  return 'file' in application ? application.file : undefined;
}

export const applicationPartName = (application: Site['spec']['applications'][number]): string =>
  `${applicationPrefix}${findUsersName(application) ?? application.kind}`;

function findChart(application: Site['spec']['applications'][number], { bundle }: Site): Part['chart'] {
  if (!('chart' in application)) return undefined;
  const { chart: name, namespace, release = name } = application;
  const bundled = bundle.parts.filter((part) => part.kind === 'chart').find((part) => part.name === name);
  return bundled && { namespace, release, name, version: bundled.version };
}

function applicationRenderer(application: Site['spec']['applications'][number], index: number): Renderer {
  const usersName = findUsersName(application);
  const name = applicationPartName(application);
  const render = (site: Site, one: SiteApplication): Part => ({
    ...applicationPart(site, name, planApplication(site, applicationContext(site), one)(site.first).resources),
    ...(usersName !== undefined && { isUsers: true }),
    chart: findChart(application, site),
    ...(one.part.query && { readsCluster: true }),
  });
  return [name, (site) => listApplications(site).flatMap((one, at) => (at === index ? [render(site, one)] : []))];
}

const listRenderers = ({ spec }: Site): Renderer[] => [
  [core.prepare.title, fromSteps(prepare)],
  [core.trust.title, fromSteps(nodeSshSteps, { followsMembers: true })],
  [core.runtime.title, fromSteps(onEachNode(runtime))],
  [partNames.kubelet, fromSteps(onEachNode(kubernetes), { name: partNames.kubelet })],
  [core.images.title, fromSteps(images)],
  [partNames.etcd, etcdParts],
  [core.etcdBalancer.title, fromSteps(etcdBalancers)],
  ['endpoint', fromSteps(endpoint)],
  ['kubeadm', kubeadmParts],
  // its MTU may be that of the node with the smallest
  [spec.network.plugin.kind, fromSteps(network, { followsMembers: true })],
  ['add-ons', fromSteps(systemAddOns)],
  ['runtime-classes', (site) => [applicationPart(site, 'runtime-classes', runtimeClasses(site.spec))]],
  ...spec.applications.map(applicationRenderer),
  ['backup', fromSteps(scheduledBackup)],
  ['renewal', fromSteps(renewalTimers)],
];

/** Renders everything that a deployment leaves on the existing nodes and in the cluster, with the deployment's own planners. */
export function renderParts(site: Site): Rendering {
  const unrendered: string[] = [];
  const parts = listRenderers(site).flatMap(([name, render]) => {
    try {
      return render(site);
    } catch {
      // the planners rely on the preflight, which a status does not run; an apply meets the same error when it plans
      unrendered.push(name);
      return [];
    }
  });
  const isRendered = ({ node, resources, generated }: Part): boolean =>
    !isJoining(site, node) && (resources.length > 0 || generated !== undefined);
  return { parts: parts.filter(isRendered), unrendered };
}
