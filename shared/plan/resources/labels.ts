import { layout } from '../../model/layout.ts';
import { commandLine } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** A taint, identified by its key and effect. */
export interface Taint {
  readonly key: string;
  readonly value: string;
  readonly effect: string;
}

/**
 * The labels and taints that a Kubernetes node must have, and the `unwanted` ones that it must not have. All others are left
 * unchanged.
 */
export interface LabelsResource {
  readonly kind: 'labels';
  /** The Kubernetes node name. */
  readonly node: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly Taint[];
  readonly unwanted: { readonly labels: readonly string[]; readonly taints: readonly Taint[] };
}

/** A taint without its value. */
export const taintName = ({ key, effect }: Pick<Taint, 'key' | 'effect'>): string => `${key}:${effect}`;

/** kubectl's arguments that set and remove labels and taints; `undefined` where there is nothing to do. */
export const labelArguments = ({ node, labels, unwanted }: LabelsResource): string[] | undefined => {
  const changes = [
    ...Object.entries(labels).map(([key, value]) => `${key}=${value}`),
    ...unwanted.labels.map((key) => `${key}-`),
  ];
  return changes.length === 0 ? undefined : ['label', 'node', node, '--overwrite', ...changes];
};
export const taintArguments = ({ node, taints, unwanted }: LabelsResource): string[] | undefined => {
  const changes = [
    ...taints.map(({ key, value, effect }) => `${key}=${value}:${effect}`),
    ...unwanted.taints.map((taint) => `${taintName(taint)}-`),
  ];
  return changes.length === 0 ? undefined : ['taint', 'node', node, '--overwrite', ...changes];
};

export const labels: ResourceKind<LabelsResource> = {
  subject: ({ node }) => node,
  label: { en: 'labels and taints of', zh: '标签与污点' },
  format: ({ node, labels: wanted, taints, unwanted }) =>
    [
      `labels and taints of ${node}`,
      ...Object.entries(wanted).map(([key, value]) => `${key}=${value}`),
      ...taints.map((taint) => `${taint.key}=${taint.value}:${taint.effect}`),
      ...[...unwanted.labels, ...unwanted.taints.map(taintName)].map((name) => `${name}-`),
    ].join(' '),
  action: { en: 'sets node labels and taints', zh: '设置节点的标签与污点' },
  undoHint: {
    en: 'Restore old values with kubectl label and kubectl taint.',
    zh: '用 kubectl label 和 kubectl taint 恢复原有的标签与污点。',
  },
  chineseTerms: { node: '节点', 'no answer': '无应答', 'an answer': '应答' },
  // removing an absent taint fails, which is harmless
  shell: (resource) =>
    [
      { args: labelArguments(resource), mayFail: false },
      { args: taintArguments(resource), mayFail: resource.unwanted.taints.length > 0 },
    ]
      .flatMap(({ args, mayFail }) =>
        args ? [`kubectl --kubeconfig ${layout.adminConf} ${commandLine(args)}${mayFail ? ' || true' : ''}`] : [],
      )
      .join('\n'),
};
