import {
  isInstalled,
  removedEndpointHosts,
  unreachableRemovedEndpointHosts,
  unreachableEndpointHosts,
  desiredEndpointHosts,
} from '../../cluster/endpoint-hosts.ts';
import type { EndpointHost, Site } from '../../cluster/site.ts';
import type { DirectorPrerequisite } from '../../components/endpoint/lvs/problems.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import { listedEndpointHosts } from '../../spec/endpoint-hosts.ts';
import { type Check, refusal, warning } from '../check.ts';
import { vipFindings } from '../endpoint.ts';
import { firewall } from '../firewall.ts';
import { residualClusterPaths } from '../leftovers.ts';
import { nics } from '../nics.ts';
import { directors, directorUnit } from '../../components/endpoint/lvs/hosts.ts';
import { parseIpvsServices } from '../../components/endpoint/lvs/ipvs.ts';

/** Each director (an LVS load balancer) is a dedicated host that can run LVS, in the subnet of an otherwise unused VIP. */
export const lvsCheck: Check = {
  id: 'directors',
  name: directors.labels.plural,
  appliesTo: ({ spec, endpointHosts = [] }) => spec.endpoint.kind === 'lvs' && endpointHosts.length > 0,
  run: (site) => {
    const { spec, cluster, nodes, endpointHosts: reachable } = site;
    if (spec.endpoint.kind !== 'lvs' || reachable === undefined) return [];
    const desiredDirectors = desiredEndpointHosts(site);
    const vipResults = vipFindings(spec.endpoint.address, cluster, [...nodes, ...reachable], desiredDirectors);
    // a director that is unreachable over SSH may still hold the VIP
    const mayBeOwnVip = ({ code }: Problem): boolean =>
      code === 'check.vip-taken' && unreachableEndpointHosts(site).length > 0 && site.deployed !== undefined;
    return [
      ...[...desiredDirectors, ...removedEndpointHosts(site)].flatMap((one) => checkUnused(site, one)).map(refusal),
      ...desiredDirectors.flatMap(checkRequirements).map(refusal),
      ...nics.run({ ...site, nodes: desiredDirectors }),
      // `leave`: the operator manages the firewalls
      ...(spec.firewall === 'leave' ? firewall.run({ ...site, nodes: desiredDirectors }) : []),
      ...vipResults.filter((finding) => !mayBeOwnVip(finding.problem)),
      ...(listedEndpointHosts(spec).length === 1 ? [warning(directors.problems.single())] : []),
      // directors that were removed from the spec but are unreachable
      ...unreachableRemovedEndpointHosts(site).map(({ name }) =>
        warning(problem('check.director-not-cleaned', { unit: directorUnit }, { host: name })),
      ),
    ];
  },
};

/** Reports a director that belongs to another cluster, is a Kubernetes node, or already has IPVS services. */
function checkUnused({ cluster, nodes, unreachable }: Site, director: EndpointHost): Problem[] {
  const { facts, probeOutput: ipvsTable = '', name: host } = director;
  if (facts.cluster !== undefined && facts.cluster !== cluster)
    return [problem('check.other-cluster', { found: facts.cluster, expected: cluster }, { host })];
  const { cards: hostNics } = facts;
  const ownAddresses = new Set(hostNics.flatMap(({ addresses }) => addresses.map(({ address }) => address)));
  const isNode =
    [...nodes, ...unreachable].some(({ nodeAddress }) => ownAddresses.has(nodeAddress)) ||
    residualClusterPaths.some((path) => facts.present.includes(path));
  if (isNode) return [problem('check.director-in-use', { by: 'kubernetes' }, { host })];
  const hasOtherServices = !isInstalled(director, cluster) && parseIpvsServices(ipvsTable).size > 0;
  return hasOtherServices ? [problem('check.director-in-use', { by: 'ipvs' }, { host })] : [];
}

/** Reports missing prerequisites. `probeOutput` is the host's IPVS table; undefined without the ip_vs module. */
function checkRequirements({ facts: { programs, systemd }, probeOutput, name: host }: EndpointHost): Problem[] {
  const requirements: readonly (readonly [DirectorPrerequisite, boolean])[] = [
    ['systemd', systemd],
    ['ip_vs', probeOutput !== undefined],
    ['tar', programs.includes('tar') && programs.includes('gzip')],
    ['nat', programs.includes('iptables') || programs.includes('nft')],
  ];
  return requirements.filter(([, isMet]) => !isMet).map(([need]) => problem('check.director-lacks', { need }, { host }));
}
