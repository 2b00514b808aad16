// What sites and hardening guides do to a host, as files that a node boots with. README.md has the source of each.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { files, type Lab } from './settings.ts';
import { firstNicAddresses, macAddress, networkOf, silentAddress, type LabNode } from './topology.ts';

/** The ways in which a node is awkward, unless a scenario does without them. */
export const trait = z.enum([
  'silent-nameserver',
  'no-forwarding',
  'strict-sshd',
  'umask',
  'locale',
  'banner',
  'noexec',
  'proxy',
  'sysctls',
  'network-manager',
]);
export type Trait = z.infer<typeof trait>;
export const allTraits: readonly Trait[] = trait.options;
/** For hosts that an earlier release or another installer sets up: those have faults on awkward nodes that cannot be mended here. */
export const allButForwarding: readonly Trait[] = allTraits.filter((one) => one !== 'no-forwarding');

/** Lines by the path of their file, relative to the node's root. */
type Lines = Readonly<Record<string, readonly string[]>>;
/** Texts by the path of their file. */
type NodeFiles = Readonly<Record<string, string>>;

// sshd keeps the first value that it reads, so a scenario's own file overrides this one
const sshd = 'etc/ssh/sshd_config.d/zzz-site.conf';
const deadProxy = `http://${silentAddress}:3128`;
const hardenedSysctls = [
  'net.ipv4.ip_forward = 0',
  'net.ipv6.conf.all.forwarding = 0',
  ...['all', 'default'].flatMap((nic) =>
    ['rp_filter = 1', 'accept_redirects = 0', 'send_redirects = 0', 'accept_source_route = 0'].map(
      (setting) => `net.ipv4.conf.${nic}.${setting}`,
    ),
  ),
];

/** The lines that a trait appends to files. Those of the network depend on the node: see `networkFiles`. */
const appended: Readonly<Partial<Record<Trait, Lines>>> = {
  'no-forwarding': { [sshd]: ['AllowTcpForwarding no', 'AllowAgentForwarding no', 'AllowStreamLocalForwarding no'] },
  'strict-sshd': {
    [sshd]: [
      ...['MaxSessions 4', 'MaxAuthTries 3', 'MaxStartups 10:30:60', 'LoginGraceTime 60'],
      ...['ClientAliveInterval 15', 'ClientAliveCountMax 3', 'Ciphers aes256-gcm@openssh.com,aes128-gcm@openssh.com,aes256-ctr'],
      'KexAlgorithms ecdh-sha2-nistp256,diffie-hellman-group-exchange-sha256,diffie-hellman-group16-sha512',
    ],
    'etc/sudoers.d/site': ['Defaults use_pty', 'Defaults timestamp_timeout=0'],
    'etc/profile.d/timeout.sh': ['readonly TMOUT=300', 'export TMOUT'],
  },
  umask: {
    'etc/pam.d/common-session': ['session optional pam_umask.so umask=0077 nousergroups'],
    'etc/pam.d/common-session-noninteractive': ['session optional pam_umask.so umask=0077 nousergroups'],
    'etc/profile.d/umask.sh': ['umask 077'],
  },
  locale: { 'etc/default/locale': ['LANG=zh_CN.UTF-8'], 'etc/environment': ['LANG=zh_CN.UTF-8', 'LANGUAGE=zh_CN:zh'] },
  banner: {
    [sshd]: ['Banner /etc/issue.net'],
    'etc/issue.net': ['仅限授权用户使用。Authorized users only. All activity may be monitored and reported.'],
    'etc/profile.d/welcome.sh': ['echo "欢迎使用 $(uname -n)"'],
  },
  noexec: {
    'etc/fstab': [
      'tmpfs /tmp tmpfs nodev,nosuid,noexec,mode=1777 0 0',
      'tmpfs /dev/shm tmpfs nodev,nosuid,noexec,mode=1777 0 0',
      'tmpfs /run tmpfs nodev,nosuid,noexec,mode=755 0 0',
      '/var/tmp /var/tmp none bind,nodev,nosuid,noexec 0 0',
    ],
  },
  proxy: { 'etc/environment': ['http_proxy', 'https_proxy', 'HTTP_PROXY', 'HTTPS_PROXY'].map((name) => `${name}=${deadProxy}`) },
  // Debian 13 no longer reads /etc/sysctl.conf
  sysctls: { 'etc/sysctl.conf': hardenedSysctls, 'etc/sysctl.d/60-site.conf': hardenedSysctls },
};

