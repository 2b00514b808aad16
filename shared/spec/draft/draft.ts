import {
  endpointChoices,
  endpointIds,
  hardeningSchema,
  networkChoices,
  networkIds,
  registryIds,
} from '../../components/chosen.ts';
import { emptyFormValues } from '../../components/fields.ts';
import { z } from 'zod';
import { limits } from '../../model/limits.ts';
import { digest, secretName } from '../../model/scalars.ts';
import { formFields } from '../form-fields.ts';
import { allRowRoles } from './row-roles.ts';

// The schema of a draft: the wizard's unvalidated input. Drafts are stored, so the field names cannot change.

/** A form field's text, not validated yet. Empty if the field was not used. */
const rawText = z.string().max(4096);
/** The same, for a field that may hold certificates. */
const pemText = z.string().max(65_536);

const authentication = z.enum(['password', 'key', 'agent', 'keyboard-interactive']);

/** Custom vault names of secrets, kept from a hand-written spec. */
const customSecretNames = z.strictObject({
  login: secretName.optional(),
  passphrase: secretName.optional(),
  become: secretName.optional(),
});

/** How to log in to hosts. Passwords and keys are in the vault, under the names that `secretNames` gives them. */
export const accessDraft = z.strictObject({
  user: rawText,
  auth: authentication,
  /** Whether the key has a passphrase. */
  passphrase: z.boolean().optional(),
  become: z.enum(['none', 'sudo', 'su']),
  /** Whether sudo or su uses the login password. If the login has no password, sudo is assumed to be passwordless. */
  becomeSamePassword: z.boolean(),
  secrets: customSecretNames.optional(),
});
export type AccessDraft = z.infer<typeof accessDraft>;

const hopDraft = z.strictObject({
  address: rawText,
  port: rawText,
  user: rawText,
  auth: authentication,
  passphrase: z.boolean().optional(),
  secrets: customSecretNames.optional(),
});
export type HopDraft = z.infer<typeof hopDraft>;

export const bastionDraft = hopDraft.extend({
  /** For a bastion that logs in to the hosts itself: the login name's template, with `{host}`, `{user}` and `{bastion}`. */
  login: rawText.optional(),
  /** A jump host before the bastion. */
  via: hopDraft.optional(),
});
export type BastionDraft = z.infer<typeof bastionDraft>;

/** A row of the node table. */
export const nodeDraft = z.strictObject({
  /** Identifies the row while its content is edited; names of its secrets are derived from it. */
  key: z.string().regex(/^[a-z0-9][a-z0-9-]{0,39}$/),
  name: rawText,
  address: rawText,
  port: rawText,
  roles: z.enum(allRowRoles),
  nodeAddress: rawText,
  /** Overrides the detected address. It is ignored without dual stack. */
  nodeAddressV6: rawText.optional(),
  interface: rawText,
  /** A host name to set; if empty, the host keeps its own. */
  hostname: rawText,
  /** `key=value` entries, separated by commas or lines. */
  labels: rawText,
  /** `key=value:effect` entries, separated by commas or lines. */
  taints: rawText,
  /** Replaces the common login for this node. */
  access: accessDraft.optional(),
  storageRoot: rawText,
  /** YAML that is merged over the node last, for settings without a column. */
  more: rawText.optional(),
});
export type NodeDraft = z.infer<typeof nodeDraft>;

/** Where the nodes pull images that are not in the bundle. Input for one kind is kept while another is selected. */
export const registryDraft = z
  .strictObject({
    kind: z.enum(['none', ...registryIds]),
    /** The port of the registry on the masters. Settings of other registry kinds are prefixed in the same way (`prefixedKey`). */
    clusterPort: rawText,
    /** This field and the following ones are for an external registry. */
    address: rawText,
    port: rawText,
    project: rawText,
    /** How its TLS certificate is verified: with the hosts' system CAs (`hosts`), or the CA in `ca`; `none` for plain HTTP. */
    trust: z.enum(['hosts', 'ca', 'none']),
    /** PEM. */
    ca: z.string().max(65_536),
    /** The host of its token service, if that is a separate host. */
    tokenHost: rawText.optional(),
    /** The robot account; empty if the registry needs no login. Its password is in the vault. */
    user: rawText,
    /** The name of the password in the vault, if it is not the default. */
    secret: secretName.optional(),
  })
  .catchall(rawText.optional());
