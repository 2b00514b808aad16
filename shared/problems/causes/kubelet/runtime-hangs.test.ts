import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it("is recognised by the node's condition", () => {
  const log =
    'E0413 10:53:52.844381    3263 kubelet.go:2055] "Skipping pod synchronization" err="PLEG is not healthy: pleg was last seen active 3m3.928932625s ago; threshold is 3m0s"';
  expect(recognised(log)).toEqual(['runtime-hangs']);
  expect(recognised('SyncLoop (PLEG): event for pod')).not.toContain('runtime-hangs');
});
