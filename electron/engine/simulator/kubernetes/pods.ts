import { createHash } from 'node:crypto';
import { z } from 'zod';
import { layout } from '../../../../shared/model/layout.ts';
import { apiAnswers } from './api-server.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { componentsOf, containerOf, idOf } from '../machine/containers.ts';
import { durations } from '../machine/durations.ts';
import type { KubeNode, Kept } from '../cluster/kube-store.ts';
import { servedEtcd } from '../etcd/running.ts';
import type { KubeView } from './kube-view.ts';
import type { Machine } from '../machine/machine.ts';

/** A pod, and when it becomes Ready in practice time; undefined if something that it needs is missing. */
export interface Pod {
  readonly namespace: string;
  readonly name: string;
  readonly node: string;
  readonly labels: Readonly<Record<string, string>>;
  /** What creates it again. */
  readonly owner: 'Node' | 'DaemonSet' | 'ReplicaSet' | 'StatefulSet';
  readonly ownerName: string;
  readonly readyAt: number | undefined;
  /** Whether a disruption budget refuses its eviction. */
  readonly isHeld?: boolean;
  /** What the forecast of a drain reads of it. */
  readonly spec?: object | undefined;
  /** Its running container; only for static pods, since no others are queried. `started` is in seconds since the epoch. */
  readonly container?: { readonly id: string; readonly started: number } | undefined;
}

/** The relevant parts of a workload: its images, and the nodes that it is limited to. */
const workload = z.object({
  template: z.object({
    metadata: z.object({ labels: z.record(z.string(), z.string()) }).optional(),
    spec: z.object({
      containers: z.array(
        z.object({
          image: z.string(),
          imagePullPolicy: z.string().optional(),
          command: z.array(z.string()).optional(),
          readinessProbe: z.object({ initialDelaySeconds: z.number().default(0) }).optional(),
        }),
      ),
      nodeSelector: z.record(z.string(), z.string()).optional(),
      tolerations: z.array(z.object({ key: z.string().optional(), effect: z.string().optional() })).default([]),
      volumes: z.array(z.object({ hostPath: z.object({ path: z.string() }).optional() })).default([]),
      affinity: z
        .object({
          nodeAffinity: z.object({
            requiredDuringSchedulingIgnoredDuringExecution: z
              .object({
                nodeSelectorTerms: z.array(
                  z.object({ matchFields: z.array(z.object({ values: z.array(z.string()) })).default([]) }),
                ),
              })
              .optional(),
          }),
        })
        .optional(),
    }),
  }),
});

const parsed = new WeakMap<object, z.infer<typeof workload> | undefined>();

/** Objects are replaced and never modified, so each is parsed once. */
function workloadOf({ object }: Kept): z.infer<typeof workload> | undefined {
  if (!parsed.has(object)) parsed.set(object, workload.safeParse(object.spec).data);
  return parsed.get(object);
}

const suffix = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 5);
const latest = (...moments: (number | undefined)[]): number | undefined =>
  moments.reduce<number | undefined>((a, b) => (a === undefined || b === undefined ? undefined : Math.max(a, b)), 0);
const after = (moment: number | undefined, ms: number): number | undefined => (moment === undefined ? undefined : moment + ms);

/** When a node became or becomes Ready. */
export function nodeReadyAt(view: KubeView, node: KubeNode): number | undefined {
  if (!view.isReported(node)) return undefined;
  const network = view.etcd.store.objectsOf('DaemonSet').find(isNetwork);
  return network && after(daemonReadyAt(view, node, network), durations.nodeReady);
}

/** Whether a DaemonSet makes the pod network: it writes the CNI configuration on its nodes. */
const isNetwork = (kept: Kept): boolean =>
  workloadOf(kept)?.template.spec.volumes.some(({ hostPath }) => hostPath?.path === '/etc/cni/net.d') ?? false;

export const isReady = (view: KubeView, node: KubeNode): boolean => reached(view.cluster, nodeReadyAt(view, node));
export const reached = (cluster: PracticeCluster, moment: number | undefined): boolean =>
  moment !== undefined && moment <= cluster.clock.now();

function daemonReadyAt(view: KubeView, node: KubeNode, kept: Kept): number | undefined {
  const { object, since } = kept;
  const images = workloadOf(kept)?.template.spec.containers.map(({ image }) => image) ?? [];
  const machine = view.machineOf(node);
  if (!machine || !view.isReported(node) || images.some((image) => !machine.images.has(image))) return undefined;
  const healthCheck = object.metadata.namespace !== 'kube-system' && !isNetwork(kept);
  const began = latest(since, node.registered, healthCheck ? nodeReadyAt(view, node) : 0);
  return after(began, healthCheck ? durations.proofPod : durations.daemonPod);
}

