import { expect, it } from 'vitest';
import { withJoinSettings } from './etcd-member.ts';

const members = 'm1=https://10.0.0.11:2380,m2=https://10.0.0.12:2380';

it.each([
  [
    'an environment file',
    'ETCD_INITIAL_CLUSTER_STATE=new\nETCD_INITIAL_CLUSTER=m1=x\nETCD_INITIAL_CLUSTER_TOKEN=t\nETCD_EDITED=1\n',
    `ETCD_INITIAL_CLUSTER=${members}\nETCD_INITIAL_CLUSTER_STATE=existing\nETCD_INITIAL_CLUSTER_TOKEN=t\nETCD_EDITED=1\n`,
  ],
  [
    "the first master's manifest, which has no --initial-cluster-state",
    '    - etcd\n    - "--initial-cluster=m1=x"\n    - --edited=1\n',
    `    - etcd\n    - --initial-cluster=${members}\n    - --initial-cluster-state=existing\n    - --edited=1\n`,
  ],
])('configures a rebuilt etcd member to join the existing cluster and keeps manual edits, in %s', (_, before, after) => {
  expect(withJoinSettings(before, members)).toBe(after);
  expect(withJoinSettings(after, members)).toBe(after);
});