export type RegistryDraft = z.infer<typeof registryDraft>;

/** A finding that the operator accepted: who, why, and for which bundle. The report lists it. */
export const acceptance = z.strictObject({
  check: z.string().max(64),
  code: z.string().max(128),
  host: z.string().max(253).optional(),
  by: z.string().min(1).max(200),
  reason: z.string().min(1).max(2000),
  /** The customer's approver, the follow-up ticket, and the date by which the finding is to be resolved. */
  customer: z.string().max(200).optional(),
  ticket: z.string().max(200).optional(),
  deadline: z.iso.date().optional(),
  /**
   * The manifest digest of the bundle that the acceptance applies to. Earlier releases wrote no digest; such an acceptance
   * applies to no bundle.
   */
  manifest: digest.optional(),
});
export type Acceptance = z.infer<typeof acceptance>;

/** The other draft fields are generated from the spec's schema. */
const explicitFields = {
  schema: z.literal('barque-draft/v1'),
  name: rawText,
  /** Set if the nodes are only to be probed, without a cluster. */
  purpose: z.literal('survey').optional(),
  /** The bundle's path on the local machine. */
  bundle: rawText,
  kubernetes: rawText,
  etcd: z.enum(['external', 'stacked']),
  access: accessDraft,
  bastion: bastionDraft.optional(),
  nodes: z.array(nodeDraft).max(limits.nodes),
  /** Includes the settings of every kind of endpoint (shared/components). */
  endpoint: z.object({ kind: z.enum(endpointIds), address: rawText, port: rawText }).catchall(rawText),
  network: z
    .strictObject({ podSubnet: rawText, serviceSubnet: rawText, nodePorts: rawText, dnsDomain: rawText })
    .catchall(rawText),
  /** The dual-stack switch. It is false only if a spec says so explicitly. */
  networkDualStack: z.boolean().optional(),
  /** The IPv6 CIDRs are kept, but ignored, while the switch is off. */
  networkPodSubnetV6: rawText.optional(),
  networkServiceSubnetV6: rawText.optional(),
  /** The CNI, if it is not the default; its settings are in `network`. */
  podNetwork: z.enum(networkIds).optional(),
  storage: z.strictObject({ root: rawText, etcd: rawText, containerd: rawText, kubelet: rawText, logs: rawText }),
  time: z.strictObject({ source: z.enum(['host', 'servers', 'masters', 'first-master']), servers: rawText }),
  /** Names and addresses, separated by commas or lines. */
  extraSans: rawText,
  /** The key algorithm of all generated certificates, and the validity in days of CAs (`authorities`) and leaf certificates. */
  certificates: z.strictObject({ algorithm: rawText, authorities: rawText, leaves: rawText }).optional(),
  /** The company's CA that signs the cluster's CAs: its certificate, PEM. Its key is in the vault. */
  parent: z
    .strictObject({
      certificate: z.string().max(65_536),
      /** Whether the key has a passphrase. */
      passphrase: z.boolean(),
      /** Names of secrets that differ from the default ones. */
      secrets: z.strictObject({ key: secretName.optional(), passphrase: secretName.optional() }).optional(),
    })
    .optional(),
  /** Scheduled backups on the masters; disabled if the interval is empty, and absent if the spec omits them. */
  backup: z.strictObject({ interval: rawText, retention: rawText }).optional(),
  registry: registryDraft.optional(),
  /** The bundle's manifests and charts to install, by name. One that is installed again is `name#2`. */
  applications: z.array(rawText).max(200).optional(),
  /**
   * `volumes`, `nfsExport` and `addressPool` are the only settings of local-path, NFS and MetalLB; absent if that add-on is
   * disabled.
   */
  volumes: rawText.optional(),
  nfsExport: rawText.optional(),
  addressPool: rawText.optional(),
  /** The other enabled add-ons. */
  addOns: z.array(rawText).max(20).optional(),
  /** Their settings, by `prefixedKey`. */
  addOnSettings: z.record(z.string().max(100), pemText).optional(),
  /** The settings of an application that have no field, such as a chart's values, as YAML by its key (applications.ts). */
  applicationYaml: z.record(rawText, z.string().max(limits.specCharacters)).optional(),
  /** The keys of the applications, if a spec lists them in another order than the form does. */
  applicationOrder: z.array(rawText).max(220).optional(),
  /** Absent for the default of a new cluster, or the recorded level of an existing one. */
  hardening: hardeningSchema.optional(),
  /**
   * YAML that is merged over the spec last, for settings without a field: maps are merged, lists and values replaced, null
   * deletes.
   */
  more: z.string().max(limits.specCharacters),
  accepted: z.array(acceptance),
};

