import { expect, it } from 'vitest';
import { availabilityLines, longestOutage, mostOutages, type Sample, Tally } from './availability.ts';

/** One sample every 100 ms: + succeeds, - fails, ? was not sent, and a space is no answer yet. */
function tallied(samples: string) {
  const tally = new Tally('api', 100, 0);
  const kinds: Record<string, Sample> = { '+': 'ok', '-': 'failed', '?': 'unsent' };
  samples.split('').forEach((sign, at) => kinds[sign] && tally.add(kinds[sign], (at + 1) * 100));
  return tally.result(samples.length * 100);
}

it.each([
  ['++++', 4, 0, 0],
  ['++-++', 5, 1, 0],
  ['++-----++', 9, 5, 500],
  ['++     ++', 4, 0, 500],
  ['++?????++', 4, 0, 0],
  ['++--???++', 6, 2, 500],
  ['++------', 8, 6, 500],
  ['------', 6, 6, 500],
])('%j: %i sent, %i failed, away for %i ms', (samples, sent, failed, away) => {
  const result = tallied(samples);
  expect([result.sent, result.failed, longestOutage(result)]).toEqual([sent, failed, away]);
});

it('keeps the longest of very many outages, and finds those of a time', () => {
  const result = tallied(`+------${'+---'.repeat(300)}+`);
  expect([result.outages.length, longestOutage(result), longestOutage(result, { from: 900, to: 200_000 })]).toEqual([
    mostOutages,
    600,
    300,
  ]);
});

it('never reports what was not measured as available', () => {
  expect(availabilityLines([tallied('????')], 'en')[0]).toContain('not measured');
});
