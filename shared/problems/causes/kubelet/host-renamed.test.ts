import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names both host names', () => {
  const log =
    'E0706 08:58:04.495142  125323 kubelet_node_status.go:95] "Unable to register node with API server" err="nodes \\"new.local\\" is forbidden: node \\"old\\" is not allowed to modify node \\"new.local\\"" node="new.local"';
  expect(recognised(log)).toEqual(['host-renamed', 'old', 'new.local']);
  expect(recognised('nodes "new.local" not found')).not.toContain('host-renamed');
});
