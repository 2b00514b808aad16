import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised after a long list of members', () => {
  const log =
    '{"level":"fatal","msg":"discovery failed","error":"error validating peerURLs {ClusterID:2d930058afce3800 Members:[&{ID:313ec3b8e990ea02 RaftAttributes:{PeerURLs:[https://10.0.0.11:2380] IsLearner:false} Attributes:{Name:m1 ClientURLs:[https://10.0.0.11:2379]}}] RemovedMemberIDs:[]}: member count is unequal"}';
  expect(recognised(log)).toEqual(['etcd-members-differ']);
  expect(recognised('{"level":"info","msg":"added member","added-peer-peer-urls":["https://10.0.0.11:2380"]}')).not.toContain(
    'etcd-members-differ',
  );
});
