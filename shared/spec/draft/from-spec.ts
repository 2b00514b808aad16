import {
  findChoice,
  endpointChoices,
  networkChoices,
  networkIds,
  registryChoices,
  type RegistrySettings,
} from '../../components/chosen.ts';
import { prefixedKey, settingsToForm } from '../../components/fields.ts';
import { dump } from 'js-yaml';
import {
  clusterSpec,
  type Access,
  type Authentication,
  type BackupSpec,
  type Bastion,
  type ClusterSpec,
  type NodeSpec,
} from '../cluster-spec.ts';
import { json, type Json } from '../../model/scalars.ts';
import { isObject, type JsonObject } from '../../model/merge.ts';
import { applicationFields } from './applications.ts';
import { draftToDocument } from './document.ts';
import {
  emptyDraft,
  emptyNode,
  noRegistry,
  defaultRegistryPort,
  type AccessDraft,
  type BastionDraft,
  type Draft,
  type HopDraft,
  type NodeDraft,
  type RegistryDraft,
} from './draft.ts';
import { withFormValues } from './form-values.ts';
import { endpointHostsKey, listedEndpointHosts } from '../endpoint-hosts.ts';
import { toRowRoles } from './row-roles.ts';

/**
 * Converts a spec to a draft (the wizard's form values), which `draftToSpec` converts back to the same spec. Settings without a
 * form field go into the extra YAML (`more`).
 */
export function specToDraft(spec: ClusterSpec): Draft {
  const fieldsOnly = withFormValues(customEditorFields(spec), spec);
  const fromFields = clusterSpec.parse(draftToDocument(fieldsOnly).document);
  const { nodes, merge } = spec;
  const mergeSettings = withoutEmptyMaps({ ...asJson(merge), kubeadm: withoutEmptyMaps(asJson(merge.kubeadm)) });
  return {
    ...fieldsOnly,
    nodes: fieldsOnly.nodes.map((node, i) => {
      const extraSettings = mergePatch(asJson(fromFields.nodes[i]), asJson(nodes[i]));
      return extraSettings === undefined ? node : { ...node, more: formatYaml(extraSettings) };
    }),
    more: formatYaml({
      ...mergePatch(clusterSettings(fromFields), clusterSettings(spec)),
      ...withoutEmptyMaps({ merge: mergeSettings }),
    }),
  };
}

const withoutEmptyMaps = (map: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(map).filter(([, value]) => !isObject(value) || Object.keys(value).length > 0));

const formatYaml = (map: JsonObject): string => (Object.keys(map).length === 0 ? '' : dump(map, { lineWidth: -1, noRefs: true }));

/** Converts a value to JSON data, which drops undefined properties. */
export function asJson(value: object | undefined): JsonObject {
  const parsed = json.parse(JSON.parse(JSON.stringify(value ?? {})));
  return isObject(parsed) ? parsed : {};
}

/** The spec without `nodes` and `merge`, which are compared separately. */
const clusterSettings = (spec: ClusterSpec): JsonObject => asJson({ ...spec, nodes: undefined, merge: undefined });

/** Computes the merge patch that turns `from` into `to`; undefined if they are equal. */
export function mergePatch(from: JsonObject, to: JsonObject): JsonObject | undefined {
  const keys = [...new Set([...Object.keys(from), ...Object.keys(to)])];
  const patches = keys.flatMap((key): [string, Json][] => {
    const [before, after] = [from[key], to[key]];
    if (after === undefined) return [[key, null]];
    if (isObject(before) && isObject(after)) {
      const nestedPatch = mergePatch(before, after);
      return nestedPatch === undefined ? [] : [[key, nestedPatch]];
    }
    return JSON.stringify(before) === JSON.stringify(after) ? [] : [[key, after]];
  });
  return patches.length === 0 ? undefined : Object.fromEntries(patches);
}

const blankIfDefault = (defaultValue: string | number, value: string | number): string =>
  value === defaultValue ? '' : String(value);

/** The draft fields that have hand-written editors; `withFormValues` adds those that are generated from the schema. */
function customEditorFields(spec: ClusterSpec): Draft {
  const { endpoint, network, time } = spec;
  const empty = emptyDraft(spec.name);
  return {
    ...empty,
    kubernetes: spec.kubernetes.version,
    access: accessDraft(spec.access),
    ...(spec.access.bastion && { bastion: bastionDraft(spec.access.bastion) }),
    nodes: spec.nodes.map((node, i) => nodeDraft(node, `n${i + 1}`)),
    endpoint: {
      ...empty.endpoint,
      ...settingsToForm(findChoice(endpointChoices, endpoint.kind), endpoint),
      kind: endpoint.kind,
      address: endpoint.address,
      ...endpointHostsDraft(spec),
    },
    network: { ...empty.network, ...settingsToForm(findChoice(networkChoices, network.plugin.kind), network.plugin) },
    ...(network.plugin.kind === networkIds[0] ? {} : { podNetwork: network.plugin.kind }),
    // in the extra YAML, an explicit `false` would override the switch
    ...(network.dualStack === false && { networkDualStack: false }),
    time: { source: time.source, servers: time.source === 'servers' ? time.servers.join(', ') : '' },
    ...parentCaDraft(spec.certificates.parent),
    ...(spec.backup !== undefined && { backup: backupDraft(spec.backup) }),
    ...(spec.registry ? { registry: registryDraft(spec.registry) } : {}),
    ...(spec.hardening && { hardening: spec.hardening }),
    ...applicationFields(spec.applications),
  };
}

