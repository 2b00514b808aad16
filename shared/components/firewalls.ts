// The host firewalls in which Barque can open the cluster's ports. Each export registers one.
export { firewalld } from './firewall/firewalld/definition.ts';
export { ufw } from './firewall/ufw/definition.ts';
export { nftables } from './firewall/nftables/definition.ts';
export { iptables } from './firewall/iptables/definition.ts';
