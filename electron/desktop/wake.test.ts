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
  it('blocks system sleep once during a run, and allows it again afterwards', () => {
    const power = fakeBlocker();
    const setBusy = createSuspendBlocker(power);
    expect(power.active.size).toBe(0);
    setBusy(true);
    setBusy(true);
    expect(power.active.size).toBe(1);
    setBusy(false);
    expect(power.active.size).toBe(0);
  });

  it("blocks system sleep again for each run, even if Electron's blocker id is 0", () => {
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
