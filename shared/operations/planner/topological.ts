import type { Step } from '../../plan/plan.ts';

/** Sorts steps so that each comes after all that it needs; otherwise their order stays. Takes linear time. */
export function sortTopologically(steps: readonly Step[]): Step[] {
  const byId = new Map(steps.map((s) => [s.id, s]));
  const waiting = new Map(steps.map((s) => [s.id, s.needs.length]));
  const dependants = new Map<string, Step[]>();
  for (const s of steps) {
    for (const need of s.needs) {
      if (!byId.has(need)) throw new Error(`${s.id} needs ${need}, which is not in the plan`);
      const list = dependants.get(need);
      if (list) list.push(s);
      else dependants.set(need, [s]);
    }
  }
  const sorted: Step[] = steps.filter((s) => s.needs.length === 0);
  for (const s of sorted) {
    for (const dependant of dependants.get(s.id) ?? []) {
      const remaining = (waiting.get(dependant.id) ?? 0) - 1;
      waiting.set(dependant.id, remaining);
      if (remaining === 0) sorted.push(dependant);
    }
  }
  if (sorted.length !== steps.length) throw new Error('the plan has a cycle');
  return sorted;
}
