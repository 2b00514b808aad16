import { randomUUID, createHash } from 'node:crypto';
import { KubeStore } from './kube-store.ts';

/** An entry in the list of members. */
export interface EtcdMember {
  /** Hexadecimal, as etcd prints it. */
  readonly id: string;
  readonly name: string;
  readonly peerUrls: readonly string[];
  /** Empty until the member has started for the first time. */
  readonly clientUrls: readonly string[];
  readonly learner: boolean;
}

/** A member in ETCD_INITIAL_CLUSTER. */
export interface Founder {
  readonly name: string;
  readonly url: string;
}

/** The saved state of an etcd, besides its members and its data. */
export interface EtcdState {
  /** Distinguishes it from every other etcd of these hosts, even from one with the same members and token. */
  readonly key: string;
  /** The cluster id that etcd itself reports, hexadecimal. */
  readonly id: string;
  readonly token: string;
  /** The ids of members that have had data. */
  readonly born: readonly string[];
  /** Whether it ever had a majority. Until then nothing can be written. */
  readonly served: boolean;
  readonly leader?: string | undefined;
  readonly term: number;
}

/** An etcd with its members and its data. The data directory of each member refers to it (see `etcd/data-directory.ts`). */
export class Etcd {
  readonly key: string;
  readonly id: string;
  readonly token: string;
  readonly born: Set<string>;
  served: boolean;
  leader: string | undefined;
  term: number;
  readonly #members: EtcdMember[];

  constructor(
    state: EtcdState,
    members: readonly EtcdMember[],
    readonly store: KubeStore,
  ) {
    this.key = state.key;
    this.id = state.id;
    this.token = state.token;
    this.born = new Set(state.born);
    this.served = state.served;
    this.leader = state.leader;
    this.term = state.term;
    this.#members = [...members];
  }

  get members(): readonly EtcdMember[] {
    return this.#members;
  }

  /** The members that count for a majority. */
  get voters(): readonly EtcdMember[] {
    return this.#members.filter(({ learner }) => !learner);
  }

  member(id: string): EtcdMember | undefined {
    return this.#members.find((member) => member.id === id);
  }

  memberAt(peerUrl: string): EtcdMember | undefined {
    return this.#members.find(({ peerUrls }) => peerUrls.includes(peerUrl));
  }

  /** Adds a member that has not started yet. `added` is in seconds since the epoch. */
  add(peerUrl: string, learner: boolean, added: number): EtcdMember {
    const member = { id: memberId([peerUrl], '', added), name: '', peerUrls: [peerUrl], clientUrls: [], learner };
    this.#members.push(member);
    return member;
  }

  /** Changes a member's entry in the list. */
  change(id: string, change: Partial<Omit<EtcdMember, 'id'>>): void {
    const at = this.#members.findIndex((member) => member.id === id);
    const member = this.#members[at];
    if (member) this.#members[at] = { ...member, ...change };
  }

  /** Removes a member permanently. */
  remove(id: string): void {
    const at = this.#members.findIndex((member) => member.id === id);
    if (at >= 0) this.#members.splice(at, 1);
  }
}

/** Creates an empty etcd with these members. */
export function foundEtcd(founders: readonly Founder[], token: string): Etcd {
  const members = founders.map(({ name, url }) => ({
    id: memberId([url], token),
    name,
    peerUrls: [url],
    clientUrls: [],
    learner: false,
  }));
  const id = clusterId(members.map((member) => member.id));
  return new Etcd({ key: randomUUID(), id, token, born: [], served: false, term: 1 }, members, new KubeStore());
}

// Facts: etcd's server/etcdserver/api/membership (computeMemberID, genID). Ids are written as etcd writes them: hexadecimal.

const idOf = (content: string | Buffer): string => createHash('sha1').update(content).digest().readBigUInt64BE().toString(16);

/**
 * The id of a member: a hash of its peer URLs and the token. So a member that took part in creating the etcd gets the same id
 * again after it lost its data. The id of a member that is added later also depends on the time in seconds.
 */
export const memberId = (peerUrls: readonly string[], token: string, added?: number): string =>
  idOf([...peerUrls].sort().join('') + token + (added ?? '').toString());

/** The id of an etcd: a hash of the ids of its first members. It does not depend on its data. */
export function clusterId(members: readonly string[]): string {
  const ids = members.map(asNumber).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  const bytes = Buffer.alloc(8 * ids.length);
  ids.forEach((id, i) => bytes.writeBigUInt64BE(id, 8 * i));
  return idOf(bytes);
}

/** An id as a number in JSON, with 64 bits. */
export const asNumber = (id: string): bigint => BigInt(`0x${id}`);
