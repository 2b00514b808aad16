import { allOf, type Answer, type ControlPlanePart, controlPlaneParts, type MasterLoss } from '../cluster/health-report.ts';

/** Whether each component of one master works. An `Answer` is yes, no or unknown. */
export interface MasterComponentHealth {
  readonly host: string;
  /** Its etcd member is a voting member, and has a leader. */
  readonly votes: Answer;
  readonly apiServer: Answer;
  readonly scheduler: Answer;
  readonly controllerManager: Answer;
  /** Requests to the endpoint can reach it: it can take the VIP, or is in the load balancer's pool. */
  readonly takesTraffic: Answer;
  /** Its load balancer forwards requests to the other API servers. */
  readonly forwards: Answer;
  /** The other host whose etcd member is the only one that its API server uses. */
  readonly etcdOn?: string | undefined;
}

export interface ControlPlane {
  readonly masters: readonly MasterComponentHealth[];
  /** The number of voters in etcd's member list, whether they answer or not. */
  readonly voters: number;
  /** How many of them are on none of these hosts, so that their state is unknown. */
  readonly unseenVoters?: number;
  /** The nodes with a Ready CoreDNS pod, by their names in the spec; `any` (always passes) if the cluster has no CoreDNS. */
  readonly dns: readonly string[] | 'any' | 'unknown';
  readonly cuts?: Cuts;
}

type Link = { readonly from: string; readonly to: string };

/** The blocked paths that decide a failover. */
export interface Cuts {
  /** Between etcd members. One direction is enough: the other member goes on writing to a stream that no longer arrives. */
  readonly peers: readonly Link[];
  /** From workers to API servers. */
  readonly clients: readonly Link[];
  /** How workers reach an API server: by a VIP on a master, by their own choice, or by a load balancer that hides them. */
  readonly through: { readonly holders: readonly string[] } | 'any-master' | 'balancer';
}

/** Whether all workers would reach the API, if these masters could serve it. */
function reachesEndpoint({ clients, through }: Cuts, serving: readonly string[]): Answer {
  const blocked = (worker: string) => serving.filter((host) => clients.some(({ from, to }) => from === worker && to === host));
  if (typeof through === 'string')
    return through === 'any-master' && clients.some(({ from }) => blocked(from).length === serving.length) ? 'no' : 'yes';
  // the VIP stays with its holder; which of the others would take it is open
  const holders = serving.filter((host) => through.holders.includes(host));
  const reachable = (holders.length > 0 ? holders : serving).map((host) => !clients.some(({ to }) => to === host));
  return reachable.every(Boolean) ? 'yes' : reachable.includes(true) ? 'unknown' : 'no';
}

const anyOf = (answers: readonly Answer[]): Answer =>
  answers.includes('yes') ? 'yes' : answers.includes('unknown') ? 'unknown' : 'no';

/** Which components would still work without these masters. */
export function componentsWithout(
  { masters, voters, unseenVoters = 0, dns, cuts }: ControlPlane,
  lost: readonly string[],
): Record<ControlPlanePart, Answer> {
  const remaining = masters
    .filter(({ host }) => !lost.includes(host))
    .map((one): MasterComponentHealth =>
      one.etcdOn !== undefined && lost.includes(one.etcdOn) ? { ...one, apiServer: 'no' } : one,
    );
  const anyMasterHas = (select: (master: MasterComponentHealth) => readonly Answer[]): Answer =>
    anyOf(remaining.map((master) => allOf(select(master))));
  const isCut = (a: string, b: string): boolean => cuts?.peers.some(({ from, to }) => from === a && to === b) === true;
  const hasQuorum = (...answers: Answer[]): boolean => {
    const members = remaining.filter(({ votes }) => answers.includes(votes)).map(({ host }) => host);
    const followings = members.map((leader) => members.filter((one) => !isCut(leader, one) && !isCut(one, leader)).length);
    return Math.max(0, ...followings) + (answers.includes('unknown') ? unseenVoters : 0) > voters / 2;
  };
  const anyApiServer = anyMasterHas(({ apiServer }) => [apiServer]);
  const servesEndpoint = ({ takesTraffic, apiServer, forwards }: MasterComponentHealth): Answer =>
    allOf([takesTraffic, anyOf([apiServer, allOf([forwards, anyApiServer])])]);
  const serving = remaining.filter((master) => servesEndpoint(master) !== 'no').map(({ host }) => host);
  // a worker that is cut off now is a finding of its own, and no outage of the endpoint
  const isReached = cuts && lost.length > 0 ? reachesEndpoint(cuts, serving) : 'yes';
  return {
    quorum: hasQuorum('yes') ? 'yes' : hasQuorum('yes', 'unknown') ? 'unknown' : 'no',
    'api-server': anyApiServer,
    endpoint: allOf([anyOf(remaining.map(servesEndpoint)), isReached]),
    // the scheduler and the controller manager talk only to the API server on their own master
    scheduler: anyMasterHas(({ scheduler, apiServer }) => [scheduler, apiServer]),
    'controller-manager': anyMasterHas(({ controllerManager, apiServer }) => [controllerManager, apiServer]),
    dns: dns === 'unknown' ? dns : dns === 'any' || dns.some((host) => !lost.includes(host)) ? 'yes' : 'no',
  };
}

/** For each master, whether the cluster would work without it. */
export const assessMasterLosses = (plane: ControlPlane): MasterLoss[] =>
  plane.masters.map(({ host }) => {
    const parts = componentsWithout(plane, [host]);
    const survives = allOf(Object.values(parts));
    const lostOrUnknownComponents = survives === 'yes' ? [] : controlPlaneParts.filter((part) => parts[part] === survives);
    return { host, survives, lacks: lostOrUnknownComponents };
  });

/** The maximum number of simultaneous losses that is checked, to bound the combinations. */
const maxLosses = 3;

/** How many masters the cluster can lose at once, whichever they are. */
export function countTolerableLosses(plane: ControlPlane): number {
  const hosts = plane.masters.map(({ host }) => host);
  const survives = (lost: readonly string[], from: number, remainingLosses: number): boolean =>
    remainingLosses === 0
      ? allOf(Object.values(componentsWithout(plane, lost))) === 'yes'
      : hosts.slice(from).every((host, index) => survives([...lost, host], from + index + 1, remainingLosses - 1));
  let count = 0;
  while (count < Math.min(maxLosses, hosts.length - 1) && survives([], 0, count + 1)) count++;
  return count;
}
