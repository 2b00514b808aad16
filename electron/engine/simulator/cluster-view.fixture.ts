import { layout } from '../../../shared/model/layout.ts';
import type { Practice } from './practice.fixture.ts';

/** The state of a cluster as a master's own API server reports it. */
export interface ClusterView {
  /** The uid of kube-system. */
  readonly uid: string;
  readonly namespaces: readonly string[];
  readonly nodes: readonly {
    readonly name: string;
    readonly uid: string;
    readonly ready: string;
    readonly address: string;
    readonly version: string;
    readonly labels: string;
    readonly taints: string;
  }[];
}

const fields = [
  '.kind',
  '.metadata.name',
  '.metadata.uid',
  '.status.conditions[?(@.type=="Ready")].status',
  '.status.addresses[?(@.type=="InternalIP")].address',
  '.status.nodeInfo.kubeletVersion',
  '.metadata.labels',
  '.spec.taints',
];
const template = `{range .items[*]}${fields.map((field) => `{${field}}`).join('{"\\t"}')}{"\\n"}{end}`;

const findAddress = ({ hosts }: Practice, host: string): string => hosts.all.find(({ name }) => name === host)?.nodeAddress ?? '';

/** Runs kubectl on a master, with that master's own API server. */
export const kubectl = (practice: Practice, host: string, ...words: readonly string[]) =>
  practice.run(
    host,
    ...[`${layout.bin}/kubectl`, '--kubeconfig', layout.adminConf],
    ...['--server', `https://${findAddress(practice, host)}:6443`, '--request-timeout=5s', ...words],
  );

/** The state that a master reports; undefined if its API server does not answer. */
export async function readClusterView(practice: Practice, host: string): Promise<ClusterView | undefined> {
  const { status, output } = await kubectl(practice, host, 'get', 'namespaces,nodes', '-o', `jsonpath=${template}`);
  if (status !== 0) return undefined;
  const rows = output.split('\n').map((line) => line.split('\t'));
  const nodes = rows
    .filter(([kind]) => kind === 'Node')
    .map(([, name = '', uid = '', ready = '', address = '', version = '', labels = '', taints = '']) => ({
      name,
      uid,
      ready,
      address,
      version,
      labels,
      taints,
    }));
  const namespaceRows = rows.filter(([kind]) => kind === 'Namespace');
  return {
    uid: namespaceRows.find(([, name]) => name === 'kube-system')?.[2] ?? '',
    namespaces: namespaceRows.map(([, name = '']) => name),
    nodes,
  };
}

const sentinel = '/root/sentinel.yaml';

/** Creates a namespace `sentinel`, and leaves no file on the host. */
export async function createSentinel(practice: Practice, host: string): Promise<void> {
  practice.hosts.onHost(host).writeFile(sentinel, 'apiVersion: v1\nkind: Namespace\nmetadata: { name: sentinel }\n');
  await kubectl(practice, host, 'apply', '-f', sentinel);
  await practice.run(host, 'rm', sentinel);
}

/** The cluster's units and containers that still run on any host. */
export async function listRunningComponents(practice: Practice): Promise<string[]> {
  const all = practice.hosts.all.map(async ({ name }) => {
    const units = [layout.kubeletUnit, layout.etcdUnit].map(async (unit) => {
      const { status } = await practice.run(name, 'systemctl', 'is-active', unit);
      return status === 0 ? [`${name} ${unit}`] : [];
    });
    const { output } = await practice.run(name, 'find', '/run', '-name', 'init.pid');
    return [...(await Promise.all(units)).flat(), ...output.split('\n').filter((line) => line !== '')];
  });
  return (await Promise.all(all)).flat();
}

/** The content of each copy that a host keeps of an overwritten file. */
export const readDiscarded = (practice: Practice, host: string) =>
  practice
    .onHost(host)
    .listDiskContents()
    .map((line) => line.split(' ')[0] ?? '')
    .filter((path) => path.includes('/discarded/'))
    .flatMap((path) => practice.onHost(host).readFile(path) ?? []);
