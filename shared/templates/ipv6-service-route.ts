import { unitPath } from '../model/layout.ts';
import type { Resource } from '../plan/resources/resource.ts';

export const serviceRouteUnit = 'barque-service-route.service';

/**
 * Routes the IPv6 Service CIDR through the NIC that has the node's IPv6 address. The kernel needs a route before kube-proxy's rules
 * apply, and sites often have no IPv6 default route. A network manager may remove the route, or configure the NIC late, so the
 * unit keeps adding it.
 */
export function serviceRoute(serviceSubnet: string, address: string): Resource[] {
  const path = unitPath(serviceRouteUnit);
  const add = `ip -o -6 address show to ${address}/128 | while read -r _ nic _; do ip -6 route add ${serviceSubnet} dev "$$nic" metric 4096 2>/dev/null; done`;
  const content = `[Unit]
Description=Routes the IPv6 Service CIDR (Barque)
After=network.target

[Service]
ExecStart=/bin/sh -c 'while :; do ${add}; sleep 10; done'
ExecStopPost=-/bin/sh -c 'ip -6 route delete ${serviceSubnet} metric 4096'
Restart=always

[Install]
WantedBy=multi-user.target
`;
  return [
    { kind: 'file', path, mode: 0o644, content },
    { kind: 'service', unit: serviceRouteUnit, started: true, watch: [path] },
  ];
}
