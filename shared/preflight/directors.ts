import { isInstalled, leavingDirectors, lostDirectors, unreachedDirectors, wantedDirectors } from '../cluster/directors.ts';
import type { FactsQuery } from '../cluster/facts/query.ts';
import type { Director, Site } from '../cluster/site.ts';
import { endpointOf } from '../components/chosen.ts';
import { directorPaths, directorUnit } from '../components/endpoint/lvs/director.ts';
import type { DirectorNeed } from './problems/directors.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { directorName } from '../spec/directors.ts';
import { type Check, refusal, warning } from './check.ts';
import { vipFindings } from './endpoint.ts';
import { firewall } from './firewall.ts';
import { leftoverPaths } from './leftovers.ts';
import { nics } from './nics.ts';

/** What is looked up on a director. */
export const directorQuery: Omit<FactsQuery, 'addresses'> = {
  programs: ['tar', 'gzip', 'iptables', 'nft'],
  paths: [directorPaths.program, ...leftoverPaths],
};

/** Each director is a host of its own that can run LVS, in the network of a VIP that nobody else has. */
export const directors: Check = {
  id: 'directors',
  name: { en: 'LVS directors', zh: 'LVS 调度器' },
  appliesTo: ({ directors: { length } = [] }) => length > 0,
  run: (site) => {
    const { spec, cluster, nodes, directors: reached } = site;
    const { virtualService } = endpointOf(spec.endpoint);
    if (reached === undefined || virtualService === undefined) return [];
    const wanted = wantedDirectors(site);
    const ofVip = vipFindings(virtualService.address, cluster, [...nodes, ...reached], wanted);
    // one that does not answer SSH may hold the VIP all the same
    const mayBeOurs = ({ code }: Problem): boolean =>
      code === 'check.vip-taken' && unreachedDirectors(site).length > 0 && site.deployed !== undefined;
    return [
      ...[...wanted, ...leavingDirectors(site)].flatMap((one) => inUse(site, one)).map(refusal),
      ...wanted.flatMap(lacking).map(refusal),
      ...nics.run({ ...site, nodes: wanted }),
      ...(spec.firewall === 'leave' ? firewall.run({ ...site, nodes: wanted }) : []),
      ...ofVip.filter((finding) => !mayBeOurs(finding.problem)),
      ...(spec.directors?.length === 1 ? [warning(problem('check.one-director', {}))] : []),
      ...lostDirectors(site).map((address) =>
        warning(problem('check.director-not-cleaned', { unit: directorUnit }, { host: directorName(address) })),
      ),
    ];
  },
};

function inUse({ cluster, nodes, away }: Site, director: Director): Problem[] {
  const { facts, services, name: host } = director;
  if (facts.cluster !== undefined && facts.cluster !== cluster)
    return [problem('check.other-cluster', { found: facts.cluster, expected: cluster }, { host })];
  const own = new Set(facts.cards.flatMap(({ addresses }) => addresses.map(({ address }) => address)));
  const isNode =
    [...nodes, ...away].some(({ nodeAddress }) => own.has(nodeAddress)) ||
    leftoverPaths.some((path) => facts.present.includes(path));
  if (isNode) return [problem('check.director-in-use', { by: 'kubernetes' }, { host })];
  const hasOthers = !isInstalled(director, cluster) && (services?.size ?? 0) > 0;
  return hasOthers ? [problem('check.director-in-use', { by: 'ipvs' }, { host })] : [];
}

function lacking({ facts: { programs, systemd }, services, name: host }: Director): Problem[] {
  const has: readonly (readonly [DirectorNeed, boolean])[] = [
    ['systemd', systemd],
    ['ip_vs', services !== undefined],
    ['tar', programs.includes('tar') && programs.includes('gzip')],
    ['nat', programs.includes('iptables') || programs.includes('nft')],
  ];
  return has.filter(([, is]) => !is).map(([need]) => problem('check.director-lacks', { need }, { host }));
}
