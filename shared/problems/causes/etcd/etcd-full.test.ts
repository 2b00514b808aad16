import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is distinguished from a full disk', () => {
  const log =
    'kubelet[1495]: W1204 11:17:02.533588    1495 status_manager.go:446] Failed to update status for pod "custom-pod-A": etcdserver: mvcc: database space exceeded';
  expect(recognised(log)).toEqual(['etcd-full']);
  expect(recognised('etcdserver: mvcc: required revision has been compacted')).not.toContain('etcd-full');
});
