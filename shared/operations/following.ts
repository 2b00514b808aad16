import type { BundleManifest } from '../model/bundle.ts';
import type { StepId } from '../plan/plan.ts';
import { chronyd } from '../components/preparation/time/definition.ts';
import { time } from '../components/preparations.ts';
import { wantedOf } from '../needs/wanted.ts';
import { endpoint } from './planner/components.ts';
import { handOver } from './planner/hand-over.ts';
import { packages } from './planner/packages.ts';
import { placeOf } from './planner/place.ts';
import { prepare } from './planner/prepare.ts';
import { healthChecksAfter } from './planner/health-checks-after.ts';
import type { StepDraft } from './planner/step.ts';
import { trust } from './planner/trust.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import type { Site } from '../cluster/site.ts';
import type { NamedNode } from '../spec/resolve.ts';
import * as core from '../plan/steps/core.ts';
import * as leaving from '../plan/steps/leaving.ts';
import { type Naming, stepId } from '../plan/step-draft.ts';
import type { FoundCluster } from './operation.ts';
import { arch as architecture } from '../model/scalars.ts';
import { updateEndpointHosts } from './planner/endpoint-hosts.ts';

/** The cluster without the nodes that leave; undefined if no reached master remains. */
export function stayingSite(cluster: FoundCluster, stays: (node: NamedNode) => boolean): Site | undefined {
  const [nodes, masters, unreachable] = [cluster.nodes.filter(stays), cluster.masters.filter(stays), cluster.away.filter(stays)];
  const first = stays(cluster.first) ? cluster.first : masters[0];
  const scope = { kind: 'create', founded: true, serving: new Set<string>() } as const;
  return (
    first && {
      ...{ ...cluster, nodes, masters, away: unreachable, first, founder: first, scope, bundle: nominal(cluster.spec) },
      workers: cluster.workers.filter(stays),
      spec: {
        ...cluster.spec,
        nodes: cluster.spec.nodes.filter(({ name }) => [...nodes, ...unreachable].some((node) => node.name === name)),
      },
    }
  );
}

/** A manifest with the names of all parts that a spec needs. The planner refers to them, but nothing is sent. */
function nominal(spec: ClusterSpec): BundleManifest {
  const { kubernetes, images, binaries } = wantedOf(spec);
  const none = { digest: `sha256:${'0'.repeat(64)}`, size: 0 };
  return {
    schema: 'barque-bundle/v1',
    kubernetes,
    parts: architecture.options.flatMap((arch) => [
      ...images.map((name) => ({ kind: 'image' as const, name: `${name}:none`, arch, ...none, blobs: [] })),
      ...binaries.map((name) => ({
        ...{ kind: 'binary' as const, name, version: '', arch, ...none },
        compression: 'none' as const,
        installed: none,
      })),
    ]),
  };
}

/** The steps with documents that name other nodes. */
const lists = (site: Site, mastersLeft: boolean): (StepDraft & { readonly names: Naming })[] =>
  [...prepare(site), ...packages(site), ...endpoint(site), ...handOver(site)].flatMap((draft) => {
    const { names } = draft;
    return names && (names.whom === 'nodes' || (names.whom === 'masters' && mastersLeft)) ? [{ ...draft, names }] : [];
  });

/** Updates the lists of nodes on the nodes that stay, and then tests the cluster. */
export function following(site: Site, mastersLeft: boolean, needs: readonly StepId[]): StepDraft[] {
  const { nodes, away, trust: keys, spec } = site;
  // nodes that are unreachable would be removed from the trusted keys
  const trusting = keys === undefined || away.length > 0 ? [] : trust(site);
  const steps = nodes.map((node): StepDraft => ({
    phase: 'leave',
    kind: leaving.follow,
    node,
    needs,
    resources: [
      ...lists(site, mastersLeft)
        .filter((draft) => draft.node === node)
        .flatMap(({ names }) => names.resources)
        // there is no bundle, and what runs has its images
        .filter(({ kind }) => kind !== 'images'),
      ...trusting.filter((draft) => draft.node === node).flatMap(({ resources }) => resources),
      ...(mastersLeft && spec.time.source === 'first-master' && site.first.facts.present.includes(chronyd)
        ? time.resources(spec.time, placeOf(site), node)
        : []),
    ],
  }));
  const all = [...steps, ...(mastersLeft ? updateEndpointHosts(site, needs) : [])];
  return [...all, ...healthChecksAfter(site, all)];
}

/** The ids of the steps that nodes which are unreachable have missed. The next apply runs them. */
export function missedByUnreachable(site: Site, mastersLeft: boolean): StepId[] {
  const { away, nodes, trust: keys } = site;
  if (away.length === 0) return [];
  const drafts = lists(site, mastersLeft);
  const missed = away.flatMap((node) => {
    const kinds = drafts.filter((draft) => draft.node.master === node.master).map(({ kind }) => kind);
    return [core.prepare, ...kinds].map((kind) => stepId(kind, node));
  });
  const trusting = keys === undefined ? [] : [...nodes, ...away].map((node) => stepId(core.trust, node));
  return [...new Set([...missed, ...trusting])];
}
