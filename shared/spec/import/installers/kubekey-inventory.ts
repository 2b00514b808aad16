import type { DocumentFormat } from '../format.ts';
import { limits } from '../../../model/limits.ts';
import { optionalLogin } from '../found.ts';
import { Inventory } from '../inventory.ts';
import { DocumentCursor } from '../document-cursor.ts';
import { asString, getIn } from '../yaml.ts';

const hasKind = (kind: string) => (document: unknown) =>
  asString(getIn(document, 'apiVersion')) === 'kubekey.kubesphere.io/v1' && getIn(document, 'kind') === kind;

/** KubeKey v4's `kind: Inventory`: hosts by name, and groups of them. */
export const kubekeyInventory: DocumentFormat = {
  kind: 'kubekey-inventory',
  recognises: hasKind('Inventory'),
  read: (document) => {
    const root = DocumentCursor.of(document);
    for (const key of ['apiVersion', 'kind', 'metadata']) root.at(key).markRead();
    const inventory = new Inventory();
    const hostEntries = root
      .at('spec', 'hosts')
      .entries()
      .slice(0, limits.nodes + 1);
    hostEntries.forEach(([name]) => inventory.host(name, ''));
    for (const [name, group] of root.at('spec', 'groups').entries()) {
      const target = inventory.group(name);
      group
        .at('hosts')
        .texts()
        .forEach((host) => target.hosts.add(host));
      group
        .at('groups')
        .texts()
        .forEach((child) => target.children.add(child));
    }
    // by host name: `nodes` has the roles, and `assumed` says how a role was inferred if the inventory does not state it
    const { nodes, assumed, skipped } = inventory.classify();
    const hosts = hostEntries.map(([name, entry]) => {
      const connector = entry.at('connector');
      connector.at('type').markRead();
      const user = connector.at('user').text();
      const password = connector.at('password').secret();
      const host = connector.at('host').text();
      const internalAddress = entry.at('internal_ipv4').text();
      return {
        name,
        // `connector.host` may be a host name or localhost, so the first IPv4 address of the three is used
        address: [host, name, internalAddress].find((one) => /^[\d.]+$/.test(one ?? '')) ?? host ?? '',
        port: connector.at('port').text() ?? '',
        nodeAddress: internalAddress ?? '',
        nodeAddressV6: entry.at('internal_ipv6').text(),
        roles: nodes.get(name),
        assumed: assumed.get(name),
        at: `spec.hosts.${name}`,
        ...optionalLogin({
          user,
          password,
          key: connector.at('private_key_content').secret(),
          keyFile: connector.at('private_key').text(),
          becomePassword: user === undefined || user === 'root' ? undefined : password,
        }),
      };
    });
    return { hosts: hosts.filter(({ name }) => nodes.has(name)), skipped: [...skipped, ...root.listUnread()], problems: [] };
  },
};

/** KubeKey v4's `kind: Config`: the cluster's settings. */
export const kubekeyConfig: DocumentFormat = {
  kind: 'kubekey',
  recognises: hasKind('Config'),
  read: (document) => {
    const root = DocumentCursor.of(document);
    for (const key of ['apiVersion', 'kind', 'metadata']) root.at(key).markRead();
    const settings = root.settings([
      ['name', 'spec', 'kubernetes', 'cluster_name'],
      ['kubernetes', 'spec', 'kubernetes', 'kube_version'],
      ['endpointAddress', 'spec', 'kubernetes', 'control_plane_endpoint', 'kube_vip', 'address'],
      ['endpointAddress', 'spec', 'kubernetes', 'control_plane_endpoint', 'local', 'address'],
      ['endpointName', 'spec', 'kubernetes', 'control_plane_endpoint', 'host'],
      ['endpointPort', 'spec', 'kubernetes', 'control_plane_endpoint', 'port'],
      ['nodeLocalBalancer', 'spec', 'kubernetes', 'control_plane_endpoint', 'type'],
      ['podSubnet', 'spec', 'cni', 'pod_cidr'],
      ['serviceSubnet', 'spec', 'cni', 'service_cidr'],
      ['extraSans', 'spec', 'kubernetes', 'apiserver', 'certSANs'],
      ['timeServers', 'spec', 'native', 'ntp', 'servers'],
      ['cni', 'spec', 'cni', 'type'],
      ['etcdTopology', 'spec', 'etcd', 'deployment_type'],
      ['etcdDir', 'spec', 'etcd', 'env', 'data_dir'],
      ['containerdDir', 'spec', 'cri', 'containerd', 'data_root'],
      ['autoRenew', 'spec', 'kubernetes', 'certs', 'renew'],
    ]);
    return { hosts: [], settings, skipped: root.listUnread(), problems: [] };
  },
};
