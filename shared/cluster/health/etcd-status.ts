import { z } from 'zod';
import { type EtcdAlarm, etcdAlarm } from '../../model/observed.ts';
import { formatMemberId, parseEtcdctlJson, printable, uint64Text } from './etcd-json.ts';

// Source: https://etcd.io/docs/v3.6/op-guide/maintenance/. Under an alarm `endpoint status` succeeds and lists it among its
// errors, as `memberID:13668033151171901709 alarm:NOSPACE`; `endpoint health` fails.

/** The alarms named in etcd's error messages. */
export const parseEtcdAlarms = (errors: readonly string[]): EtcdAlarm[] =>
  etcdAlarm.options.filter((alarm) => errors.some((error) => error.includes(alarm)));

// etcdctl's `-w json` prints the messages of etcd's rpc.proto, with Go's field names in `endpoint status`. Go leaves out zeros.
const [id, bytes] = [uint64Text.default('0'), z.coerce.number().int().min(0)];
const memberStatus = z
  .object({
    Endpoint: z.string().default(''),
    Status: z.object({
      header: z.object({ cluster_id: id, member_id: uint64Text, revision: id }),
      version: printable(40).default(''),
      dbSize: bytes.default(0),
      dbSizeInUse: bytes.optional(),
      // negative if the quota is switched off
      dbSizeQuota: z.coerce.number().int().default(0),
      errors: z.array(z.string()).default([]),
      leader: id,
      isLearner: z.boolean().default(false),
      raftAppliedIndex: id,
    }),
  })
  .transform(({ Endpoint, Status: { header, errors, leader, ...fields } }) => ({
    ...fields,
    endpoint: Endpoint,
    id: formatMemberId(header.member_id),
    clusterId: header.cluster_id,
    revision: header.revision,
    alarms: parseEtcdAlarms(errors),
    hasLeader: leader !== '0',
    leads: leader === header.member_id,
  }));
const statuses = z.array(memberStatus).max(50);

/** Parses the output of `endpoint status -w json`; undefined if etcd did not answer. */
export const parseEtcdStatus = (output: string) => statuses.safeParse(parseEtcdctlJson(output)).data;
