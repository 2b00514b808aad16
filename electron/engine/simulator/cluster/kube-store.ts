import { randomUUID } from 'node:crypto';
import { z } from 'zod';

/** A Kubernetes object in the form in which it was applied. */
export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string | undefined;
    readonly annotations?: Record<string, string> | undefined;
  };
  readonly spec?: unknown;
  /** A ConfigMap's data. */
  readonly data?: unknown;
}

/** A Kubernetes object: the fields that identify it, and any others. */
export const kubeObjectSchema = z.looseObject({
  apiVersion: z.string(),
  kind: z.string(),
  metadata: z.looseObject({
    name: z.string(),
    namespace: z.string().optional(),
    annotations: z.record(z.string(), z.string()).optional(),
  }),
});

/** A stored object: its uid, and the simulated time of its last change (`since`). */
export interface StoredObject {
  readonly object: KubeObject;
  readonly uid: string;
  readonly since: number;
}

export interface Taint {
  readonly key: string;
  readonly value?: string | undefined;
  readonly effect: string;
}

/** A machine that has joined the cluster. */
export interface KubeNode {
  readonly name: string;
  readonly uid: string;
  /** The machine's name. */
  readonly machine: string;
  /** When it registered, in simulated time. */
  readonly registered: number;
  /** Whether it has the control plane's label, which a master gets at the end of its join. */
  readonly controlPlane: boolean;
  readonly version: string;
  /** The labels in its kubelet's configuration. */
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly Taint[];
  /** Not saved: Barque sets annotations only while a node is drained. */
  readonly annotations?: Readonly<Record<string, string>>;
  /** Its latest drain, which is not saved either: when it was, and when the node was uncordoned afterwards. */
  readonly drained?: { readonly at: number; readonly until?: number };
}

/** The simulated size of etcd's database in bytes, which only tests set. It is part of the data, so a snapshot includes it. */
export interface SpaceUsage {
  /** Current values. */
  readonly live: number;
  /** Earlier revisions, until a compaction. */
  readonly history: number;
  /** Free pages in the files of all members but those with the ids in `defragmented`. */
  readonly free: number;
  readonly defragmented: string[];
  /** The id of the member that has raised NOSPACE. */
  readonly nospace?: string | undefined;
}

const buildKey = (kind: string, namespace: string | undefined, name: string): string =>
  `${kind.toLowerCase()}/${namespace ?? ''}/${name}`;

/** The data of Kubernetes in one simulated etcd: objects, nodes, and the revision, which increases with every write. */
export class KubeStore {
  readonly #nodes = new Map<string, KubeNode>();
  readonly #objects = new Map<string, StoredObject>();
  spaceUsage: SpaceUsage | undefined;

  constructor(public revision = 1) {}

  get nodes(): ReadonlyMap<string, KubeNode> {
    return this.#nodes;
  }

  /** All objects except nodes. */
  get objects(): Iterable<StoredObject> {
    return this.#objects.values();
  }

  copy(): KubeStore {
    const copy = new KubeStore(this.revision);
    copy.spaceUsage = structuredClone(this.spaceUsage);
    for (const [name, node] of this.#nodes) copy.#nodes.set(name, node);
    for (const [key, stored] of this.#objects) copy.#objects.set(key, stored);
    return copy;
  }

  /** Writes an object; an existing one keeps its uid. */
  put(object: KubeObject, now: number): void {
    const uid = this.object(object.kind, object.metadata.namespace, object.metadata.name)?.uid ?? randomUUID();
    this.restore({ object, uid, since: now });
    this.revision += 1;
  }

  /** Registers or changes a node; an existing one keeps its uid and its registration time. */
  putNode(node: Omit<KubeNode, 'uid'>): void {
    const { uid = randomUUID(), registered = node.registered } = this.#nodes.get(node.name) ?? {};
    this.#nodes.set(node.name, { ...node, uid, registered });
    this.revision += 1;
  }

  /** Restores saved data without counting it as a write. */
  restore(stored: StoredObject): void {
    const { kind, metadata } = stored.object;
    this.#objects.set(buildKey(kind, metadata.namespace, metadata.name), stored);
  }

  restoreNode(node: KubeNode): void {
    this.#nodes.set(node.name, node);
  }

  object(kind: string, namespace: string | undefined, name: string): StoredObject | undefined {
    return this.#objects.get(buildKey(kind, namespace, name));
  }

  list(kind: string, namespace?: string): StoredObject[] {
    return [...this.#objects.values()].filter(
      ({ object }) =>
        object.kind.toLowerCase() === kind.toLowerCase() && (namespace === undefined || object.metadata.namespace === namespace),
    );
  }

  /** Removes a namespace with its content; returns whether it existed. */
  removeNamespace(name: string): boolean {
    for (const [key, { object }] of this.#objects) if (object.metadata.namespace === name) this.#objects.delete(key);
    const removed = this.#objects.delete(buildKey('Namespace', undefined, name));
    if (removed) this.revision += 1;
    return removed;
  }

  /** Removes an object. Returns whether there was one. */
  remove(kind: string, namespace: string | undefined, name: string): boolean {
    const removed = this.#objects.delete(buildKey(kind, namespace, name));
    if (removed) this.revision += 1;
    return removed;
  }

  /** Removes the Node object of a node. Returns whether there was one. */
  removeNode(name: string): boolean {
    const removed = this.#nodes.delete(name);
    if (removed) this.revision += 1;
    return removed;
  }
}