/** All pods of the cluster. */
export function podsOf(view: KubeView): Pod[] {
  const { nodes } = view;
  const { store } = view.etcd;
  return [
    ...nodes.flatMap((node) => staticPods(view, node)),
    ...store.objectsOf('DaemonSet').flatMap((kept) => daemonPods(view, nodes, kept)),
    ...store.objectsOf('Deployment').flatMap((kept) => deployedPods(view, nodes, kept)),
    ...store.objectsOf('StatefulSet').flatMap((kept) => statefulPods(view, kept)),
  ];
}

function staticPods(view: KubeView, node: KubeNode): Pod[] {
  const machine = view.machineOf(node);
  if (!machine) return [];
  const isDefined = (component: string): boolean => machine.files.text(`${layout.staticPods}/${component}.yaml`) !== '';
  return componentsOf(machine)
    .filter(isDefined)
    .map((component): Pod => {
      // the API keeps returning the pods of a node that is gone
      const container = view.isReported(node) ? containerOf(machine, component) : undefined;
      // until the kubelet reports one that it has started, the API names an earlier one
      const isOutdated = view.isStale(node) && (container?.since ?? 0) >= (machine.unit(layout.kubeletUnit)?.since ?? 0);
      return {
        namespace: 'kube-system',
        name: `${component}-${node.name}`,
        node: node.name,
        labels: { component, tier: 'control-plane' },
        owner: 'Node',
        ownerName: node.name,
        readyAt: serves(view.cluster, machine, component) ? after(container?.since, durations.staticPod) : undefined,
        container: container && {
          id: idOf(machine, component, isOutdated ? { ...container, since: -1 } : container),
          started: container.entered,
        },
      };
    });
}

/** Whether a component's readiness probe succeeds, if it depends on more than the component itself. */
function serves(cluster: PracticeCluster, machine: Machine, component: string): boolean {
  if (component === 'etcd') return servedEtcd(cluster, machine) !== undefined;
  return component !== 'kube-apiserver' || apiAnswers(cluster, machine);
}

/** The pods of a DaemonSet. */
export function daemonPods(view: KubeView, nodes: readonly KubeNode[], kept: Kept): Pod[] {
  const { metadata } = kept.object;
  const template = workloadOf(kept)?.template;
  const bound = boundTo(kept);
  return nodes
    .filter(({ name }) => bound === undefined || bound.has(name))
    .map((node) => ({
      namespace: metadata.namespace ?? 'default',
      name: `${metadata.name}-${suffix(`${metadata.name} ${node.name}`)}`,
      node: node.name,
      labels: template?.metadata?.labels ?? {},
      owner: 'DaemonSet' as const,
      ownerName: metadata.name,
      readyAt: daemonReadyAt(view, node, kept),
    }));
}

/** The nodes that the pods of a workload may run on; undefined for all. */
function boundTo(kept: Kept): ReadonlySet<string> | undefined {
  const { affinity, nodeSelector } = workloadOf(kept)?.template.spec ?? {};
  const hostname = nodeSelector?.['kubernetes.io/hostname'];
  if (hostname !== undefined) return new Set([hostname]);
  const terms = affinity?.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const names = terms.flatMap(({ matchFields }) => matchFields.flatMap(({ values }) => values));
  return names.length === 0 ? undefined : new Set(names);
}

/** Whether a node gets no new pods. */
export const isCordoned = ({ taints }: KubeNode): boolean => taints.some(({ key }) => key === cordon.key);
/** Whether it was drained, and is cordoned since. */
export const isDrained = (node: KubeNode): boolean =>
  isCordoned(node) && node.drained !== undefined && node.drained.until === undefined;
export const cordon = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' } as const;

const budget = z.object({
  minAvailable: z.number().optional(),
  maxUnavailable: z.number().optional(),
  selector: z.object({ matchLabels: z.record(z.string(), z.string()) }),
});

/** How many pods a disruption budget lets go; it selects two replicas. */
export function disruptionsAllowed({ object }: Kept): number {
  const { minAvailable = 0, maxUnavailable = 2 } = budget.safeParse(object.spec).data ?? {};
  return Math.max(0, Math.min(2 - minAvailable, maxUnavailable));
}

/** Whether a disruption budget keeps the pods with these labels on their node. */
const isHeld = ({ etcd }: KubeView, namespace: string | undefined, labels: Readonly<Record<string, string>>): boolean =>
  etcd.store.objectsOf('PodDisruptionBudget', namespace).some((kept) => {
    const selected = Object.entries(budget.safeParse(kept.object.spec).data?.selector.matchLabels ?? {});
    return disruptionsAllowed(kept) === 0 && selected.every(([key, value]) => labels[key] === value);
  });

const replicas = z.object({ replicas: z.int().min(0).max(100) });

const replicasOf = ({ object }: Kept): number => replicas.safeParse(object.spec).data?.replicas ?? 2;

