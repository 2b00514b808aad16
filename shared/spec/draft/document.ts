import { choiceOf, declaredHostsOf, endpointChoices, networkChoices, registryChoices } from '../../components/chosen.ts';
import { fieldsOf, settingsTyped, typedApart } from '../../components/fields.ts';
import { load, YAMLException } from 'js-yaml';
import { json, type Json } from '../../model/scalars.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import { isObject, merge, type JsonObject } from '../../model/merge.ts';
import { clusterSpec } from '../cluster-spec.ts';
import { repairedYaml } from '../../model/text/pasted.ts';
import { applicationsOf } from './applications.ts';
import { usualRegistryPort, type AccessDraft, type BastionDraft, type Draft, type HopDraft, type NodeDraft } from './draft.ts';
import { formSettings } from './form-values.ts';
import { entries, plain, plainPath, readLabels, readTaints, wholeNumber } from './lists.ts';
import type { Merged } from './place.ts';
import { authOf, becomeOf, parentSecrets, registrySecrets, scopes } from './secret-names.ts';
import { endpointHostsKey } from '../endpoint-hosts.ts';

/** A draft in the form of a spec, valid or not. */
export interface DraftDocument {
  readonly document: JsonObject;
  readonly merged: Merged;
  /** Input that does not fit into that form. Paths are those of the spec; `''` is the draft's field `more`. */
  readonly problems: readonly Problem[];
}

/** Converts a draft into a document with only the settings that differ from the spec's defaults. */
export function documentOf(draft: Draft): DraftDocument {
  const bastion = draft.bastion && bastionOf(draft.bastion);
  const rows = draft.nodes.map(rowOf);
  const more = readMore(draft.more, '');
  const { merge: settings, ...rest } = isObject(more.value) ? more.value : {};
  const edited: JsonObject = {
    apiVersion: 'barque/v1',
    kind: 'Cluster',
    ...text('name', draft.name),
    ...nested('kubernetes', text('version', draft.kubernetes)),
    endpoint: endpointOf(draft.endpoint),
    ...endpointHostsOf(draft.endpoint),
    ...nested('network', pluginOf(draft)),
    access: { ...accessOf(draft.access, scopes.common), ...(bastion && { bastion }) },
    nodes: rows.map((row) => nodeOf(row, bastion)),
    ...timeOf(draft.time),
    ...nested('registry', registryOf(draft)),
    ...nested('certificates', parentOf(draft)),
    ...nested('backup', backupOf(draft.backup)),
    ...applicationsOf(draft),
  };
  const typed = inSchemaOrder(merge(formSettings(draft), edited));
  return {
    // `merge` is merged into documents later, where null has a meaning
    document: { ...merge(typed, rest), ...(settings === undefined ? {} : { merge: settings }) },
    merged: { all: more.value, rows: rows.map(({ more }, i) => ({ key: draft.nodes[i]?.key ?? '', more })) },
    problems: [
      ...more.problems,
      ...rows.flatMap(({ wrong, more, problems }, i) => [
        ...wrong.map(({ format, found }) => problem('spec.value', { path: `nodes[${i}].${format}`, found, format })),
        ...problems.map((p) => (more === undefined ? { ...p, params: { ...p.params, path: `nodes[${i}].more` } } : p)),
      ]),
    ],
  };
}

const specKeys = Object.keys(clusterSpec.shape);
const inSchemaOrder = (document: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(document).sort(([a], [b]) => specKeys.indexOf(a) - specKeys.indexOf(b)));

const backupOf = (backup: Draft['backup']): JsonObject =>
  backup === undefined || plain(backup.interval) === ''
    ? {}
    : { ...text('interval', backup.interval), ...number('retention', backup.retention) };

interface Row {
  readonly typed: JsonObject;
  readonly more: Json | undefined;
  readonly wrong: readonly { readonly format: 'labels' | 'taints'; readonly found: string }[];
  readonly problems: readonly Problem[];
}

/** A node's own login replaces the common one completely, except for the bastion. */
function nodeOf({ typed, more }: Row, bastion: JsonObject | undefined): JsonObject {
  const access = typed['access'];
  const whole = bastion && isObject(access) ? { ...typed, access: { bastion, ...access } } : typed;
  return isObject(more) ? merge(whole, more) : whole;
}

const known = new WeakMap<NodeDraft, Row>();

/** Cached by row: rows are replaced when they change, so a keystroke in a table of hundreds converts only one. */
function rowOf(node: NodeDraft): Row {
  const row = known.get(node) ?? readRow(node);
  known.set(node, row);
  return row;
}

function readRow(node: NodeDraft): Row {
  const labels = readLabels(node.labels);
  const taints = readTaints(node.taints);
  const more = readMore(node.more ?? '', 'more');
  const typed: JsonObject = {
    ...text('name', node.name),
    ...text('address', node.address),
    ...number('port', node.port),
    ...text('nodeAddress', node.nodeAddress),
    ...text('interface', node.interface),
    ...text('hostname', node.hostname),
    roles: node.roles === 'both' ? ['master', 'worker'] : [node.roles],
    ...nested('labels', labels.value),
    ...(taints.value.length > 0 ? { taints: taints.value } : {}),
    ...(node.access && { access: accessOf(node.access, scopes.node(node.key)) }),
    ...nested('storage', text('root', plainPath(node.storageRoot))),
  };
  return {
    typed,
    more: more.value,
    wrong: [
      ...labels.wrong.map((found) => ({ format: 'labels', found }) as const),
      ...taints.wrong.map((found) => ({ format: 'taints', found }) as const),
    ],
    problems: more.problems,
  };
}

