import { labFromEnvironment, list } from '../../lab/lab.ts';
import { listMissingPrerequisites, say, terminationSignal } from '../../lab/play.ts';
import { openStage, ReportedFailure } from '../../lab/scenarios/stage.ts';
import { nameOf } from './part.ts';
import { selectParts } from './parts.ts';
import { describeOrigin, saveResult } from './results.ts';

/** Measures parts of the table in docs/performance.md and records each as soon as it has ended. @returns whether all could be measured */
export async function measureTable(selectors: readonly string[], runs: number): Promise<boolean> {
  const selected = selectParts(selectors);
  const interrupted = terminationSignal();
  if (selected.some(({ needsLab }) => needsLab)) {
    const missing = await listMissingPrerequisites(interrupted);
    if (missing.length > 0) throw new TypeError(`this machine has no ${missing.join(', ')}`);
    const lab = labFromEnvironment();
    if ((await list(lab).catch(() => [])).length > 0) throw new TypeError(`a lab is up in ${lab.root}: npm run lab -- down`);
  }
  const origin = describeOrigin();
  let failures = 0;
  for (const part of selected) {
    if (interrupted.aborted) return false;
    // stops the processes that a failed measurement has left
    const finished = new AbortController();
    const stage = openStage(AbortSignal.any([interrupted, finished.signal, AbortSignal.timeout(runs * 30 * 60_000)]), say);
    try {
      const figures = await stage.step(nameOf(part), () => part.measure(stage, runs));
      for (const [name, all = []] of Object.entries(figures))
        say(`        ${name}: ${all.map((one) => one.toFixed(2)).join(', ')} s`);
      saveResult(nameOf(part), { ...origin, figures });
      failures += stage.failures().length;
    } catch (error) {
      if (!(error instanceof ReportedFailure)) throw error;
      failures++;
    } finally {
      finished.abort();
      await stage.close();
    }
  }
  return failures === 0;
}
