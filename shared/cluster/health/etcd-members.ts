import { z } from 'zod';
import { type EtcdMemberName, etcdPeerUrl } from '../../model/etcd-member.ts';
import type { EtcdMember } from '../../model/observed.ts';
import type { EtcdClientPki } from '../../plan/resources/health-check.ts';
import { etcdctl } from './etcd.ts';
import { parseEtcdctlJson, formatMemberId, uint64Text, printable } from './etcd-json.ts';

// `etcdctl -w json` prints the messages in etcd's rpc.proto.

/** Queries the member on this host for the list of members, which requires a quorum. */
export const etcdMembersQuery = (pki: EtcdClientPki) => [...etcdctl(pki), 'member', 'list', '-w', 'json'];

const memberListSchema = z.object({
  header: z.object({ member_id: uint64Text.default('0') }).default({ member_id: '0' }),
  members: z
    .array(
      z.object({
        ID: uint64Text,
        name: printable(100).default(''),
        peerURLs: z.array(printable(200)).max(10).default([]),
        isLearner: z.boolean().default(false),
      }),
    )
    .max(50),
});

/** Parses the output of `etcdMembersQuery`, sorted by id; undefined if etcd did not answer. */
export function parseEtcdMembers(output: string): EtcdMember[] | undefined {
  return memberListSchema
    .safeParse(parseEtcdctlJson(output))
    .data?.members.map(({ ID, name, peerURLs, isLearner }) => ({
      id: formatMemberId(ID),
      name,
      peerAddresses: peerURLs.map((url) => /^https?:\/\/([^/:]+|\[[^\]]+\]):\d+$/.exec(url)?.[1] ?? url),
      learner: isLearner,
    }))
    .sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** The id of the member that answered `etcdMembersQuery`. */
export function parseRespondingMemberId(output: string): string | undefined {
  const id = memberListSchema.safeParse(parseEtcdctlJson(output)).data?.header.member_id;
  return id === undefined ? undefined : formatMemberId(id);
}

/** Members in the format of ETCD_INITIAL_CLUSTER. */
export const initialCluster = (memberNames: readonly EtcdMemberName[]): string =>
  memberNames.map(({ name, address }) => `${name}=${etcdPeerUrl(address)}`).join(',');

/** The ETCD_INITIAL_CLUSTER of a joining member: the listed members, and itself with its future name. */
export const initialClusterWith = (joining: EtcdMemberName, listed: readonly EtcdMember[]): string =>
  initialCluster([
    ...listed.flatMap(({ name, peerAddresses: [address = ''] }) => (address === joining.address ? [] : [{ name, address }])),
    joining,
  ]);
