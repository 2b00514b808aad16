import { z } from 'zod';
import { layout } from '../model/layout.ts';
import { jsonIn } from '../model/text/json.ts';

// What prevents the eviction of pods. https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/

const text = z.string().max(1000);
const metadata = z.object({
  namespace: text.default('default'),
  name: text,
  labels: z.record(z.string(), text).optional(),
  ownerReferences: z.array(z.object({ kind: text })).optional(),
});
const pods = z.object({
  items: z.array(
    z.object({
      metadata,
      spec: z.object({ volumes: z.array(z.object({ emptyDir: z.object({ medium: text.optional() }).optional() })).optional() }),
      status: z.object({ phase: text.optional() }).optional(),
    }),
  ),
});
const selector = z.object({
  matchLabels: z.record(z.string(), text).optional(),
  matchExpressions: z.array(z.object({ key: text, operator: text, values: z.array(text).optional() })).optional(),
});
const budgets = z.object({
  items: z.array(
    z.object({
      metadata,
      spec: z.object({ selector: selector.optional() }),
      status: z.object({ disruptionsAllowed: z.number().optional() }).optional(),
    }),
  ),
});
const volumes = z.object({
  items: z.array(
    z.object({
      spec: z.object({
        claimRef: z.object({ namespace: text, name: text }).optional(),
        nodeAffinity: z.unknown().optional(),
      }),
    }),
  ),
});

const get = (...args: string[]): readonly string[] => [
  ...[`${layout.bin}/kubectl`, '--kubeconfig', layout.adminConf, '--request-timeout=10s', 'get'],
  ...[...args, '-o', 'json'],
];
/** The input of `evictionOf`, from a master. */
export const podsQuery = (hostname: string) => get('pods', '--all-namespaces', `--field-selector=spec.nodeName=${hostname}`);
export const budgetsQuery = get('poddisruptionbudgets', '--all-namespaces');
/** The input of `claimsBoundTo`. */
export const volumesQuery = get('persistentvolumes');

type Pod = z.infer<typeof pods>['items'][number];

/** The pods that must leave a node; all names are `namespace/name`. */
export interface Eviction {
  /** All pods except those of the node itself (DaemonSets, static pods). */
  readonly leaving: readonly string[];
  /** Pods without a controller: nothing creates them again. */
  readonly bare: readonly string[];
  /** Pods that lose their files on the node's disk (emptyDir). */
  readonly scratch: readonly string[];
  /** The names of CoreDNS's pods that no budget protects. */
  readonly dns: readonly string[];
  /** Disruption budgets that allow no eviction now. */
  readonly budgets: readonly string[];
}

const fullName = ({ metadata: { namespace, name } }: Pick<Pod, 'metadata'>): string => `${namespace}/${name}`;
const ownersOf = ({ metadata: { ownerReferences = [] } }: Pod): string[] => ownerReferences.map(({ kind }) => kind);
const isOver = ({ status }: Pod): boolean => status?.phase === 'Succeeded' || status?.phase === 'Failed';
const staysWithNode = (pod: Pod): boolean => ownersOf(pod).some((kind) => kind === 'DaemonSet' || kind === 'Node');

/** @param podsJson `kubectl get pods -o json` of the node. @param budgetsJson the same of all disruption budgets. Undefined where either is no such list */
export function evictionOf(podsJson: string, budgetsJson: string): Eviction | undefined {
  const found = pods.safeParse(jsonIn(podsJson)).data;
  const asked = budgets.safeParse(jsonIn(budgetsJson)).data;
  if (found === undefined || asked === undefined) return undefined;
  const leaving = found.items.filter((pod) => !staysWithNode(pod));
  const running = leaving.filter((pod) => !isOver(pod));
  return {
    leaving: leaving.map(fullName),
    bare: running.filter((pod) => ownersOf(pod).length === 0).map(fullName),
    scratch: running
      .filter(({ spec }) => spec.volumes?.some(({ emptyDir }) => emptyDir && emptyDir.medium !== 'Memory'))
      .map(fullName),
    dns: running
      .filter(({ metadata: { namespace, labels } }) => namespace === 'kube-system' && labels?.['k8s-app'] === 'kube-dns')
      .filter((pod) => !asked.items.some((budget) => selects(budget, pod)))
      .map(({ metadata: { name } }) => name),
    budgets: asked.items
      .filter(({ status }) => status?.disruptionsAllowed === 0)
      .filter((budget) => running.some((pod) => selects(budget, pod)))
      .map(fullName),
  };
}

function selects({ metadata: { namespace }, spec }: z.infer<typeof budgets>['items'][number], pod: Pod): boolean {
  const { labels = {} } = pod.metadata;
  if (namespace !== pod.metadata.namespace || spec.selector === undefined) return false;
  const { matchLabels = {}, matchExpressions = [] } = spec.selector;
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values = [] }) => {
      const value = labels[key];
      switch (operator) {
        case 'In':
          return value !== undefined && values.includes(value);
        case 'NotIn':
          return value === undefined || !values.includes(value);
        case 'Exists':
          return value !== undefined;
        case 'DoesNotExist':
          return value === undefined;
        default:
          return true;
      }
    })
  );
}

/** The claims whose volumes are only on this node, so their pods cannot run elsewhere. @param json `kubectl get pv -o json` */
export const claimsBoundTo = (hostname: string, json: string): string[] =>
  (volumes.safeParse(jsonIn(json)).data?.items ?? [])
    .filter(({ spec }) => spec.nodeAffinity !== undefined && JSON.stringify(spec.nodeAffinity).includes(`"${hostname}"`))
    .flatMap(({ spec: { claimRef } }) => (claimRef ? [`${claimRef.namespace}/${claimRef.name}`] : []));

const lists = { pods, poddisruptionbudgets: budgets, persistentvolumes: volumes };

/** Whether an answer is the list that was asked for. */
export const isListOf = (kind: keyof typeof lists, json: string): boolean => lists[kind].safeParse(jsonIn(json)).success;
