import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it("is recognised by the member's own message", () => {
  const log = [
    '{"level":"warn","msg":"server error","error":"the member has been permanently removed from the cluster"}',
    '{"level":"warn","msg":"data-dir used by this member must be removed"}',
  ].join('\n');
  expect(recognised(log)).toEqual(['etcd-member-removed']);
  expect(recognised('{"level":"info","msg":"removed member","removed-remote-peer-id":"21cdb8e5d2d72088"}')).not.toContain(
    'etcd-member-removed',
  );
});
