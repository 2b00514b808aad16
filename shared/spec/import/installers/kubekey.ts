import type { DocumentFormat, FormatResult } from '../format.ts';
import { limits } from '../../../model/limits.ts';
import { optionalLogin, type ImportedHost, type Roles } from '../found.ts';
import { Inventory } from '../inventory.ts';
import { formatImportedLabels } from '../labels.ts';
import { expandRange } from '../ranges.ts';
import { DocumentCursor } from '../document-cursor.ts';
import { isMap, asList, asString, getIn } from '../yaml.ts';

/** A KubeKey configuration (`kind: Cluster`, v1alpha1 to v1alpha2): hosts, and their roles by `roleGroups`. */
export const kubekey: DocumentFormat = {
  kind: 'kubekey',
  recognises: (document) =>
    /^kubekey\.kubesphere\.io\//.test(asString(getIn(document, 'apiVersion')) ?? '') && getIn(document, 'kind') === 'Cluster',
  read: readCluster,
};

/** A pasted fragment of a KubeKey configuration: the rows of `hosts`, alone or with their sibling or parent keys. */
export const kubekeyRows: DocumentFormat = {
  kind: 'kubekey',
  recognises: (document) => {
    const spec = getIn(completeDocument(document), 'spec');
    const rows = asList(getIn(spec, 'hosts'));
    // rows with only a name and an address could come from another installer, whose roles this parser would miss
    const isKubeKey = rows.some((row) => isMap(row) && 'internalAddress' in row) || isMap(getIn(spec, 'roleGroups'));
    return isKubeKey && rows.length > 0 && rows.every((row) => isMap(row) && 'address' in row);
  },
  read: (document) => readCluster(completeDocument(document)),
};

const completeDocument = (part: unknown): unknown =>
  Array.isArray(part) ? { spec: { hosts: part } } : getIn(part, 'spec') === undefined ? { spec: part } : part;

function readCluster(document: unknown): FormatResult {
  const root = DocumentCursor.of(document);
  root.at('apiVersion').markRead();
  root.at('kind').markRead();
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
  const { nodes, assumed, skipped } = inventory.classify();
  const hosts = rows.flatMap((row, i) => {
    const name = names[i] ?? '';
    const host = readHost(row, name, nodes.get(name));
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
    ...domainKeys(getIn(document, 'spec', 'kubernetes')).map((key) => ['dnsDomain', 'spec', 'kubernetes', key] as const),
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
  return { hosts, settings, skipped: [...skipped, ...root.listUnread()], problems: [] };
}

/** The key with the DNS domain. Earlier versions used `clusterName`, which may also be just a name. */
function domainKeys(kubernetes: unknown): string[] {
  if (asString(getIn(kubernetes, 'dnsDomain')) !== undefined) return ['dnsDomain'];
  return asString(getIn(kubernetes, 'clusterName'))?.includes('.') ? ['clusterName'] : [];
}

/** The members of a group; one entry may be a range: `node[1:3]`. */
function expandMember(member: string): readonly string[] {
  const expanded = expandRange(member, limits.nodes);
  return 'all' in expanded ? expanded.all : [member];
}

function readHost(row: DocumentCursor, name: string, roles: Roles | undefined): ImportedHost {
  // after a comma, there may be a second internal address for IPv6
  const internalAddresses = (row.at('internalAddress').text() ?? '').split(/[\s,]+/).filter(Boolean);
  const user = row.at('user').text();
  const password = row.at('password').secret();
  return {
    name,
    address: row.at('address').text() ?? '',
    port: row.at('port').text() ?? '',
    nodeAddress: internalAddresses.find((address) => !address.includes(':')) ?? '',
    nodeAddressV6: internalAddresses.find((address) => address.includes(':')),
    labels: formatImportedLabels(row.at('labels').raw()),
    roles,
    ...optionalLogin({
      user,
      password,
      key: row.at('privateKey').secret(),
      keyFile: row.at('privateKeyPath').text(),
      becomePassword: user === undefined || user === 'root' ? undefined : password,
    }),
  };
}
