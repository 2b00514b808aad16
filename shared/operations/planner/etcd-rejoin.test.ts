import { expect, it } from 'vitest';
import { formatContent } from '../../model/content.ts';
import { withJoinSettings } from './etcd-rejoin.ts';

const members = '<etcd.members>';
const rewrite = (settings: string) => formatContent(withJoinSettings(settings, { name: 'm1', address: '10.0.0.11' }));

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
  expect(rewrite(before)).toBe(after);
  expect(rewrite(after)).toBe(after);
});