/** An optional draft field for each remaining spec setting that has a form field; form-values.ts reads and writes them. */
const generatedFields = Object.fromEntries(
  formFields
    .filter(({ draftField }) => !Object.hasOwn(explicitFields, draftField.replace(/\..*/, '')))
    .map(({ draftField, type, choices }) => {
      const value =
        type === 'boolean' ? z.boolean() : type === 'choice' ? z.enum(choices) : type === 'certificate' ? pemText : rawText;
      return [draftField, value.optional()];
    }),
);

/**
 * Everything that was entered in the wizard, valid or not. It is saved as it is, so that no input is lost. `draftToSpec`
 * turns it into a spec or reports errors by field. It never contains secrets.
 */
export const draft = z.strictObject({ ...explicitFields, ...generatedFields });
export type Draft = z.infer<typeof draft>;

/** `draft.json`. v2 adds hooks, Cilium and the add-ons' settings; v3 the settings with a safe default, the applications' YAML, and the role `etcd`. */
export const draftFile = draft.extend({ schema: z.enum(['barque-draft/v1', 'barque-draft/v2', 'barque-draft/v3']) });

/** No registry, with all fields empty. */
export const noRegistry: RegistryDraft = {
  kind: 'none',
  clusterPort: '',
  address: '',
  port: '',
  project: '',
  trust: 'hosts',
  ca: '',
  user: '',
};

/** The default port of an external registry. */
export const defaultRegistryPort = ({ trust }: Pick<RegistryDraft, 'trust'>): number => (trust === 'none' ? 80 : 443);

/** An empty row. */
export const emptyNode = (key: string): NodeDraft => ({
  key,
  name: '',
  address: '',
  port: '',
  roles: 'worker',
  nodeAddress: '',
  interface: '',
  hostname: '',
  labels: '',
  taints: '',
  storageRoot: '',
});

/** An empty draft with the defaults that suit most clusters. */
export const emptyDraft = (name: string, purpose?: Draft['purpose']): Draft => ({
  schema: 'barque-draft/v1',
  name,
  ...(purpose && { purpose }),
  bundle: '',
  kubernetes: '',
  etcd: 'external',
  access: { user: 'root', auth: 'password', become: 'none', becomeSamePassword: true },
  nodes: [],
  endpoint: { address: '', port: '', ...emptyFormValues(endpointChoices), kind: endpointChoices[0].id },
  network: { podSubnet: '', serviceSubnet: '', nodePorts: '', dnsDomain: '', ...emptyFormValues(networkChoices) },
  storage: { root: '', etcd: '', containerd: '', kubelet: '', logs: '' },
  time: { source: 'host', servers: '' },
  extraSans: '',
  more: '',
  accepted: [],
});
