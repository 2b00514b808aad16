import type { DocumentFormat } from '../format.ts';
import { limits } from '../../../model/limits.ts';
import { optionalLogin, type ImportedHost, type ImportedLogin, type ImportedSetting } from '../found.ts';
import { classifyHosts } from '../inventory.ts';
import { skippedItem } from '../skipped.ts';
import { DocumentCursor } from '../document-cursor.ts';
import { parseHostRoles } from '../roles.ts';
import { asString, getIn } from '../yaml.ts';

/** A Clusterfile of sealos or sealer: addresses by role, and one login for all. */
export const sealos: DocumentFormat = {
  kind: 'sealos',
  recognises: (document) =>
    /^(apps\.sealos\.io|sealer\.(cloud|io|aliyun\.com))\//.test(asString(getIn(document, 'apiVersion')) ?? '') &&
    getIn(document, 'kind') === 'Cluster',
  read: (document) => {
    const root = DocumentCursor.of(document);
    root.at('apiVersion').markRead();
    root.at('kind').markRead();
    const sharedSsh = root.at('spec', 'ssh');
    const login = readLogin(sharedSsh);
    const port = sharedSsh.at('port').text() ?? '';
    const hostEntries = [
      ...root
        .at('spec', 'hosts')
        .items()
        .map((group, i) => ({ group, ips: group.at('ips'), roles: group.at('roles').texts(), yamlPath: `spec.hosts[${i}]` })),
      // sealer before its v2
      ...['masters', 'nodes'].map((role) => {
        const group = root.at('spec', role);
        return { group, ips: group.at('ipList'), roles: [role], yamlPath: `spec.${role}` };
      }),
    ]
      .flatMap(({ group, ips, roles, yamlPath }) => {
        // a host may have custom roles: `[node, db]`
        const hostRoles = new Set(roles.flatMap((role) => [...(parseHostRoles(role) ?? [])]));
        const hostSsh = group.at('ssh');
        const hostLogin = optionalLogin(readLogin(hostSsh)).login;
        const hostPort = hostSsh.at('port').text();
        return ips.texts().map((ip) => {
          const [, address = ip, inlinePort] = /^([^:]+|\[.+\]):(\d+)$/.exec(ip) ?? [];
          const host = {
            address,
            port: inlinePort ?? hostPort ?? port,
            at: yamlPath,
            ...optionalLogin({ ...login, ...hostLogin }),
          };
          return { host, hostRoles };
        });
      })
      .slice(0, limits.nodes + 1);
    const { nodes, skipped } = classifyHosts(new Map(hostEntries.map(({ host, hostRoles }) => [host.address, hostRoles])));
    const hosts = hostEntries.flatMap(({ host }): ImportedHost[] =>
      nodes.has(host.address) ? [{ ...host, roles: nodes.get(host.address) }] : [],
    );
    const images = root.at('spec', 'image').texts().map(imageToSetting);
    const settings = [...root.settings([['name', 'metadata', 'name']]), ...images.flatMap((one) => one ?? [])];
    const unusedImages = images.includes(undefined) ? [skippedItem('setting', 'spec.image', 'unused')] : [];
    return { hosts, settings, skipped: [...skipped, ...unusedImages, ...root.listUnread()], problems: [] };
  },
};

/** sealos installs Kubernetes, the CNI and add-ons from an image each. */
function imageToSetting(image: string): ImportedSetting | undefined {
  const [, name = '', tag = ''] = /([\w-]+)(?::([^/]+))?$/.exec(image) ?? [];
  const from = 'spec.image';
  if (/^kubernetes(-\w+)?$/.test(name) && tag.startsWith('v')) return { field: 'kubernetes', value: tag, from };
  if (/^(calico|flannel|canal|cilium|kube-ovn)$/.test(name)) return { field: 'cni', value: name, from };
  return name === 'metrics-server' ? { field: 'metricsServer', value: 'true', from } : undefined;
}

function readLogin(section: DocumentCursor): ImportedLogin {
  const login = {
    user: section.at('user').text(),
    password: section.at('passwd').secret(),
    keyFile: section.at('pk').text(),
  };
  return Object.fromEntries(Object.entries(login).filter(([, value]) => value !== undefined));
}
