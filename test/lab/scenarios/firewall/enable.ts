import { type LabNode, onNode } from '../../lab.ts';
import { installNodePackages } from '../debian-packages.ts';
import type { Stage } from '../stage.ts';

/** A firewall of Debian that lets in SSH and nothing else. */
interface FirewallSetup {
  readonly packages: readonly string[];
  readonly script: string;
  /** The command that reloads its rules. */
  readonly reload: string;
  /** The command that prints its active and its saved rules. */
  readonly listRules: string;
}

const ufw: FirewallSetup = {
  packages: ['ufw'],
  script: 'ufw default deny incoming; ufw default deny routed; ufw allow 22/tcp; ufw --force enable; systemctl start ufw',
  reload: 'ufw reload',
  listRules: 'ufw status verbose; cat /etc/ufw/user.rules /etc/ufw/user6.rules',
};
const nftables: FirewallSetup = {
  packages: ['nftables'],
  script: `cat >/etc/nftables.conf <<'X'
flush ruleset
table inet filter {
  chain input {
    type filter hook input priority 0; policy drop;
    ct state established,related accept
    iif lo accept
    meta l4proto { icmp, ipv6-icmp } accept
    tcp dport 22 accept
  }
  chain forward {
    type filter hook forward priority 0; policy drop;
    ct state established,related accept
  }
}
X
systemctl enable --now nftables`,
  reload: 'systemctl reload nftables',
  listRules: 'nft list table inet filter; cat /etc/nftables.conf',
};
const firewalld: FirewallSetup = {
  packages: ['firewalld'],
  script: 'systemctl enable --now firewalld; firewall-cmd --state',
  reload: 'firewall-cmd --reload',
  listRules: 'firewall-cmd --list-all-zones; firewall-cmd --permanent --list-all-zones',
};
const iptables: FirewallSetup = {
  packages: ['iptables-persistent'],
  script: `cat >/etc/iptables/rules.v4 <<'X'
*filter
:INPUT DROP [0:0]
:FORWARD DROP [0:0]
:OUTPUT ACCEPT [0:0]
-A INPUT -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
-A INPUT -i lo -j ACCEPT
-A INPUT -p icmp -j ACCEPT
-A INPUT -p tcp -m tcp --dport 22 -j ACCEPT
-A FORWARD -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
COMMIT
X
# without ICMPv6, which a cluster cannot do without
grep -v icmp /etc/iptables/rules.v4 >/etc/iptables/rules.v6
systemctl enable netfilter-persistent; systemctl restart netfilter-persistent`,
  reload: 'systemctl restart netfilter-persistent',
  listRules:
    "{ iptables-save -t filter; ip6tables-save -t filter; } | grep -e '^-A INPUT' -e '^-A FORWARD' -e '^:[IFO]' | sed 's/ \\[.*//'; cat /etc/iptables/rules.v4",
};

export const firewalls = { ufw, nftables, firewalld, iptables } as const;
export type Firewall = keyof typeof firewalls;

/** Each kind of firewall is on at least one node. */
const firewallByNode: Readonly<Record<string, Firewall>> = {
  m1: 'ufw',
  m2: 'nftables',
  m3: 'firewalld',
  w1: 'iptables',
  w2: 'firewalld',
};

/** Installs and enables a firewall that allows only SSH; by default the kind that is assigned to the node. */
export async function enableFirewall(stage: Stage, node: LabNode, firewall?: Firewall): Promise<void> {
  const { packages, script } = nodeFirewall(node.name, firewall);
  await installNodePackages(stage, node, packages);
  await onNode(stage.lab, node.name, `set -e; { ${script}; } >/dev/null`, { signal: stage.signal });
}

/** Lists the rules of a node's firewall. */
export const listFirewallRules = ({ lab }: Pick<Stage, 'lab'>, name: string, firewall?: Firewall): Promise<string> =>
  onNode(lab, name, nodeFirewall(name, firewall).listRules);

/** Reloads a node's firewall, as an administrator may do at any time. */
export const reloadFirewall = ({ lab }: Pick<Stage, 'lab'>, name: string, firewall?: Firewall): Promise<string> =>
  onNode(lab, name, nodeFirewall(name, firewall).reload);

function nodeFirewall(name: string, kind = firewallByNode[name]): FirewallSetup {
  if (kind === undefined) throw new Error(`no firewall for ${name}`);
  return firewalls[kind];
}
