import { problem, type Problem } from '../../../problems/problem.ts';
import type { DocumentFormat } from '../format.ts';
import { limits } from '../../../model/limits.ts';
import { optionalLogin, type ImportedBastion, type ImportedHost, type ImportedSetting } from '../found.ts';
import { DocumentCursor } from '../document-cursor.ts';
import { parseNodeRoles } from '../roles.ts';
import { asString, getIn } from '../yaml.ts';

/** Imports a k0sctl.yaml: the hosts, roles, SSH logins and cluster settings found in it. */
export const k0sctl: DocumentFormat = {
  kind: 'k0sctl',
  recognises: (document) => (asString(getIn(document, 'apiVersion')) ?? '').startsWith('k0sctl.k0sproject.io/'),
  read: (document) => {
    const root = DocumentCursor.of(document);
    root.at('apiVersion').markRead();
    root.at('kind').markRead();
    const problems: Problem[] = [];
    const hostEntries = root
      .at('spec', 'hosts')
      .items()
      .slice(0, limits.nodes + 1);
    const hosts = hostEntries.map((entry, i) => readHost(entry, `spec.hosts[${i}]`, problems));
    const bastions = hostEntries.flatMap((entry) => readBastion(entry.at('ssh', 'bastion')));
    const settings = root.settings([
      ['name', 'metadata', 'name'],
      ['kubernetes', 'spec', 'k0s', 'version'],
    ]);
    settings.push(...readSettings(root.at('spec', 'k0s', 'config', 'spec')));
    return { hosts, bastions: uniqueBastions(bastions), settings, skipped: root.listUnread(), problems };
  },
};

/** A k0s.yaml, alone or as a further document of a k0sctl.yaml. */
export const k0s: DocumentFormat = {
  kind: 'k0s',
  recognises: (document) => (asString(getIn(document, 'apiVersion')) ?? '').startsWith('k0s.k0sproject.io/'),
  read: (document) => {
    const root = DocumentCursor.of(document);
    for (const key of ['apiVersion', 'kind', 'metadata']) root.at(key).markRead();
    return { hosts: [], settings: readSettings(root.at('spec')), skipped: root.listUnread(), problems: [] };
  },
};

/** The settings in the `spec` of a ClusterConfig. */
function readSettings(spec: DocumentCursor): ImportedSetting[] {
  const balancing = spec.at('network', 'controlPlaneLoadBalancing');
  const [vrrp] = balancing.at('enabled').text() === 'true' ? balancing.at('keepalived', 'vrrpInstances').items() : [];
  return [
    ...(vrrp?.at('virtualIPs').items()[0]?.setting('endpointAddress') ?? []),
    ...(vrrp?.at('virtualRouterID').setting('virtualRouterId') ?? []),
    ...spec.settings([
      ['endpointAddress', 'api', 'externalAddress'],
      ['endpointPort', 'api', 'port'],
      ['extraSans', 'api', 'sans'],
      ['podSubnet', 'network', 'podCIDR'],
      ['serviceSubnet', 'network', 'serviceCIDR'],
      ['dualStack', 'network', 'dualStack', 'enabled'],
      ['podSubnetV6', 'network', 'dualStack', 'IPv6podCIDR'],
      ['serviceSubnetV6', 'network', 'dualStack', 'IPv6serviceCIDR'],
      ['dnsDomain', 'network', 'clusterDomain'],
      ['cni', 'network', 'provider'],
      ['calicoVxlan', 'network', 'calico', 'overlay'],
      ['nodeLocalBalancer', 'network', 'nodeLocalLoadBalancing', 'enabled'],
      ['caDays', 'api', 'ca', 'expiresAfter'],
      ['certificateDays', 'api', 'ca', 'certificatesExpireAfter'],
    ]),
    ...spec.at('api', 'extraArgs').flag('nodePorts', 'service-node-port-range'),
  ];
}

const uniqueBastions = (bastions: readonly ImportedBastion[]): ImportedBastion[] => [
  ...new Map(bastions.map((one) => [`${one.address}:${one.port ?? ''}`, one])).values(),
];

function readBastion(section: DocumentCursor): ImportedBastion[] {
  const address = section.at('address').text();
  const login = optionalLogin({ user: section.at('user').text(), keyFile: section.at('keyPath').text() });
  return address === undefined ? [] : [{ address, port: section.at('port').text(), ...login }];
}

function readHost(entry: DocumentCursor, yamlPath: string, problems: Problem[]): ImportedHost {
  const [ssh, openSsh] = [entry.at('ssh'), entry.at('openSSH')];
  const text = (key: string): string | undefined => ssh.at(key).text() ?? openSsh.at(key).text();
  const role = entry.at('role').text() ?? '';
  const roles = parseNodeRoles(role);
  if (roles === undefined) problems.push(problem('import.role', { at: yamlPath, found: role.slice(0, 80) }));
  const hostname = entry.at('hostname').text() ?? '';
  const flags = entry.at('installFlags');
  const flag = (name: string): string =>
    flags
      .items()
      .flatMap((one) => one.after(`--${name}=`) ?? [])
      .join(', ');
  return {
    name: hostname,
    hostname,
    address: text('address') ?? '',
    port: text('port') ?? '',
    nodeAddress: entry.at('privateAddress').text() ?? '',
    interface: entry.at('privateInterface').text() ?? '',
    labels: flag('labels'),
    taints: flag('taints'),
    roles,
    at: yamlPath,
    // k0sctl has no passwords, and a default key path
    ...optionalLogin({
      user: text('user'),
      keyFile: text('keyPath') ?? (ssh.at('user').text() === undefined ? undefined : '~/.ssh/id_rsa'),
    }),
  };
}
