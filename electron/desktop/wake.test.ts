import { describe, expect, it } from 'vitest';
import { createSuspendBlocker } from './wake.ts';

/** A blocker that records its active blocks. */
function fakeBlocker() {
  const active = new Set<number>();
  let next = 0;
  return {
    active,
    start: () => {
      active.add(next);
      return next++;
    },
    stop: (id: number) => active.delete(id),
  };
}

describe('the suspend blocker', () => {
  it('holds a single block during a run and releases it afterwards', () => {
    const power = fakeBlocker();
    const setBusy = createSuspendBlocker(power);
    expect(power.active.size).toBe(0);
    setBusy(true);
    setBusy(true);
    expect(power.active.size).toBe(1);
    setBusy(false);
    expect(power.active.size).toBe(0);
  });

  it("blocks again for each run, even if a block's id is 0", () => {
    const power = fakeBlocker();
    const setBusy = createSuspendBlocker(power);
    for (const round of [0, 1]) {
      setBusy(true);
      expect([...power.active]).toEqual([round]);
      setBusy(false);
    }
    setBusy(false);
    expect(power.active.size).toBe(0);
  });
});
