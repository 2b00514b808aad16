import { findChoice, findEndpointHostType, endpointChoices, networkChoices, registryChoices } from '../../components/chosen.ts';
import { fieldsOf, formToSettings, readPrefixedValues } from '../../components/fields.ts';
import type { Json } from '../../model/scalars.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import { isObject, merge, type JsonObject } from '../../model/merge.ts';
import { clusterSpec } from '../cluster-spec.ts';
import { parseExtraYaml } from './extra-yaml.ts';
import { listApplications, withTypedApplications } from './applications.ts';
import { defaultRegistryPort, type AccessDraft, type BastionDraft, type Draft, type HopDraft, type NodeDraft } from './draft.ts';
import { formSettings } from './form-values.ts';
import {
  splitEntries,
  normalizeInput,
  normalizePathInput,
  parseLabelList,
  parseTaintList,
  numberSetting as number,
  textSetting as text,
} from './normalize.ts';
import { applicationYamlField, type ExtraDocuments, type FieldLocation, type FieldProblem } from './field-location.ts';
import { buildAuthSpec, buildBecomeSpec, parentCaSecrets, registrySecrets, secretScopes } from './secret-names.ts';
import { endpointHostsKey } from '../endpoint-hosts.ts';
import { toSpecRoles } from './row-roles.ts';

/** A draft (the wizard's form state) converted to a spec document, valid or not. */
export interface DraftDocument {
  readonly document: JsonObject;
  readonly extraYaml: ExtraDocuments;
  /** Input that could not be converted. */
  readonly problems: readonly FieldProblem[];
}

/** Converts a draft into a document with only the settings that differ from the spec's defaults. */
export function draftToDocument(entered: Draft): DraftDocument {
  const draft = withoutHiddenIpv6(entered);
  const bastion = draft.bastion && buildBastion(draft.bastion);
  const rows = draft.nodes.map(convertRowCached);
  const extraYaml = parseExtraYaml(draft.more, '');
  const { merge: mergePatches, applications: typed = [], ...rest } = isObject(extraYaml.value) ? extraYaml.value : {};
  const ticked = listApplications(draft);
  const applications = withTypedApplications(ticked, [typed ?? []].flat());
  const fromEditors: JsonObject = {
    apiVersion: 'barque/v1',
    kind: 'Cluster',
    ...text('name', draft.name),
    ...nested('kubernetes', text('version', draft.kubernetes)),
    endpoint: buildEndpoint(draft.endpoint),
    ...buildEndpointHosts(draft.endpoint),
    ...nested('network', { ...(draft.networkDualStack === false && { dualStack: false }), ...buildCni(draft) }),
    access: { ...buildAccess(draft.access, secretScopes.common), ...(bastion && { bastion }) },
    nodes: rows.map((row) => buildNode(row, bastion)),
    ...buildTime(draft.time),
    ...nested('registry', buildRegistry(draft)),
    ...nested('certificates', buildParentCa(draft)),
    ...buildBackup(draft.backup),
    ...(draft.hardening && { hardening: draft.hardening }),
  };
  const fromForm = inSchemaOrder(merge(formSettings(draft), fromEditors));
  return {
    // `merge` and a chart's values patch other documents later, so their nulls must survive
    document: {
      ...merge(fromForm, rest),
      ...(applications.length > 0 && { applications: applications.map(({ settings }) => settings) }),
      ...(mergePatches === undefined ? {} : { merge: mergePatches }),
    },
    extraYaml: {
      all: extraYaml.value,
      rows: rows.map(({ overrides }, i) => ({ key: draft.nodes[i]?.key ?? '', more: overrides })),
      applications: applications.map(({ key }) => ticked.find((one) => one.key === key)),
    },
    problems: [
      ...at({ field: 'more' }, extraYaml.problems),
      ...ticked.flatMap(({ key, problems }) => at({ field: applicationYamlField(key) }, problems)),
      ...rows.flatMap(({ invalid, problems }, i) => {
        const node = draft.nodes[i]?.key ?? '';
        return [
          ...invalid.flatMap(({ format, found }) =>
            at({ field: format, node }, [problem('spec.value', { path: `nodes[${i}].${format}`, found, format })]),
          ),
          ...at({ field: 'more', node }, problems),
        ];
      }),
    ],
  };
}

