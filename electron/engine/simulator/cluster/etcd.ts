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
export interface InitialMember {
  readonly name: string;
  readonly url: string;
}

/** The saved state of a simulated etcd cluster, besides its members and its data. The keys are stored names. */
export interface EtcdState {
  /**
   * Unique to this etcd cluster, unlike `id`, which is the same for clusters with the same initial members and token. That of a restored
   * one is `restored ID REVISION HASH`.
   */
  readonly key: string;
  /** The cluster id that etcd itself reports, hexadecimal. */
  readonly id: string;
  readonly token: string;
  /** The ids of members that have bootstrapped a data directory. */
  readonly born: readonly string[];
  /** Whether it ever had quorum. Until then nothing can be written. */
  readonly served: boolean;
  readonly leader?: string | undefined;
  readonly term: number;
}

/** A simulated etcd cluster with its members and data. Each member's data directory refers to it (`etcd/data-directory.ts`). */
export class Etcd {
  readonly key: string;
  readonly id: string;
  readonly token: string;
  readonly bootstrapped: Set<string>;
  hadQuorum: boolean;
  leader: string | undefined;
  term: number;
  readonly #members: EtcdMember[];

  constructor(
    { key, id, token, born: bootstrapped, served: hadQuorum, leader, term }: EtcdState,
    members: readonly EtcdMember[],
    readonly store: KubeStore,
  ) {
    this.key = key;
    this.id = id;
    this.token = token;
    this.bootstrapped = new Set(bootstrapped);
    this.hadQuorum = hadQuorum;
    this.leader = leader;
    this.term = term;
    this.#members = [...members];
  }

  get members(): readonly EtcdMember[] {
    return this.#members;
  }

  /** The index of the last entry in the Raft log. A restore starts a new log, however high the revision is. */
  get raftIndex(): number {
    const restoredRevision = Number(/^restored \w+ (\d+) /.exec(this.key)?.[1] ?? 0);
    return this.store.revision - restoredRevision + this.#members.length + this.term;
  }

  /** The members that count for quorum. */
  get voters(): readonly EtcdMember[] {
    return this.#members.filter(({ learner }) => !learner);
  }

  member(id: string): EtcdMember | undefined {
    return this.#members.find((member) => member.id === id);
  }

  findByPeerUrl(peerUrl: string): EtcdMember | undefined {
    return this.#members.find(({ peerUrls }) => peerUrls.includes(peerUrl));
  }

  /** Adds a member that has not started yet. `addedAt` is in seconds since the epoch. */
  add(peerUrl: string, learner: boolean, addedAt: number): EtcdMember {
    const member = { id: computeMemberId([peerUrl], '', addedAt), name: '', peerUrls: [peerUrl], clientUrls: [], learner };
    this.#members.push(member);
    return member;
  }

  /** Changes a member's entry in the list. */
  change(id: string, change: Partial<Omit<EtcdMember, 'id'>>): void {
    const index = this.#members.findIndex((member) => member.id === id);
    const member = this.#members[index];
    if (member) this.#members[index] = { ...member, ...change };
  }

  /** Removes a member permanently. */
  remove(id: string): void {
    const index = this.#members.findIndex((member) => member.id === id);
    if (index >= 0) this.#members.splice(index, 1);
  }
}

/** Creates an empty etcd with these members. */
export function createEtcd(initialMembers: readonly InitialMember[], token: string): Etcd {
  const members = initialMembers.map(({ name, url }) => ({
    id: computeMemberId([url], token),
    name,
    peerUrls: [url],
    clientUrls: [],
    learner: false,
  }));
  const id = computeClusterId(members.map((member) => member.id));
  return new Etcd({ key: randomUUID(), id, token, born: [], served: false, term: 1 }, members, new KubeStore());
}

// Modelled on etcd's server/etcdserver/api/membership (computeMemberID, genID). Ids are written as etcd writes them: hexadecimal.

const hashToId = (content: string | Buffer): string => createHash('sha1').update(content).digest().readBigUInt64BE().toString(16);

/**
 * The id of a member: a hash of its peer URLs and the token. So a member that took part in creating the etcd gets the same id
 * again after it lost its data. The id of a member that is added later also depends on the time in seconds.
 */
export const computeMemberId = (peerUrls: readonly string[], token: string, addedAt?: number): string =>
  hashToId([...peerUrls].sort().join('') + token + (addedAt ?? '').toString());

/** The id of an etcd: a hash of the ids of its first members. It does not depend on its data. */
export function computeClusterId(members: readonly string[]): string {
  const ids = members.map(idToBigInt).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  const bytes = Buffer.alloc(8 * ids.length);
  ids.forEach((id, i) => bytes.writeBigUInt64BE(id, 8 * i));
  return hashToId(bytes);
}

/** An id as a number in JSON, with 64 bits. */
export const idToBigInt = (id: string): bigint => BigInt(`0x${id}`);
