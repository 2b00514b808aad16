import { endpointChoices, networkChoices, registryChoices } from '../../components/chosen.ts';
import { fieldsOf } from '../../components/fields.ts';
import type { Json } from '../../model/scalars.ts';
import { isObject } from '../../model/merge.ts';
import { formFields } from '../form-fields.ts';
import { endpointHostsKey } from '../endpoint-hosts.ts';

/** A field of a draft: its path (`network.podSubnet`), or, with `node`, a column of the row with that key. */
export interface Place {
  readonly field: string;
  readonly node?: string;
}

type Table = readonly (readonly [prefix: string, field: string])[];
const same = (...paths: readonly string[]): Table => paths.map((path) => [path, path]);

/** Paths in the spec and the fields that they belong to; the first match counts. */
const fields: Table = [
  ...formFields.map(({ path, draftField }) => [path, draftField] as const),
  ...same('nodes', 'name', 'kubernetes', 'access.user', 'access.become', 'time.servers'),
  ...endpointChoices.flatMap((choice) => same(...fieldsOf(choice).map(({ key }) => `endpoint.${key}`))),
  ...networkChoices.flatMap((choice) => fieldsOf(choice).map(({ key }) => [`network.plugin.${key}`, `network.${key}`] as const)),
  [endpointHostsKey, `endpoint.${endpointHostsKey}`],
  ['network.plugin', 'podNetwork'],
  ['access.bastion.via.address', 'bastion.via.address'],
  ['access.bastion.via.port', 'bastion.via.port'],
  ['access.bastion.via.user', 'bastion.via.user'],
  ['access.bastion.via', 'bastion.via.auth'],
  ['access.bastion.address', 'bastion.address'],
  ['access.bastion.port', 'bastion.port'],
  ['access.bastion.user', 'bastion.user'],
  ['access.bastion.login', 'bastion.login'],
  ['access.bastion', 'bastion.auth'],
  ['access', 'access.auth'],
  ['time', 'time.source'],
  ['certificates.parent', 'parent'],
  ...same('backup.retention'),
  ['backup', 'backup.interval'],
  ...same('registry.address', 'registry.port', 'registry.project', 'registry.ca'),
  ...registryChoices.flatMap((choice) => same(...Object.keys(choice.fields).map((key) => `registry.${key}`))),
  ['registry.login', 'registry.user'],
  ['registry', 'registry.kind'],
  ['applications.path', 'volumes'],
  ['applications.export', 'nfsExport'],
  ['applications.addresses', 'addressPool'],
];

/** The same for paths within a node. */
const columns: Table = [
  ...same('name', 'address', 'port', 'nodeAddress', 'interface', 'hostname', 'roles', 'labels', 'taints'),
  ...same('access.user', 'access.become'),
  ['access.bastion', 'bastion.auth'],
  ['access', 'access.auth'],
  ['storage.root', 'storageRoot'],
];

const within = (path: string, prefix: string): boolean =>
  path === prefix || path.startsWith(`${prefix}.`) || path.startsWith(`${prefix}[`);
const lookUp = (table: Table, path: string): string => table.find(([prefix]) => within(path, prefix))?.[1] ?? 'more';

/** Whether a merged document sets the value at a path (`a.b[0]`). */
function decidedBy(patch: Json | undefined, path: string): boolean {
  let inside = patch;
  for (const key of path.split(/[.[]/)) {
    if (!isObject(inside)) return inside !== undefined;
    inside = Object.hasOwn(inside, key) ? inside[key] : undefined;
  }
  return inside !== undefined && !isObject(inside);
}

/** The documents that are merged over the fields: one for the whole spec, and one for each row by its position. */
export interface Merged {
  readonly all: Json | undefined;
  readonly rows: readonly { readonly key: string; readonly more: Json | undefined }[];
}

/** The field that a path in the spec belongs to. */
export function placeOf(path: string, { all, rows }: Merged): Place {
  if (path === '' || decidedBy(all, path)) return { field: 'more' };
  const [, position, , inside = ''] = /^nodes\[(\d+)\](\.(.*))?$/.exec(path) ?? [];
  if (position === undefined) return { field: lookUp(fields, path.replace(/^applications\[\d+\]/, 'applications')) };
  const row = rows[Number(position)];
  if (!row) return { field: 'more' };
  const field = inside === '' || decidedBy(row.more, inside) ? 'more' : lookUp(columns, inside);
  return { field, node: row.key };
}

/** The path in the spec of a field of the draft. */
export const pathOfField = (field: string): string => fields.find(([, own]) => own === field)?.[0] ?? field;