/** Whether a node has the images that a workload never pulls. */
const hasImages = (view: KubeView, node: KubeNode, kept: Kept): boolean =>
  (workloadOf(kept)?.template.spec.containers ?? []).every(
    ({ image, imagePullPolicy }) => imagePullPolicy !== 'Never' || view.machineOf(node)?.images.has(image),
  );

/** When a replica is Ready that could start at this moment; never if its command is `false`. */
function replicaReadyAt(view: KubeView, node: KubeNode, kept: Kept, moment: number | undefined): number | undefined {
  const containers = workloadOf(kept)?.template.spec.containers ?? [];
  if (!hasImages(view, node, kept) || containers.some(({ command }) => command?.[0] === 'false')) return undefined;
  const delay = Math.max(0, ...containers.map(({ readinessProbe }) => readinessProbe?.initialDelaySeconds ?? 0));
  return after(latest(kept.since, moment), durations.coredns + 1000 * delay);
}

/**
 * The replicas run on the first node that is Ready and accepts them, if possible a worker with their images. They leave a cordoned node as
 * soon as they may; the only one with their images, when it is drained. One that tolerates the cordon is replaced there by a drain.
 */
function deployedPods(view: KubeView, nodes: readonly KubeNode[], kept: Kept): Pod[] {
  const { metadata } = kept.object;
  const labels = { 'k8s-app': metadata.name };
  const bound = boundTo(kept);
  const spec = workloadOf(kept)?.template.spec;
  const hash = `${suffix(metadata.name)}0000`;
  const stays = isHeld(view, metadata.namespace, labels);
  const tolerates = spec?.tolerations.some(({ key, effect }) => key === undefined && effect === undefined) === true;
  const isDns = metadata.name === 'coredns';
  const rank = (node: KubeNode): number => (isDns ? 0 : 2 * Number(!hasImages(view, node, kept)) + Number(node.controlPlane));
  const needs = (node: KubeNode): boolean =>
    hasImages(view, node, kept) && !nodes.some((other) => other !== node && hasImages(view, other, kept));
  const ready = nodes
    .filter(
      (node) => bound?.has(node.name) !== false && (stays || tolerates || !isCordoned(node) || (needs(node) && !isDrained(node))),
    )
    .map((node) => ({ node, at: nodeReadyAt(view, node) }))
    .filter(({ at }) => reached(view.cluster, at))
    .sort((a, b) => rank(a.node) - rank(b.node) || (a.at ?? 0) - (b.at ?? 0));
  return Array.from({ length: replicasOf(kept) }, (_, replica) => {
    // CoreDNS has an anti-affinity
    const { node, at } = ready[isDns ? replica % ready.length : 0] ?? {};
    const evicted = tolerates ? node?.drained?.at : undefined;
    return {
      namespace: metadata.namespace ?? 'default',
      name: `${metadata.name}-${hash}-${suffix(`${metadata.name} ${replica}${evicted ?? ''}`)}`,
      node: node?.name ?? '',
      labels: { ...labels, 'pod-template-hash': hash },
      owner: 'ReplicaSet',
      ownerName: `${metadata.name}-${hash}`,
      readyAt: node && replicaReadyAt(view, node, kept, latest(at, evicted ?? 0)),
      isHeld: stays,
      spec: spec && { containers: spec.containers, nodeSelector: spec.nodeSelector },
    };
  });
}

const localVolume = z.object({
  claimRef: z.object({ name: z.string() }),
  nodeAffinity: z.object({
    required: z.object({
      nodeSelectorTerms: z.array(z.object({ matchExpressions: z.array(z.object({ values: z.array(z.string()) })) })),
    }),
  }),
});

/** Each replica runs on the node of its local volume. After a drain it is Pending until that node is uncordoned. */
function statefulPods(view: KubeView, kept: Kept): Pod[] {
  const { store } = view.etcd;
  const { name, namespace = 'default' } = kept.object.metadata;
  const volumes = store.objectsOf('PersistentVolume').flatMap(({ object }) => localVolume.safeParse(object.spec).data ?? []);
  return Array.from({ length: replicasOf(kept) }, (_, replica) => {
    const volume = volumes.find(({ claimRef }) => claimRef.name.endsWith(`-${name}-${replica}`));
    const home = store.nodes.get(volume?.nodeAffinity.required.nodeSelectorTerms[0]?.matchExpressions[0]?.values[0] ?? '');
    const node = home && !isDrained(home) ? home : undefined;
    return {
      ...{ namespace, name: `${name}-${replica}`, node: node?.name ?? '', labels: { 'k8s-app': name } },
      ...{ owner: 'StatefulSet' as const, ownerName: name },
      readyAt: node && replicaReadyAt(view, node, kept, latest(nodeReadyAt(view, node), node.drained?.until ?? 0)),
    };
  });
}