export const backupDraft = (backup: BackupSpec | false): NonNullable<Draft['backup']> =>
  backup ? { interval: backup.interval, retention: blankIfDefault(14, backup.retention) } : { interval: '', retention: '' };

function registryDraft(registry: RegistrySettings): RegistryDraft {
  if (registry.kind !== 'external') {
    const chosen = findChoice(registryChoices, registry.kind);
    const formValues = Object.entries(settingsToForm(chosen, registry)).map(
      ([key, text]) => [prefixedKey(chosen, key), text] as const,
    );
    return { ...noRegistry, ...Object.fromEntries(formValues), kind: registry.kind };
  }
  const { kind, address, port, project, ca, plainHttp, login, tokenHost } = registry;
  const tlsVerification = plainHttp ? 'none' : ca === undefined ? 'hosts' : 'ca';
  return {
    ...noRegistry,
    kind,
    address,
    port: blankIfDefault(defaultRegistryPort({ trust: tlsVerification }), port),
    project,
    trust: tlsVerification,
    ca: ca ?? '',
    ...(login && { user: login.user, secret: login.secret }),
    ...(tokenHost !== undefined && { tokenHost }),
  };
}

function parentCaDraft(parent: ClusterSpec['certificates']['parent']): Pick<Draft, 'parent'> {
  if (parent === undefined) return {};
  const { certificate, secret: key, passphrase } = parent;
  const secrets = { key, ...(passphrase === undefined ? {} : { passphrase }) };
  return { parent: { certificate, passphrase: passphrase !== undefined, secrets } };
}

function nodeDraft(node: NodeSpec, key: string): NodeDraft {
  return {
    ...emptyNode(key),
    name: node.name,
    address: node.address,
    port: blankIfDefault(22, node.port),
    roles: toRowRoles(node.roles) ?? 'worker',
    nodeAddress: node.nodeAddress ?? '',
    ...(node.nodeAddressV6 !== undefined && { nodeAddressV6: node.nodeAddressV6 }),
    interface: node.interface ?? '',
    hostname: node.hostname ?? '',
    labels: Object.entries(node.labels)
      .map(([label, value]) => `${label}=${value}`)
      .join(', '),
    taints: node.taints.map(({ key, value, effect }) => `${key}${value === '' ? '' : `=${value}`}:${effect}`).join(', '),
    ...(node.access && { access: accessDraft(node.access) }),
    storageRoot: node.storage?.root ?? '',
  };
}

const loginSecret = (auth: Authentication): string | undefined => ('secret' in auth ? auth.secret : undefined);

function accessDraft({ user, auth, become }: Access): AccessDraft {
  const secret = become.kind === 'none' ? undefined : become.secret;
  const login = loginSecret(auth);
  const passphrase = auth.kind === 'key' ? auth.passphrase : undefined;
  const usesLoginPassword =
    become.kind === 'none' || (secret === login && auth.kind !== 'key') || (secret === undefined && become.kind === 'sudo');
  return {
    user,
    ...loginDraft(auth),
    become: become.kind,
    becomeSamePassword: usesLoginPassword,
    secrets: {
      ...(login && { login }),
      ...(passphrase && { passphrase }),
      ...(usesLoginPassword || !secret ? {} : { become: secret }),
    },
  };
}

const bastionDraft = (bastion: Bastion): BastionDraft => ({
  ...hopDraft(bastion),
  ...(bastion.login !== undefined && { login: bastion.login }),
  ...(bastion.via && { via: hopDraft(bastion.via) }),
});

const hopDraft = ({ address, port, user, auth }: Bastion): HopDraft => {
  const login = loginSecret(auth);
  const passphrase = auth.kind === 'key' ? auth.passphrase : undefined;
  return {
    address,
    port: blankIfDefault(22, port),
    user,
    ...loginDraft(auth),
    secrets: { ...(login && { login }), ...(passphrase && { passphrase }) },
  };
};

const loginDraft = (auth: Authentication): Pick<AccessDraft, 'auth' | 'passphrase'> => ({
  auth: auth.kind,
  ...(auth.kind === 'key' && auth.passphrase !== undefined ? { passphrase: true } : {}),
});

function endpointHostsDraft(spec: ClusterSpec): Record<string, string> {
  const addresses = listedEndpointHosts(spec).map(({ address }) => address);
  return addresses.length === 0 ? {} : { [endpointHostsKey]: addresses.join(', ') };
}
