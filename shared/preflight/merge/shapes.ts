import { isObject } from '../../model/merge.ts';
import type { Json } from '../../model/scalars.ts';
import type { MergeType } from '../problems/merge.ts';
import { problem } from '../../problems/problem.ts';
import { findNearestWord } from '../../spec/issues.ts';
import { minor } from '../../templates/kubeadm.ts';
import { type MergeFinding, type Keys, mergePath, type MergeInput } from './fault.ts';
import { addedFields, documents, type Fields, kinds, replacedFields, type Scalar, type Shape } from './fields.ts';

/**
 * Validates the overrides in the spec's `merge.kubeadm`. Finds unknown fields, which kubeadm drops, and values of the wrong type,
 * on which it fails. A problem's `instead` is the path that was probably meant.
 */
export function shapeFaults({ spec }: MergeInput): MergeFinding[] {
  const overrides = new Map(Object.entries(spec.merge.kubeadm));
  return Object.entries(documents).flatMap(([name, fields]) => {
    // Barque sets apiVersion and kind itself
    const { apiVersion: _, kind, ...rest } = overrides.get(name) ?? {};
    const intendedDocument = Object.keys(kinds).find((other) => other !== name && kinds[other] === kind);
    if (intendedDocument === undefined) return checkShape(rest, fields, [name], minor(spec));
    return [
      {
        problem: problem('check.merge-document', {
          path: kubeadmPath([name]),
          kind: kinds[intendedDocument] ?? '',
          instead: kubeadmPath([intendedDocument]),
        }),
        isFatal: false,
      },
    ];
  });
}

const kubeadmPath = (keys: Keys): string => mergePath(['kubeadm', ...keys]);
const isFields = (shape: Shape): shape is Fields => typeof shape === 'object' && !Array.isArray(shape);

/** As Go's time.ParseDuration reads it. */
const isDuration = (text: string): boolean =>
  /^[+-]?0$/.test(text) || (text.length < 100 && /^[+-]?(?:(?:\d+(?:\.\d*)?|\.\d+)(?:ns|[uµμ]s|ms|s|m|h))+$/.test(text));

const validators: Readonly<Record<Scalar, (value: Json) => boolean>> = {
  string: (value) => typeof value === 'string',
  boolean: (value) => typeof value === 'boolean',
  integer: Number.isInteger,
  number: (value) => typeof value === 'number',
  duration: (value) => typeof value === 'string' && isDuration(value),
  arguments: (value) => {
    const names = Array.isArray(value)
      ? value.map((one) => (isObject(one) ? one['name'] : undefined))
      : isObject(value) && Object.keys(value);
    // a flag name must not begin with a dash, because kubeadm adds `--`
    return names !== false && names.every((name) => typeof name === 'string' && /^[^-\s]/.test(name));
  },
  'proxy-mode': (value) => ['', 'iptables', 'ipvs', 'nftables'].some((mode) => mode === value),
  any: () => true,
};

function checkShape(value: Json, shape: Shape, keys: Keys, version: number): MergeFinding[] {
  const typeFault = (type: MergeType): MergeFinding[] => [
    { problem: problem('check.merge-type', { path: kubeadmPath(keys), type }), isFatal: true, value },
  ];
  // null deletes the key, so it is valid for any type
  if (value === null) return [];
  if (typeof shape === 'string') return validators[shape](value) || shape === 'any' ? [] : typeFault(shape);
  if (!isFields(shape))
    return Array.isArray(value)
      ? value.flatMap((item, i) => checkShape(item, shape[0], [...keys, i], version))
      : typeFault('list');
  if (!isObject(value)) return typeFault('map');
  return Object.entries(value).flatMap(([key, inner]) => {
    const field = Object.hasOwn(shape, key) ? shape[key] : shape['*'];
    const path = [...keys, key].join('.');
    const replacement = version >= 31 ? replacedFields.get(path) : undefined;
    const isTooNew = addedFields.some(([pattern, since]) => version < since && pattern.test(path));
    if (field !== undefined && replacement === undefined && !isTooNew) return checkShape(inner, field, [...keys, key], version);
    const suggestion = isTooNew ? undefined : (replacement ?? suggestPath(key, shape, keys));
    const unknown = {
      path: kubeadmPath([...keys, key]),
      version: `1.${version}`,
      instead: suggestion === undefined ? '' : `merge.kubeadm.${suggestion}`,
    };
    return inner === null ? [] : [{ problem: problem('check.merge-field', unknown), isFatal: false }];
  });
}

const listPaths = (shape: Shape, path: string): string[] =>
  isFields(shape)
    ? Object.entries(shape).flatMap(([key, inner]) => [`${path}.${key}`, ...listPaths(inner, `${path}.${key}`)])
    : [];

/** The path below `merge.kubeadm` that an unknown key was probably meant for. */
function suggestPath(key: string, siblings: Fields, keys: Keys): string | undefined {
  const parentPath = keys.join('.');
  if (/^(memory|nodefs|imagefs|containerfs|pid)\.\w+$/.test(key)) return `kubelet.evictionHard.${key}`;
  const normalise = (name: string): string => name.replaceAll('-', '').toLowerCase();
  const allPaths = Object.entries(documents).flatMap(([name, fields]) => listPaths(fields, name));
  const matches = allPaths.filter((path) => normalise(path).endsWith(`.${normalise(key)}`));
  const findMatchUnder = (prefix: string): string | undefined => matches.find((path) => path.startsWith(`${prefix}.`));
  const extraArgsField = Object.keys(siblings).find((name) => siblings[name] === 'arguments');
  if (extraArgsField !== undefined && key.includes('-'))
    return findMatchUnder(parentPath) ?? `${parentPath}.${extraArgsField}.${key}`;
  const similar = findNearestWord(key, Object.keys(siblings));
  const elsewhere =
    findMatchUnder(parentPath) ?? findMatchUnder(String(keys[0])) ?? (matches.length === 1 ? matches[0] : undefined);
  return elsewhere ?? (similar === undefined ? undefined : `${parentPath}.${similar}`);
}
