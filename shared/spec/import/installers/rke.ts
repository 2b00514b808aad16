import type { DocumentFormat } from '../format.ts';
import { limits } from '../../../model/limits.ts';
import { loginOf, type FoundLogin } from '../found.ts';
import { sortedBy } from '../inventory.ts';
import { labelsIn, taintsIn } from '../labels.ts';
import { Reading } from '../reading.ts';
import { nodeRolesOf } from '../roles.ts';
import { isOff } from '../settings.ts';
import { isMap, listOf, under } from '../yaml.ts';

/** Rancher's RKE 1, `cluster.yml`: nodes with lists of roles. */
export const rke: DocumentFormat = {
  kind: 'rke',
  recognises: (document) => listOf(under(document, 'nodes')).some((node) => isMap(node) && 'address' in node && 'role' in node),
  read: (document) => {
    const root = Reading.of(document);
    const said = loginAt(root);
    // RKE has no passwords, and a usual place for its key
    const common = [said.key, said.keyFile, said.agent].some(Boolean) ? said : { ...said, keyFile: '~/.ssh/id_rsa' };
    const rows = root
      .at('nodes')
      .items()
      .slice(0, limits.nodes + 1);
    const named = rows.map(
      (row, i) => [row.at('hostname_override').text() ?? row.at('address').text() ?? `nodes[${i}]`, row] as const,
    );
    const { nodes, left } = sortedBy(
      new Map(named.map(([name, row]) => [name, nodeRolesOf(row.at('role').texts().join(',')) ?? new Set()])),
    );
    const hosts = named.map(([name, row], i) => {
      const hostname = row.at('hostname_override').text() ?? '';
      const own = loginAt(row);
      return {
        name,
        hostname,
        address: row.at('address').text() ?? '',
        port: row.at('port').text() ?? '',
        nodeAddress: row.at('internal_address').text() ?? '',
        labels: labelsIn(row.at('labels').whole()),
        taints: taintsIn(row.at('taints').whole()),
        roles: nodes.get(name),
        at: `nodes[${i}]`,
        ...loginOf(own.key === undefined && own.keyFile === undefined ? { ...common, user: own.user } : own),
      };
    });
    const bastion = root.at('bastion_host');
    const address = bastion.at('address').text();
    const settings = root.settings([
      ['name', 'cluster_name'],
      ['kubernetes', 'kubernetes_version'],
      ['serviceSubnet', 'services', 'kube-api', 'service_cluster_ip_range'],
      ['serviceSubnet', 'services', 'kube-controller', 'service_cluster_ip_range'],
      ['podSubnet', 'services', 'kube-controller', 'cluster_cidr'],
      ['nodePorts', 'services', 'kube-api', 'service_node_port_range'],
      ['dnsDomain', 'services', 'kubelet', 'cluster_domain'],
      ['extraSans', 'authentication', 'sans'],
      ['cni', 'network', 'plugin'],
      ['flannelBackend', 'network', 'options', 'flannel_backend_type'],
      ['kubeletDir', 'services', 'kubelet', 'extra_args', 'root-dir'],
      ['metricsServer', 'monitoring', 'provider'],
    ]);
    const backup = root.at('services', 'etcd', 'backup_config');
    if (!isOff(backup.at('enabled').text() ?? ''))
      settings.push(
        ...backup.at('interval_hours').setting('backupInterval', 'h'),
        ...backup.at('retention').setting('backupRetention'),
      );
    const registry = root
      .at('private_registries')
      .items()
      .find((one) => one.at('is_default').text() === 'true');
    settings.push(...(registry?.at('url').setting('registry') ?? []));
    return {
      hosts: hosts.filter(({ name }) => nodes.has(name)),
      bastions: address === undefined ? [] : [{ address, port: bastion.at('port').text(), ...loginOf(loginAt(bastion)) }],
      settings,
      left: [...left, ...root.rest()],
      problems: [],
    };
  },
};

const loginAt = (place: Reading): FoundLogin => ({
  user: place.at('user').text(),
  key: place.at('ssh_key').secret(),
  keyFile: place.at('ssh_key_path').text(),
  ...(place.at('ssh_agent_auth').text() === 'true' && { agent: true }),
});
