import { keepalivedImage } from '../../../../shared/catalog/keepalived-image.ts';
import { haproxyFiles } from '../../../../shared/components/load-balancer/haproxy.ts';
import { balancer } from '../../../../shared/components/endpoint/keepalived/haproxy.ts';
import { keepalivedContainer, keepalivedPaths } from '../../../../shared/components/endpoint/keepalived/keepalived.ts';
import { nginx, nginxFiles } from '../../../../shared/components/endpoint/keepalived/nginx.ts';
import { repository } from '../../../../shared/components/load-balancer/repository.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { isApiServerUp } from '../kubernetes/api-server.ts';
import { findContainerOlderThan, findContainer } from '../machine/containers.ts';
import { acceptsTraffic } from '../machine/firewall.ts';
import type { Machine } from '../machine/machine.ts';
import { recordRevisions, type SimulatedEndpoint, type Vip } from './endpoint.ts';

/** Simulates Keepalived on the masters, with or without HAProxy or NGINX in front of the API servers. */
export const keepalived: SimulatedEndpoint = {
  containers: [keepalivedContainer, balancer.name, nginx.name],
  configs: [
    { config: keepalivedPaths.config, revision: keepalivedPaths.revision, pattern: /check-api (\w+)"/ },
    { ...haproxyFiles(balancer), pattern: / string "(\w+) up"/ },
    { config: nginxFiles.masters, revision: nginxFiles.revision, pattern: /^(\w+) / },
  ],
  images: [`${repository}:${keepalivedImage.version}`],
  vip: { read: readVips, elect: electHolder, isAssigned: hasVip },
};

/** The time from the start of Keepalived's container until it takes part in VRRP elections. */
const startupMs = 1_000;

function readVips(machine: Machine): Vip[] {
  const blocks = (machine.files.text(keepalivedPaths.config) ?? '').matchAll(
    /virtual_ipaddress\w* \{\s*([\d.]+)\/(\d+) dev (\S+)/g,
  );
  return [...blocks].map(([, address = '', prefix = '', nic = '']) => ({ address, prefix, nic }));
}

const isCandidate = (machine: Machine): boolean =>
  findContainerOlderThan(machine, 'keepalived', startupMs) !== undefined && readVips(machine).length > 0;

/** Keepalived's check fails while the master has released the VIP, or reaches no API server. */
function passesCheck(cluster: PracticeCluster, machine: Machine): boolean {
  if (Number(machine.files.text(keepalivedPaths.vipRelease)) > machine.seconds()) return false;
  const backends = findContainer(machine, balancer.name) ? [...cluster.machines.values()] : [machine];
  return backends.some((backend) => isApiServerUp(cluster, backend));
}

/** Elects the master that holds the VIP. Masters that pass the check come first; among equals the VIP does not move. */
function electHolder(cluster: PracticeCluster): Machine | undefined {
  const candidates = [...cluster.machines.values()]
    .filter(isCandidate)
    .map((machine) => ({ machine, priority: passesCheck(cluster, machine) ? 150 : 100 }));
  for (const { machine } of candidates)
    if (!machine.files.at(keepalivedPaths.revision)) recordRevisions(machine, keepalived.configs);
  const highest = Math.max(...candidates.map(({ priority }) => priority));
  const best = candidates.filter(({ priority }) => priority === highest).map(({ machine }) => machine);
  const holder = best.find((machine) => machine.config.name === cluster.vipHolder) ?? best[0];
  cluster.vipHolder = holder?.config.name;
  return holder;
}

/** The elected master has the VIP, and so has each master that does not receive its VRRP advertisements. */
function hasVip(cluster: PracticeCluster, machine: Machine): boolean {
  // checked first, because an election visits every machine
  if (!isCandidate(machine)) return false;
  const holder = electHolder(cluster);
  if (holder === undefined || holder === machine) return holder === machine;
  return !acceptsTraffic(machine, holder, 'vrrp');
}
