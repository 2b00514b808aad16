import type { JsonObject } from '../../model/merge.ts';
import { type HostLayout, manifestPath } from '../../model/host-layout.ts';
import type { ControlPlaneRoles } from '../../spec/roles.ts';
import type { ScannedItem } from './scan.ts';

/** The files and settings that were read on a node. */
export interface NodeScanData extends ControlPlaneRoles {
  readonly host: string;
  /** Files and directories by their paths; undefined where there is none. */
  readonly files: ReadonlyMap<string, { readonly mode: number; readonly uid: number; readonly gid: number } | undefined>;
  /** The flags of each component, by its name; absent for a component that does not run here. */
  readonly flags: ReadonlyMap<string, ReadonlyMap<string, string>>;
  readonly kubelet: JsonObject | undefined;
}

type Result = Pick<ScannedItem, 'subject' | 'state' | 'found' | 'wanted'>;
/** A check of the CIS Kubernetes Benchmark; `id` is its number there. */
interface Item {
  readonly id: string;
  readonly on: 'masters' | 'members' | 'nodes';
  readonly check: (data: NodeScanData) => Result | undefined;
}

const result = (subject: string, found: string | undefined, wanted: string, passes: boolean): Result => ({
  subject,
  state: passes ? 'recommended' : 'differs',
  found: (found ?? '-').replace(/[^\x20-\x7e]/g, '').slice(0, 300),
  wanted,
});

/** The two benchmark items for a file: its maximum permissions, and its owner. */
const file = (on: Item['on'], modeId: string, ownerId: string, path: string, maxMode = 0o600): Item[] => [
  {
    id: modeId,
    on,
    check: ({ files }) => {
      const found = files.get(path);
      if (found === undefined) return undefined;
      return result(`${path}: mode`, found.mode.toString(8), maxMode.toString(8), (found.mode & ~maxMode) === 0);
    },
  },
  {
    id: ownerId,
    on,
    check: ({ files }) => {
      const found = files.get(path);
      return found && result(`${path}: owner`, `${found.uid}:${found.gid}`, '0:0', found.uid === 0 && found.gid === 0);
    },
  },
];

type Predicate = (value: string | undefined) => boolean;
const isSet: Predicate = (value) => value !== undefined && value !== '';
const isUnset: Predicate = (value) => value === undefined;
const is =
  (wanted: string): Predicate =>
  (value) =>
    value === wanted;
const isNot =
  (wanted: string): Predicate =>
  (value) =>
    value !== wanted;
const atLeast =
  (minimum: number): Predicate =>
  (value) =>
    Number(value) >= minimum;
const has =
  (word: string): Predicate =>
  (value) =>
    value?.split(',').includes(word) === true;
const hasNot =
  (word: string): Predicate =>
  (value) =>
    !has(word)(value);
/** Go's names of ciphers without forward secrecy, or without authenticated encryption. */
const weakCipher = /^TLS_RSA_|_CBC_|_RC4_|3DES/;
const hasOnlyStrongCiphers: Predicate = (value) =>
  isSet(value) && value?.split(',').some((cipher) => weakCipher.test(cipher)) === false;

const flag = (id: string, component: string, name: string, wanted: string, passes: Predicate): Item => ({
  id,
  on: component === 'etcd' ? 'members' : 'masters',
  check: ({ flags }) => {
    const settings = flags.get(component);
    return settings && result(`${component} --${name}`, settings.get(name), wanted, passes(settings.get(name)));
  },
});

const kubelet = (id: string, setting: string, wanted: string, passes: Predicate): Item => ({
  id,
  on: 'nodes',
  check: ({ kubelet: settings }) => {
    if (settings === undefined) return undefined;
    const value = setting.split('.').reduce<unknown>((inside, key) => (isRecord(inside) ? inside[key] : undefined), settings);
    const found =
      value === undefined
        ? undefined
        : Array.isArray(value)
          ? value.join(',')
          : typeof value === 'string'
            ? value
            : JSON.stringify(value);
    return result(`kubelet ${setting}`, found, wanted, passes(found));
  },
});
const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> => typeof value === 'object' && value !== null;

const [api, controllerManager, scheduler] = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;

/** The files to scan, besides those whose paths depend on the spec. */
export const scannedFiles = (layout: HostLayout): string[] => [
  ...[api, controllerManager, scheduler, 'etcd'].map((pod) => manifestPath(layout, pod)),
  ...[layout.adminConf, layout.schedulerConf, layout.controllerManagerConf, layout.kubeletConf],
  ...[layout.kubernetesPki, `${layout.kubernetesPki}/ca.crt`, `${layout.kubernetesPki}/ca.key`],
  ...[layout.kubeletDropIn, layout.kubeletConfig],
];

/** The paths to scan on a node: its layout, etcd's data directory, and the CNI configuration. */
export interface ScanPaths {
  readonly layout: HostLayout;
  readonly etcdData: string;
  readonly cni: string;
}

