import { auditLog } from './audit-log.ts';
import { nics } from './nics.ts';
import { certificates } from './certificates.ts';
import { clock } from './clock.ts';
import { clones } from './clones.ts';
import { cloudSetup } from './cloud-setup.ts';
import { connections } from './connections.ts';
import { diskSpeed } from './disk-speed.ts';
import { disks } from './disks.ts';
import { drift } from './drift.ts';
import { endpoint } from './endpoint.ts';
import { fapolicyd } from './fapolicyd.ts';
import { firewall } from './firewall.ts';
import { hostnames } from './hostnames.ts';
import { identity } from './identity.ts';
import { iptables } from './iptables.ts';
import { kernel } from './kernel.ts';
import { leftovers } from './leftovers.ts';
import { merge } from './merge.ts';
import { modules } from './modules.ts';
import { mtu } from './mtu.ts';
import { networks } from './networks.ts';
import { newMasters } from './new-masters.ts';
import { pageSize } from './page-size.ts';
import { passwords } from './passwords.ts';
import { podNetwork } from './pod-network.ts';
import { kubelet } from './kubelet.ts';
import { podRoutes } from './pod-routes.ts';
import { podSecurity } from './pod-security.ts';
import { ports } from './ports.ts';
import { practice } from './practice.ts';
import { programs } from './programs.ts';
import { proven } from './proven.ts';
import { proxy } from './proxy.ts';
import { quorum } from './quorum.ts';
import { registry } from './registry.ts';
import { requirements } from './requirements.ts';
import { securityAgents } from './security-agents.ts';
import { settings } from './settings.ts';
import { system } from './system.ts';
import { time } from './time.ts';
import { vxlan } from './vxlan.ts';

/** The problems that checks report. Each file has the name of its check in shared/preflight. */
export const checkProblems = {
  ...auditLog,
  ...nics,
  ...certificates,
  ...clock,
  ...clones,
  ...cloudSetup,
  ...connections,
  ...diskSpeed,
  ...disks,
  ...drift,
  ...endpoint,
  ...fapolicyd,
  ...firewall,
  ...hostnames,
  ...identity,
  ...iptables,
  ...kernel,
  ...leftovers,
  ...merge,
  ...modules,
  ...mtu,
  ...networks,
  ...newMasters,
  ...pageSize,
  ...passwords,
  ...podNetwork,
  ...podRoutes,
  ...podSecurity,
  ...kubelet,
  ...ports,
  ...practice,
  ...programs,
  ...proven,
  ...proxy,
  ...quorum,
  ...registry,
  ...requirements,
  ...securityAgents,
  ...settings,
  ...system,
  ...time,
  ...vxlan,
};