const at = (location: FieldLocation, problems: readonly Problem[]): FieldProblem[] =>
  problems.map((one) => ({ problem: one, locations: [location] }));

/** The IPv6 fields are hidden while dual stack is off, so their input must not cause errors. */
const withoutHiddenIpv6 = (draft: Draft): Draft =>
  draft.networkDualStack === true
    ? draft
    : {
        ...draft,
        networkPodSubnetV6: '',
        networkServiceSubnetV6: '',
        // other rows keep their identity, by which they are cached
        nodes: draft.nodes.map((node) => (node.nodeAddressV6 === undefined ? node : { ...node, nodeAddressV6: '' })),
      };

const specKeys = Object.keys(clusterSpec.shape);
const inSchemaOrder = (document: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(document).sort(([a], [b]) => specKeys.indexOf(a) - specKeys.indexOf(b)));

function buildBackup(backup: Draft['backup']): JsonObject {
  if (backup === undefined) return {};
  const isOff = normalizeInput(backup.interval) === '';
  return { backup: isOff ? false : { ...text('interval', backup.interval), ...number('retention', backup.retention) } };
}

/** A row of the node table, converted to spec settings. */
interface Row {
  readonly columnSettings: JsonObject;
  /** From the row's extra YAML. */
  readonly overrides: Json | undefined;
  readonly invalid: readonly { readonly format: 'labels' | 'taints'; readonly found: string }[];
  readonly problems: readonly Problem[];
}

/** A node's own login replaces the common one completely, except for the bastion. */
function buildNode({ columnSettings, overrides }: Row, bastion: JsonObject | undefined): JsonObject {
  const access = columnSettings['access'];
  const withBastion = bastion && isObject(access) ? { ...columnSettings, access: { bastion, ...access } } : columnSettings;
  return isObject(overrides) ? merge(withBastion, overrides) : withBastion;
}

const rowCache = new WeakMap<NodeDraft, Row>();

/** Cached by row: rows are replaced when they change, so a keystroke in a table of hundreds converts only one. */
function convertRowCached(node: NodeDraft): Row {
  const row = rowCache.get(node) ?? convertRow(node);
  rowCache.set(node, row);
  return row;
}

function convertRow(node: NodeDraft): Row {
  const labels = parseLabelList(node.labels);
  const taints = parseTaintList(node.taints);
  const extraYaml = parseExtraYaml(node.more ?? '', 'more');
  const columnSettings: JsonObject = {
    ...text('name', node.name),
    ...text('address', node.address),
    ...number('port', node.port),
    ...text('nodeAddress', node.nodeAddress),
    ...text('nodeAddressV6', node.nodeAddressV6 ?? ''),
    ...text('interface', node.interface),
    ...text('hostname', node.hostname),
    roles: toSpecRoles(node.roles),
    ...nested('labels', labels.value),
    ...(taints.value.length > 0 ? { taints: taints.value } : {}),
    ...(node.access && { access: buildAccess(node.access, secretScopes.node(node.key)) }),
    ...nested('storage', text('root', normalizePathInput(node.storageRoot))),
  };
  return {
    columnSettings,
    overrides: extraYaml.value,
    invalid: [
      ...labels.invalid.map((found) => ({ format: 'labels', found }) as const),
      ...taints.invalid.map((found) => ({ format: 'taints', found }) as const),
    ],
    problems: extraYaml.problems,
  };
}

const list = (key: string, input: string): JsonObject => (splitEntries(input).length === 0 ? {} : { [key]: splitEntries(input) });
const nested = (key: string, inside: JsonObject): JsonObject => (Object.keys(inside).length === 0 ? {} : { [key]: inside });

/** A user name is not normalised, because it may be in any script. */
const userField = (input: string): JsonObject => (input.trim() === '' ? {} : { user: input.trim() });