/** Marks the lab's own SSH sessions; sshd accepts `LC_*`. Barque's sessions do not have it. */
export const ownSessionVariable = 'LC_LAB';
/** Scenarios read the output of their own commands, so those run without the site's locale, proxy and umask. */
const plainSession = `[ -z "$${ownSessionVariable}" ] || { unset LANG LANGUAGE {http,https}_proxy {HTTP,HTTPS}_PROXY; umask 022; }\n`;

const text = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

/** The files of a shared file system with the lines of the traits added. */
export async function siteFiles(tree: string, without: readonly Trait[]): Promise<NodeFiles> {
  const original = (path: string): Promise<string> => readFile(join(tree, path), 'utf8').catch(() => '');
  const changed: Record<string, string> = { 'etc/bash.bashrc': plainSession + (await original('etc/bash.bashrc')) };
  for (const name of allTraits.filter((one) => !without.includes(one)))
    for (const [path, lines] of Object.entries(appended[name] ?? {}))
      changed[path] = (changed[path] ?? (await original(path))) + text(lines);
  return changed;
}

/** A node's addresses and resolver, for NetworkManager and for systemd-networkd; an image runs one of them. */
export function networkFiles(node: LabNode, without: readonly Trait[]): NodeFiles {
  const gateway = `${networkOf(node)}.1`;
  // the gateway runs no DNS server, and refuses at once
  const [nameserver, search] = without.includes('silent-nameserver') ? [gateway, ''] : [silentAddress, 'corp.example.test'];
  const [, ipv6] = firstNicAddresses(node);
  const nics = node.addresses.flatMap((address, nic): [string, string][] => {
    const onFirst = (...lines: string[]): string[] => (nic === 0 ? lines : []);
    const profile = [
      // a container's NICs are named by LXC, and the MAC address of one that has moved is that of its first address
      ...['[connection]', `id=nic${nic}`, 'type=ethernet', '[match]', `interface-name=${nic === 0 ? 'eth0;en*' : `eth${nic}`}`],
      ...['[ipv4]', 'method=manual', `address1=${address}/24`],
      ...onFirst(`gateway=${gateway}`, `dns=${nameserver}`, `dns-search=${search}`),
      ...['[ipv6]', ...(nic === 0 && ipv6 !== undefined ? ['method=manual', `address1=${ipv6}/64`] : ['method=ignore'])],
    ];
    const unit = [
      ...['[Match]', `MACAddress=${macAddress(address)}`, '[Network]', `Address=${address}/24`],
      ...onFirst(`Gateway=${gateway}`, `DNS=${nameserver}`, `Domains=${search}`),
    ];
    return [
      [`etc/NetworkManager/system-connections/nic${nic}.nmconnection`, text(profile)],
      [`etc/systemd/network/10-nic${nic}.network`, text(unit)],
    ];
  });
  return {
    ...Object.fromEntries(nics),
    'etc/resolv.conf': text([...(search === '' ? [] : [`search ${search}`]), `nameserver ${nameserver}`]),
    'etc/NetworkManager/conf.d/server.conf': text(
      without.includes('network-manager')
        ? ['[main]', 'dns=none', '[keyfile]', 'unmanaged-devices=*']
        : // as on RHEL's servers, an unplugged cable keeps its address; the profile replaces what LXC has configured
          [
            '[main]',
            'no-auto-default=*',
            'ignore-carrier=*',
            '[device-nics]',
            'match-device=interface-name:eth*',
            'keep-configuration=no',
          ],
    ),
  };
}

/** Writes files into the overlay of a node that is off. */
export async function writeNodeFiles(lab: Lab, node: LabNode, texts: NodeFiles): Promise<void> {
  for (const [path, content] of Object.entries(texts)) {
    const file = join(files.node(lab, node.name), 'upper', path);
    await mkdir(dirname(file), { recursive: true });
    // NetworkManager ignores a profile that others can read
    await writeFile(file, content, { mode: path.endsWith('.nmconnection') ? 0o600 : path.includes('sudoers') ? 0o440 : 0o644 });
  }
}
