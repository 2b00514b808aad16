import { declaredHosts, endpointChoices, networkChoices, registryChoices } from '../../shared/components/chosen.ts';
import { fieldsOf } from '../../shared/components/fields.ts';
import { placeOf } from '../../shared/spec/draft/place.ts';
import type { Language } from '../../shared/model/language.ts';
import { clusterSpec, nodeSpec } from '../../shared/spec/cluster-spec.ts';
import { formFields } from '../../shared/spec/form-fields.ts';
import { after } from '../locales/after.ts';
import { networkWords } from '../locales/network.ts';
import { nodesWords } from '../locales/nodes.ts';
import { registryWords } from '../locales/registry.ts';
import { shell } from '../locales/shell.ts';
import type { StepName } from '../router/route.ts';
import { endpointHostsKey } from '../../shared/spec/endpoint-hosts.ts';

/** Where a setting is entered: the wizard's step, the labels that lead to its field, and the field, if it has one. */
export interface Setting {
  readonly step: StepName;
  readonly label: readonly string[];
  readonly field?: string;
}

/** The settings of the wizard, by their path in the draft. */
export function settingsIn(language: Language): Readonly<Record<string, Setting>> {
  const { endpoint } = after[language];
  const { steps } = shell[language];
  const [network, nodes, registry] = [networkWords[language], nodesWords[language], registryWords[language]];
  const at = (field: string, ...label: readonly string[]): [string, Setting] => [field, { step: 'network', label, field }];
  const onNodes = (field: string, label: string): [string, Setting] => [
    field,
    { step: 'nodes', label: [steps.nodes, label], field },
  ];
  const ofComponents = [
    ...endpointChoices.map((choice) => ({ choice, part: 'endpoint', title: endpoint })),
    ...networkChoices.map((choice) => ({ choice, part: 'network', title: network.networks })),
    ...registryChoices.map((choice) => ({ choice, part: 'registry', title: registry.registry })),
  ].flatMap(({ choice, part, title }) =>
    fieldsOf(choice).flatMap(({ key, words }) =>
      words === undefined ? [] : [at(`${part}.${key}`, title, words.label[language])],
    ),
  );
  const all: readonly (readonly [string, Setting])[] = [
    ...ofComponents,
    ...formFields.map(({ draftField, panel, label }) => at(draftField, ...(panel ? [network[panel]] : []), label[language])),
    ['kubernetes', { step: 'package', label: [steps.package] }],
    ['nodes', { step: 'nodes', label: [steps.nodes], field: 'nodes' }],
    onNodes('access.user', nodes.user),
    onNodes('access.auth', nodes.auth),
    onNodes('access.become', nodes.become),
    onNodes('bastion.address', nodes.bastion),
    onNodes('bastion.port', nodes.bastion),
    onNodes('bastion.user', nodes.bastion),
    onNodes('bastion.login', nodes.bastion),
    onNodes('bastion.auth', nodes.bastion),
    ...['address', 'port', 'user', 'auth'].map((key) => onNodes(`bastion.via.${key}`, nodes.viaAddress)),
    ...Object.entries(nodes.columns).map(([column, label]) => onNodes(column, label)),
    at('endpoint.kind', endpoint),
    at('endpoint.address', endpoint, network.address),
    at('endpoint.name', endpoint, network.name),
    ...declaredHosts.map(({ words }) => at(`endpoint.${endpointHostsKey}`, endpoint, words.field.label[language])),
    at('endpoint.port', endpoint, network.port),
    // the field is shown if there is a choice
    ...(networkChoices.length > 1 ? [at('podNetwork', network.podNetwork)] : []),
    at('parent', network.parent),
    at('volumes', network.applications),
    at('nfsExport', network.applications),
    at('addressPool', network.applications),
    at('more', network.more),
    at('backup.interval', network.backup, network.interval),
    at('backup.retention', network.backup, network.retention),
    at('time.source', network.time, network.source),
    at('time.servers', network.time, network.servers),
    at('registry.kind', registry.registry),
    at('registry.address', registry.registry, registry.address),
    at('registry.port', registry.registry, registry.port),
    at('registry.project', registry.registry, registry.project),
    ['registry.ca', { step: 'network', label: [registry.registry, registry.trust], field: 'registry.trust' }],
    ['registry.plainHttp', { step: 'network', label: [registry.registry, registry.trust], field: 'registry.trust' }],
    at('registry.tokenHost', registry.registry, registry.tokenHost),
    at('registry.user', registry.registry, registry.user),
    ['registry.login.secret', { step: 'network', label: [registry.registry, nodes.password], field: 'registry.secret' }],
  ];
  return Object.fromEntries(all);
}

/** Whether a name in a text is a path in the spec, or in a row of its nodes. */
export const isSetting = (name: string): boolean => {
  const [first = ''] = name.split('.');
  return /^[A-Za-z.]+$/.test(name) && (Object.hasOwn(clusterSpec.shape, first) || Object.hasOwn(nodeSpec.shape, first));
};

const nothingMerged = { all: undefined, rows: [{ key: '', more: undefined }] };

/** The setting that a problem names, by its path in the draft or in the spec; undefined for any other name. */
export function settingNamed(name: string, language: Language): Setting | undefined {
  const settings = settingsIn(language);
  if (Object.hasOwn(settings, name)) return settings[name];
  if (!isSetting(name)) return undefined;
  const [first = ''] = name.split('.');
  const path = Object.hasOwn(clusterSpec.shape, first) ? name : `nodes[0].${name}`;
  return settings[placeOf(path, nothingMerged).field];
}
