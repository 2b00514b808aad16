import { testCauses } from './recognised.fixture.ts';

testCauses([
  {
    id: 'etcd-full',
    title: 'is distinguished from a full disk',
    matches: [
      [
        'kubelet[1495]: W1204 11:17:02.533588    1495 status_manager.go:446] Failed to update status for pod "custom-pod-A": etcdserver: mvcc: database space exceeded',
      ],
    ],
    ignores: ['etcdserver: mvcc: required revision has been compacted'],
  },
  {
    id: 'etcd-data-damaged',
    title: 'is recognised in old and new versions',
    matches: [
      ['etcdserver: read wal error (walpb: crc mismatch) and cannot be repaired'],
      [
        '{"level":"fatal","msg":"discovery failed","error":"wal: max entry size limit exceeded, recBytes: 8060, fileSize(23445504) - offset(23444536) - padBytes(4) = entryLimit(964)"}',
      ],
    ],
    ignores: ['{"level":"info","msg":"created a new WAL segment","path":"/var/lib/etcd/member/wal/x.wal"}'],
  },
  {
    id: 'etcd-data-gone',
    title: 'names the member',
    matches: [
      [
        '{"level":"fatal","ts":"2024-03-31T06:04:27.129434Z","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"member 21cdb8e5d2d72088 has already been bootstrapped"}',
        '21cdb8e5d2d72088',
      ],
    ],
    ignores: ['{"level":"info","msg":"server has been already initialized","data-dir":"/var/lib/etcd","dir-type":"member"}'],
  },
  {
    id: 'etcd-other-cluster',
    title: 'is recognised in old and new versions',
    matches: [
      [
        '{"level":"warn","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"2c506e52bc451d34","error":"cluster ID mismatch"}',
      ],
      [
        'etcd[7535]: request sent was ignored (cluster ID mismatch: peer[9c64eb1dbc4fc47e]=f220db43b21e2af0, local=2d3173185977a3e4)',
      ],
    ],
    ignores: ['{"level":"info","msg":"added member","cluster-id":"f220db43b21e2af0"}'],
  },
  {
    id: 'etcd-members-differ',
    title: 'is recognised after a long list of members',
    matches: [
      [
        '{"level":"fatal","msg":"discovery failed","error":"error validating peerURLs {ClusterID:2d930058afce3800 Members:[&{ID:313ec3b8e990ea02 RaftAttributes:{PeerURLs:[https://10.0.0.11:2380] IsLearner:false} Attributes:{Name:m1 ClientURLs:[https://10.0.0.11:2379]}}] RemovedMemberIDs:[]}: member count is unequal"}',
      ],
    ],
    ignores: ['{"level":"info","msg":"added member","added-peer-peer-urls":["https://10.0.0.11:2380"]}'],
  },
  {
    id: 'etcd-member-removed',
    title: "is recognised by the member's own message",
    matches: [
      [
        '{"level":"warn","msg":"server error","error":"the member has been permanently removed from the cluster"}\n{"level":"warn","msg":"data-dir used by this member must be removed"}',
      ],
    ],
    ignores: ['{"level":"info","msg":"removed member","removed-remote-peer-id":"21cdb8e5d2d72088"}'],
  },
  {
    id: 'etcd-older',
    title: 'is recognised by the refusal to start, not by a version update',
    matches: [
      ['membership: cluster cannot be downgraded (current version: 3.0.17 is lower than determined cluster version: 3.1).'],
    ],
    ignores: ['membership: updated the cluster version from 3.0 to 3.1'],
  },
  {
    id: 'etcd-certificate-refused',
    title: 'is not recognised in every rejected connection',
    matches: [
      [
        '{"level":"warn","caller":"embed/config_logging.go:169","msg":"rejected connection","remote-addr":"172.25.143.104:40124","server-name":"m1","error":"remote error: tls: bad certificate"}',
      ],
    ],
    ignores: ['{"level":"warn","msg":"rejected connection","remote-addr":"10.0.0.12:40124","error":"EOF"}'],
  },
  {
    id: 'etcd-slow-disk',
    title: "is recognised by the leader's missed heartbeats, not by one slow request",
    matches: [
      [
        '{"level":"warn","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"88ms"}',
      ],
    ],
    ignores: ['{"level":"warn","msg":"apply request took too long","took":"138.497741ms","expected-duration":"100ms"}'],
  },
  {
    id: 'etcd-no-quorum',
    title: "is recognised by etcd's answer without a leader",
    matches: [
      [
        '{"level":"warn","msg":"retrying of unary invoker failed","error":"rpc error: code = Unavailable desc = etcdserver: unhealthy cluster"}',
      ],
    ],
    ignores: ['raft: 6ded1464e9850d91 became follower at term 7'],
  },
]);