const text = (key: string, typed: string): JsonObject => (plain(typed) === '' ? {} : { [key]: plain(typed) });
const number = (key: string, typed: string): JsonObject => (plain(typed) === '' ? {} : { [key]: wholeNumber(typed) });
const list = (key: string, typed: string): JsonObject => (entries(typed).length === 0 ? {} : { [key]: entries(typed) });
const nested = (key: string, inside: JsonObject): JsonObject => (Object.keys(inside).length === 0 ? {} : { [key]: inside });

/** A user name is used as it was typed, in any script. */
const userOf = (typed: string): JsonObject => (typed.trim() === '' ? {} : { user: typed.trim() });

function accessOf(access: AccessDraft, scope: string): JsonObject {
  const become = becomeOf(access, scope);
  return { ...userOf(access.user), auth: authOf(access, scope), ...(become && { become }) };
}

const hopOf = (hop: HopDraft, scope: string): JsonObject => ({
  ...text('address', hop.address),
  ...number('port', hop.port),
  ...userOf(hop.user),
  auth: authOf(hop, scope),
});

const bastionOf = (bastion: BastionDraft): JsonObject => ({
  ...hopOf(bastion, scopes.bastion),
  ...text('login', bastion.login ?? ''),
  ...(bastion.via && { via: hopOf(bastion.via, scopes.via) }),
});

/** The endpoint's address as it was typed, or the usual one of its kind; empty if there is neither. */
export const endpointAddress = ({ endpoint }: Pick<Draft, 'endpoint'>): string =>
  plain(endpoint.address) || usualAddress(endpoint.kind);

/** The address that an endpoint has if none is typed; empty if it has to be. */
export const usualAddress = (kind: Draft['endpoint']['kind']): string =>
  fieldsOf(choiceOf(endpointChoices, kind)).find(({ key }) => key === 'address')?.usual ?? '';

const endpointOf = (endpoint: Draft['endpoint']): JsonObject =>
  settingsTyped(choiceOf(endpointChoices, endpoint.kind), endpoint, { text, number });

/** The addresses that were typed for the endpoint's own hosts; none while an endpoint without hosts is chosen. */
export const typedEndpointHosts = (endpoint: Draft['endpoint']): string[] =>
  declaredHostsOf(endpoint.kind) ? entries(endpoint[endpointHostsKey] ?? '') : [];

function endpointHostsOf(endpoint: Draft['endpoint']): JsonObject {
  const addresses = typedEndpointHosts(endpoint);
  return addresses.length === 0 ? {} : { [endpointHostsKey]: addresses.map((address) => ({ address })) };
}

function pluginOf({ network, podNetwork }: Draft): JsonObject {
  const chosen = choiceOf(networkChoices, podNetwork);
  const plugin = settingsTyped(chosen, network, { text, number });
  const isUsual = chosen === networkChoices[0] && Object.keys(plugin).length === 1;
  return isUsual ? {} : { plugin };
}

function parentOf(draft: Draft): JsonObject {
  const [key, passphrase] = parentSecrets(draft);
  if (draft.parent === undefined || key === undefined) return {};
  const certificate = draft.parent.certificate.trim();
  const named = { secret: key.name, ...(passphrase && { passphrase: passphrase.name }) };
  return { parent: { ...(certificate === '' ? {} : { certificate: `${certificate}\n` }), ...named } };
}

function registryOf({ registry }: Draft): JsonObject {
  if (registry === undefined || registry.kind === 'none') return {};
  const { kind } = registry;
  const chosen = choiceOf(registryChoices, kind);
  if (kind !== 'external') return settingsTyped(chosen, typedApart(chosen, registry), { text, number });
  const [password] = registrySecrets({ registry });
  const ca = registry.ca.trim();
  const plainHttp = registry.trust === 'none';
  return {
    kind,
    ...text('address', registry.address),
    ...number('port', registry.port === '' && plainHttp ? String(usualRegistryPort(registry)) : registry.port),
    ...text('project', registry.project),
    ...(registry.trust === 'ca' ? { ca: ca === '' ? '' : `${ca}\n` } : {}),
    ...(plainHttp ? { plainHttp } : {}),
    ...(password ? { login: { ...userOf(registry.user), secret: password.name } } : {}),
    ...text('tokenHost', registry.tokenHost ?? ''),
  };
}

function timeOf({ source, servers }: Draft['time']): JsonObject {
  if (source === 'host') return {};
  return { time: { source, ...(source === 'servers' ? list('servers', servers) : {}) } };
}

/** The settings to merge over the fields; `undefined` if there are none or they are invalid. */
export function readMore(yaml: string, path: string): { value: Json | undefined; problems: Problem[] } {
  if (yaml.trim() === '') return { value: undefined, problems: [] };
  try {
    const read = json.safeParse(load(repairedYaml(yaml), { maxAliases: 0, maxDepth: 50 }) ?? {});
    if (read.success && isObject(read.data)) return { value: read.data, problems: [] };
    const found = JSON.stringify(read.success ? read.data : '?').slice(0, 80);
    return { value: undefined, problems: [problem('spec.value', { path, found, format: 'map' })] };
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    const { line = 0, column = 0 } = error.mark ?? {};
    return {
      value: undefined,
      problems: [problem('spec.syntax', { line: line + 1, column: column + 1, reason: error.reason.slice(0, 200) })],
    };
  }
}
