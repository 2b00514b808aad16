import { isObject } from '../../model/merge.ts';
import type { Json } from '../../model/scalars.ts';
import type { MergeType } from '../problems/merge.ts';
import { problem } from '../../problems/problem.ts';
import { nearest } from '../../spec/issues.ts';
import { minor } from '../../templates/kubeadm.ts';
import { type Fault, type Keys, pathOf, type Subject } from './fault.ts';
import { addedFields, documents, type Fields, kinds, replacedFields, type Scalar, type Shape } from './fields.ts';

/** Unknown fields, which kubeadm drops, and values of the wrong type, at which it stops. */
export function shapeFaults({ spec }: Subject): Fault[] {
  const documentsOfSpec = new Map(Object.entries(spec.merge.kubeadm));
  return Object.entries(documents).flatMap(([name, fields]) => {
    // Barque writes the header
    const { apiVersion: _, kind, ...rest } = documentsOfSpec.get(name) ?? {};
    const home = Object.keys(kinds).find((other) => other !== name && kinds[other] === kind);
    if (home === undefined) return faultsIn(rest, fields, [name], minor(spec));
    return [
      {
        problem: problem('check.merge-document', { path: at([name]), kind: kinds[home] ?? '', instead: at([home]) }),
        refuses: false,
      },
    ];
  });
}

const at = (keys: Keys): string => pathOf(['kubeadm', ...keys]);
const isFields = (shape: Shape): shape is Fields => typeof shape === 'object' && !Array.isArray(shape);

/** As Go's time.ParseDuration reads it. */
const isDuration = (text: string): boolean =>
  /^[+-]?0$/.test(text) || (text.length < 100 && /^[+-]?(?:(?:\d+(?:\.\d*)?|\.\d+)(?:ns|[uµμ]s|ms|s|m|h))+$/.test(text));

const fits: Readonly<Record<Scalar, (value: Json) => boolean>> = {
  string: (value) => typeof value === 'string',
  boolean: (value) => typeof value === 'boolean',
  integer: Number.isInteger,
  number: (value) => typeof value === 'number',
  duration: (value) => typeof value === 'string' && isDuration(value),
  arguments: (value) => {
    const names = Array.isArray(value)
      ? value.map((one) => (isObject(one) ? one['name'] : undefined))
      : isObject(value) && Object.keys(value);
    // kubeadm puts the dashes before a name
    return names !== false && names.every((name) => typeof name === 'string' && /^[^-\s]/.test(name));
  },
  'proxy-mode': (value) => ['', 'iptables', 'ipvs', 'nftables'].some((mode) => mode === value),
  any: () => true,
};

function faultsIn(value: Json, shape: Shape, keys: Keys, version: number): Fault[] {
  const wrong = (type: MergeType): Fault[] => [
    { problem: problem('check.merge-type', { path: at(keys), type }), refuses: true, value },
  ];
  // null deletes
  if (value === null) return [];
  if (typeof shape === 'string') return fits[shape](value) || shape === 'any' ? [] : wrong(shape);
  if (!isFields(shape))
    return Array.isArray(value) ? value.flatMap((item, i) => faultsIn(item, shape[0], [...keys, i], version)) : wrong('list');
  if (!isObject(value)) return wrong('map');
  return Object.entries(value).flatMap(([key, inner]) => {
    const field = Object.hasOwn(shape, key) ? shape[key] : shape['*'];
    const path = [...keys, key].join('.');
    const replacement = version >= 31 ? replacedFields.get(path) : undefined;
    const isTooNew = addedFields.some(([pattern, since]) => version < since && pattern.test(path));
    if (field !== undefined && replacement === undefined && !isTooNew) return faultsIn(inner, field, [...keys, key], version);
    const meant = isTooNew ? undefined : (replacement ?? meantBy(key, shape, keys));
    const unknown = {
      path: at([...keys, key]),
      version: `1.${version}`,
      instead: meant === undefined ? '' : `merge.kubeadm.${meant}`,
    };
    return inner === null ? [] : [{ problem: problem('check.merge-field', unknown), refuses: false }];
  });
}

const pathsIn = (shape: Shape, path: string): string[] =>
  isFields(shape) ? Object.entries(shape).flatMap(([key, inner]) => [`${path}.${key}`, ...pathsIn(inner, `${path}.${key}`)]) : [];

/** The path below `merge.kubeadm` that an unknown key was probably meant for. */
function meantBy(key: string, siblings: Fields, keys: Keys): string | undefined {
  const here = keys.join('.');
  if (/^(memory|nodefs|imagefs|containerfs|pid)\.\w+$/.test(key)) return `kubelet.evictionHard.${key}`;
  const spelt = (name: string): string => name.replaceAll('-', '').toLowerCase();
  const everywhere = Object.entries(documents).flatMap(([name, fields]) => pathsIn(fields, name));
  const named = everywhere.filter((path) => spelt(path).endsWith(`.${spelt(key)}`));
  const below = (above: string): string | undefined => named.find((path) => path.startsWith(`${above}.`));
  const flags = Object.keys(siblings).find((name) => siblings[name] === 'arguments');
  if (flags !== undefined && key.includes('-')) return below(here) ?? `${here}.${flags}.${key}`;
  const similar = nearest(key, Object.keys(siblings));
  const elsewhere = below(here) ?? below(String(keys[0])) ?? (named.length === 1 ? named[0] : undefined);
  return elsewhere ?? (similar === undefined ? undefined : `${here}.${similar}`);
}
