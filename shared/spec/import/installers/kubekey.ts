import type { DocumentFormat, Read } from '../format.ts';
import { limits } from '../../../model/limits.ts';
import { loginOf, type FoundHost, type Roles } from '../found.ts';
import { Inventory } from '../inventory.ts';
import { labelsIn } from '../labels.ts';
import { left, type SkippedItem } from '../left.ts';
import { expand } from '../ranges.ts';
import { Reading } from '../reading.ts';
import { isMap, listOf, textOf, under } from '../yaml.ts';

/** A KubeKey configuration (`kind: Cluster`, v1alpha1 to v1alpha2): hosts, and their roles by `roleGroups`. */
export const kubekey: DocumentFormat = {
  kind: 'kubekey',
  recognises: (document) =>
    /^kubekey\.kubesphere\.io\//.test(textOf(under(document, 'apiVersion')) ?? '') && under(document, 'kind') === 'Cluster',
  read: readCluster,
};

/** A pasted fragment of a KubeKey configuration: the rows of `hosts`, alone or with their sibling or parent keys. */
export const kubekeyRows: DocumentFormat = {
  kind: 'kubekey',
  recognises: (document) => {
    const spec = under(completeDocument(document), 'spec');
    const rows = listOf(under(spec, 'hosts'));
    // a name and an address alone could be of any tool, with its roles in a key that is not read
    const isKubeKey = rows.some((row) => isMap(row) && 'internalAddress' in row) || isMap(under(spec, 'roleGroups'));
    return isKubeKey && rows.length > 0 && rows.every((row) => isMap(row) && 'address' in row);
  },
  read: (document) => readCluster(completeDocument(document)),
};

const completeDocument = (part: unknown): unknown =>
  Array.isArray(part) ? { spec: { hosts: part } } : under(part, 'spec') === undefined ? { spec: part } : part;

function readCluster(document: unknown): Read {
  const root = Reading.of(document);
  root.at('apiVersion').pass();
  root.at('kind').pass();
  const spec = root.at('spec');
  const inventory = new Inventory();
  const rows = spec
    .at('hosts')
    .items()
    .slice(0, limits.nodes + 1);
  const names = rows.map((row) => row.at('name').text() ?? '');
  names.forEach((name) => inventory.host(name, ''));
  for (const [group, members] of spec.at('roleGroups').entries())
    for (const name of members.texts().flatMap(expandMember)) inventory.group(group).hosts.add(name);
  const { nodes, assumed, left: skipped } = inventory.sorted();
  const skippedAddresses: SkippedItem[] = [];
  const hosts = rows.flatMap((row, i) => {
    const name = names[i] ?? '';
    const host = readHost(row, name, nodes.get(name), skippedAddresses);
    return nodes.has(name) ? [{ ...host, assumed: assumed.get(name), at: `spec.hosts[${i}]` }] : [];
  });
  const settings = root.settings([
    ['name', 'metadata', 'name'],
    ['kubernetes', 'spec', 'kubernetes', 'version'],
    ['endpointAddress', 'spec', 'controlPlaneEndpoint', 'address'],
    ['endpointName', 'spec', 'controlPlaneEndpoint', 'domain'],
    ['endpointPort', 'spec', 'controlPlaneEndpoint', 'port'],
    ['nodeLocalBalancer', 'spec', 'controlPlaneEndpoint', 'internalLoadbalancer'],
    ['podSubnet', 'spec', 'network', 'kubePodsCIDR'],
    ['serviceSubnet', 'spec', 'network', 'kubeServiceCIDR'],
    ...domainKeys(under(document, 'spec', 'kubernetes')).map((key) => ['dnsDomain', 'spec', 'kubernetes', key] as const),
    ['extraSans', 'spec', 'kubernetes', 'apiserverCertExtraSans'],
    ['timeServers', 'spec', 'system', 'ntpServers'],
    ['cni', 'spec', 'network', 'plugin'],
    ['flannelBackend', 'spec', 'network', 'flannel', 'backendMode'],
    ['calicoVxlan', 'spec', 'network', 'calico', 'vxlanMode'],
    ['etcdTopology', 'spec', 'etcd', 'type'],
    ['etcdDir', 'spec', 'etcd', 'dataDir'],
    ['backupRetention', 'spec', 'etcd', 'keepBackupNumber'],
    ['containerdDir', 'spec', 'registry', 'containerdDataDir'],
    ['autoRenew', 'spec', 'kubernetes', 'autoRenewCerts'],
    ['registry', 'spec', 'registry', 'privateRegistry'],
    ['registryProject', 'spec', 'registry', 'namespaceOverride'],
  ]);
  settings.push(
    ...spec.at('etcd', 'backupPeriod').setting('backupInterval', 'm'),
    ...spec.at('kubernetes', 'apiserverArgs').flag('nodePorts', 'service-node-port-range'),
    ...spec.at('kubernetes', 'kubeletArgs').flag('kubeletDir', 'root-dir'),
  );
  return { hosts, settings, left: [...skipped, ...skippedAddresses, ...root.rest()], problems: [] };
}

/** The key with the DNS domain. Earlier versions used `clusterName`, which may also be just a name. */
function domainKeys(kubernetes: unknown): string[] {
  if (textOf(under(kubernetes, 'dnsDomain')) !== undefined) return ['dnsDomain'];
  return textOf(under(kubernetes, 'clusterName'))?.includes('.') ? ['clusterName'] : [];
}

/** The members of a group; one entry may be a range: `node[1:3]`. */
function expandMember(member: string): readonly string[] {
  const expanded = expand(member, limits.nodes);
  return 'all' in expanded ? expanded.all : [member];
}

function readHost(row: Reading, name: string, roles: Roles | undefined, skipped: SkippedItem[]): FoundHost {
  // after a comma, there may be a second internal address for IPv6
  const internalAddresses = (row.at('internalAddress').text() ?? '').split(/[\s,]+/).filter(Boolean);
  if (internalAddresses.some((address) => address.includes(':')))
    skipped.push(left('setting', `${name}: internalAddress`, 'ipv6'));
  const user = row.at('user').text();
  const password = row.at('password').secret();
  return {
    name,
    address: row.at('address').text() ?? '',
    port: row.at('port').text() ?? '',
    nodeAddress: internalAddresses.find((address) => !address.includes(':')) ?? '',
    labels: labelsIn(row.at('labels').whole()),
    roles,
    ...loginOf({
      user,
      password,
      key: row.at('privateKey').secret(),
      keyFile: row.at('privateKeyPath').text(),
      becomePassword: user === undefined || user === 'root' ? undefined : password,
    }),
  };
}