/** The CIS benchmark items that can be checked from files and settings. */
export const buildBenchmarkItems = ({ layout, etcdData, cni }: ScanPaths): readonly Item[] => [
  ...file('masters', '1.1.1', '1.1.2', manifestPath(layout, api)),
  ...file('masters', '1.1.3', '1.1.4', manifestPath(layout, controllerManager)),
  ...file('masters', '1.1.5', '1.1.6', manifestPath(layout, scheduler)),
  ...file('members', '1.1.7', '1.1.8', manifestPath(layout, 'etcd')),
  ...file('nodes', '1.1.9', '1.1.10', cni),
  ...file('members', '1.1.11', '1.1.12', etcdData, 0o700),
  ...file('masters', '1.1.13', '1.1.14', layout.adminConf),
  ...file('masters', '1.1.15', '1.1.16', layout.schedulerConf),
  ...file('masters', '1.1.17', '1.1.18', layout.controllerManagerConf),
  ...file('masters', '1.1.20', '1.1.19', `${layout.kubernetesPki}/ca.crt`, 0o644),
  ...file('masters', '1.1.21', '1.1.19', `${layout.kubernetesPki}/ca.key`),
  flag('1.2.1', api, 'authentication-config', 'set', isSet),
  flag('1.2.2', api, 'token-auth-file', '-', isUnset),
  flag('1.2.4', api, 'kubelet-client-certificate', 'set', isSet),
  flag('1.2.5', api, 'kubelet-certificate-authority', 'set', isSet),
  flag('1.2.6', api, 'authorization-mode', 'not AlwaysAllow', hasNot('AlwaysAllow')),
  flag('1.2.7', api, 'authorization-mode', 'Node', has('Node')),
  flag('1.2.8', api, 'authorization-mode', 'RBAC', has('RBAC')),
  flag('1.2.10', api, 'enable-admission-plugins', 'not AlwaysAdmit', hasNot('AlwaysAdmit')),
  flag('1.2.12', api, 'disable-admission-plugins', 'not ServiceAccount', hasNot('ServiceAccount')),
  flag('1.2.13', api, 'disable-admission-plugins', 'not NamespaceLifecycle', hasNot('NamespaceLifecycle')),
  flag('1.2.14', api, 'enable-admission-plugins', 'NodeRestriction', has('NodeRestriction')),
  flag('1.2.15', api, 'profiling', 'false', is('false')),
  flag('1.2.16', api, 'audit-log-path', 'set', isSet),
  flag('1.2.17', api, 'audit-log-maxage', '30', atLeast(30)),
  flag('1.2.18', api, 'audit-log-maxbackup', '10', atLeast(10)),
  flag('1.2.19', api, 'audit-log-maxsize', '100', atLeast(100)),
  flag('1.2.21', api, 'service-account-lookup', 'not false', isNot('false')),
  flag('1.2.22', api, 'service-account-key-file', 'set', isSet),
  flag('1.2.23', api, 'etcd-certfile', 'set', isSet),
  flag('1.2.24', api, 'tls-cert-file', 'set', isSet),
  flag('1.2.25', api, 'client-ca-file', 'set', isSet),
  flag('1.2.26', api, 'etcd-cafile', 'set', isSet),
  flag('1.2.27', api, 'encryption-provider-config', 'set', isSet),
  flag('1.2.29', api, 'tls-cipher-suites', 'ECDHE, GCM or ChaCha20', hasOnlyStrongCiphers),
  flag('1.3.2', controllerManager, 'profiling', 'false', is('false')),
  flag('1.3.3', controllerManager, 'use-service-account-credentials', 'true', is('true')),
  flag('1.3.4', controllerManager, 'service-account-private-key-file', 'set', isSet),
  flag('1.3.5', controllerManager, 'root-ca-file', 'set', isSet),
  flag('1.3.7', controllerManager, 'bind-address', '127.0.0.1', is('127.0.0.1')),
  flag('1.4.1', scheduler, 'profiling', 'false', is('false')),
  flag('1.4.2', scheduler, 'bind-address', '127.0.0.1', is('127.0.0.1')),
  flag('2.1', 'etcd', 'cert-file', 'set', isSet),
  flag('2.2', 'etcd', 'client-cert-auth', 'true', is('true')),
  flag('2.3', 'etcd', 'auto-tls', 'not true', isNot('true')),
  flag('2.4', 'etcd', 'peer-cert-file', 'set', isSet),
  flag('2.5', 'etcd', 'peer-client-cert-auth', 'true', is('true')),
  flag('2.6', 'etcd', 'peer-auto-tls', 'not true', isNot('true')),
  flag('3.2.1', api, 'audit-policy-file', 'set', isSet),
  ...file('nodes', '4.1.1', '4.1.2', layout.kubeletDropIn),
  ...file('nodes', '4.1.5', '4.1.6', layout.kubeletConf),
  ...file('nodes', '4.1.7', '4.1.8', `${layout.kubernetesPki}/ca.crt`, 0o644),
  ...file('nodes', '4.1.9', '4.1.10', layout.kubeletConfig),
  kubelet('4.2.1', 'authentication.anonymous.enabled', 'false', is('false')),
  kubelet('4.2.2', 'authorization.mode', 'Webhook', is('Webhook')),
  kubelet('4.2.3', 'authentication.x509.clientCAFile', 'set', isSet),
  kubelet('4.2.4', 'readOnlyPort', '0', (value) => value === undefined || value === '0'),
  kubelet('4.2.5', 'streamingConnectionIdleTimeout', 'not 0', isNot('0')),
  kubelet('4.2.6', 'makeIPTablesUtilChains', 'not false', isNot('false')),
  kubelet('4.2.10', 'rotateCertificates', 'true', is('true')),
  kubelet('4.2.12', 'tlsCipherSuites', 'ECDHE, GCM or ChaCha20', hasOnlyStrongCiphers),
];

/** Evaluates every item for a node, in the benchmark's order. Omits items for which there is no data. */
export const evaluateBenchmark = (data: NodeScanData, paths: ScanPaths): ScannedItem[] =>
  buildBenchmarkItems(paths)
    .filter(({ on }) => ({ masters: data.master, members: data.etcd, nodes: true })[on])
    .flatMap(({ id, check }) => {
      const found = check(data);
      return found === undefined ? [] : [{ host: data.host, id, ...found }];
    });
