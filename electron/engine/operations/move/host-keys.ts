// known_hosts is indexed by address. During a move, a node's key is that in the request, whatever the file has for its new address.
import { problem, type Problem } from '../../../../shared/problems/problem.ts';
import type { MovingHost } from '../../../../shared/operations/move/request.ts';
import { changeKnownHosts, fingerprint, formatKnownHost, type HostKeys, parseKnownHostLines } from '../../ssh/host-keys.ts';
import { chooseSalt, findHostEntries, parseKnownHost } from '../../ssh/known-hosts.ts';
import { hostId } from '../../ssh/trusted-keys.ts';

/** Expects each node's keys at its new address. A node without keys, and a bastion, are checked as usual. */
export function expectMovedKeys(stored: HostKeys, hosts: readonly MovingHost[]): HostKeys {
  const expected = new Map(hosts.flatMap(({ to, hostKeys }) => (hostKeys.length > 0 ? [[hostId(to), hostKeys]] : [])));
  return {
    ...stored,
    types: (id) => expected.get(id)?.map(({ type }) => type) ?? stored.types(id),
    check: (id, type, key) => {
      const [first, ...more] = expected.get(id) ?? [];
      if (first === undefined) return stored.check(id, type, key);
      return [first, ...more].some((one) => one.key === key) ? 'known' : { changed: fingerprint(first.key) };
    },
  };
}

/** The nodes that have the key with this fingerprint. Clones of one machine may share theirs. */
export const findKeyOwners = (hosts: readonly MovingHost[], found: unknown): MovingHost[] =>
  hosts.filter(({ hostKeys }) => hostKeys.some(({ key }) => fingerprint(key) === found));

/** Says who has answered, if a connection failed for its host key. */
export function explainHostKey(cause: Problem, hosts: readonly MovingHost[]): Problem {
  const { code, params, host } = cause;
  const address = String(params['address']);
  if (code !== 'ssh.host-key-changed' || !hosts.some(({ name, to }) => name === host && to.address === address)) return cause;
  const [owner] = findKeyOwners(hosts, params['found']);
  return owner
    ? problem('move.wrong-host', { address, node: owner.name }, { host })
    : problem('move.unknown-host', { address, by: 'key' }, { host });
}

/** Stores the nodes' keys under their new addresses, and forgets the old ones, in one write. It can be repeated. */
export async function moveHostKeys(file: string, hosts: readonly MovingHost[]): Promise<void> {
  const moved = hosts.filter(({ from, to, hostKeys }) => hostKeys.length > 0 && hostId(from) !== hostId(to));
  if (moved.length === 0) return;
  // a node without keys in the request may have been trusted at its new address meanwhile
  const trustedSince = new Set(hosts.filter(({ hostKeys }) => hostKeys.length === 0).map(({ to }) => hostId(to)));
  const ids = moved.flatMap(({ from, to }) => [hostId(from), hostId(to)]).filter((id) => !trustedSince.has(id));
  await changeKnownHosts(file, (lines) => {
    const entries = parseKnownHostLines(lines);
    const outdated = new Set(ids.flatMap((id) => findHostEntries(entries, id).map((entry) => entry.hosts)));
    const salt = chooseSalt(entries);
    return [
      ...lines.filter((line) => {
        const entry = parseKnownHost(line);
        return entry === undefined || entry.marker !== undefined || !outdated.has(entry.hosts);
      }),
      ...moved.flatMap(({ to, hostKeys }) => hostKeys.map(({ type, key }) => formatKnownHost(hostId(to), type, key, salt))),
    ];
  });
}
