import { contains } from '../../../../shared/model/cidr.ts';
import type { Machine } from './machine.ts';

/** Whether a simulated machine's firewall, if it has one, admits traffic from another machine to this port. */
export function acceptsTraffic(
  machine: Machine,
  from: Machine,
  protocol: 'tcp' | 'udp' | 'vrrp',
  port: number | string = '-',
): boolean {
  if (machine === from || machine.firewall === undefined) return true;
  return machine.firewallRules.some((rule) => {
    const [ruleProtocol, rulePort, network = ''] = rule.split(' ');
    return ruleProtocol === protocol && rulePort === String(port) && contains(network, from.config.address);
  });
}