function buildAccess(access: AccessDraft, scope: string): JsonObject {
  const become = buildBecomeSpec(access, scope);
  return { ...userField(access.user), auth: buildAuthSpec(access, scope), ...(become && { become }) };
}

const buildHop = (hop: HopDraft, scope: string): JsonObject => ({
  ...text('address', hop.address),
  ...number('port', hop.port),
  ...userField(hop.user),
  auth: buildAuthSpec(hop, scope),
});

const buildBastion = (bastion: BastionDraft): JsonObject => ({
  ...buildHop(bastion, secretScopes.bastion),
  ...text('login', bastion.login ?? ''),
  ...(bastion.via && { via: buildHop(bastion.via, secretScopes.via) }),
});

/** The endpoint's address as entered, or the default of its kind; empty if there is neither. */
export const endpointAddress = ({ endpoint }: Pick<Draft, 'endpoint'>): string =>
  normalizeInput(endpoint.address) || defaultEndpointAddress(endpoint.kind);

/** The default address of a kind of endpoint; empty if an address is required. */
export const defaultEndpointAddress = (kind: Draft['endpoint']['kind']): string =>
  fieldsOf(findChoice(endpointChoices, kind)).find(({ key }) => key === 'address')?.defaultValue ?? '';

const buildEndpoint = (endpoint: Draft['endpoint']): JsonObject =>
  formToSettings(findChoice(endpointChoices, endpoint.kind), endpoint, { text, number });

/** The addresses entered for endpoint hosts (dedicated load balancers); empty if the chosen kind of endpoint has none. */
export const enteredEndpointHosts = (endpoint: Draft['endpoint']): string[] =>
  findEndpointHostType(endpoint.kind) ? splitEntries(endpoint[endpointHostsKey] ?? '') : [];

function buildEndpointHosts(endpoint: Draft['endpoint']): JsonObject {
  const addresses = enteredEndpointHosts(endpoint);
  return addresses.length === 0 ? {} : { [endpointHostsKey]: addresses.map((address) => ({ address })) };
}

function buildCni({ network, podNetwork }: Draft): JsonObject {
  const chosen = findChoice(networkChoices, podNetwork);
  const plugin = formToSettings(chosen, network, { text, number });
  const isDefault = chosen === networkChoices[0] && Object.keys(plugin).length === 1;
  return isDefault ? {} : { plugin };
}

function buildParentCa(draft: Draft): JsonObject {
  const [key, passphrase] = parentCaSecrets(draft);
  if (draft.parent === undefined || key === undefined) return {};
  const certificate = draft.parent.certificate.trim();
  const secretRefs = { secret: key.name, ...(passphrase && { passphrase: passphrase.name }) };
  return { parent: { ...(certificate === '' ? {} : { certificate: `${certificate}\n` }), ...secretRefs } };
}

function buildRegistry({ registry }: Draft): JsonObject {
  if (registry === undefined || registry.kind === 'none') return {};
  const { kind } = registry;
  const chosen = findChoice(registryChoices, kind);
  if (kind !== 'external') return formToSettings(chosen, readPrefixedValues(chosen, registry), { text, number });
  const [password] = registrySecrets({ registry });
  const ca = registry.ca.trim();
  const { trust: tlsVerification } = registry;
  const plainHttp = tlsVerification === 'none';
  return {
    kind,
    ...text('address', registry.address),
    ...number('port', registry.port === '' && plainHttp ? String(defaultRegistryPort(registry)) : registry.port),
    ...text('project', registry.project),
    ...(tlsVerification === 'ca' ? { ca: ca === '' ? '' : `${ca}\n` } : {}),
    ...(plainHttp ? { plainHttp } : {}),
    ...(password ? { login: { ...userField(registry.user), secret: password.name } } : {}),
    ...text('tokenHost', registry.tokenHost ?? ''),
  };
}

function buildTime({ source, servers }: Draft['time']): JsonObject {
  if (source === 'host') return {};
  return { time: { source, ...(source === 'servers' ? list('servers', servers) : {}) } };
}
