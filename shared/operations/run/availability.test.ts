import { expect, it } from 'vitest';
import { availabilityLines, longestOutage, maxOutages, type Sample, AvailabilityTracker } from './availability.ts';

/** One sample every 100 ms: + succeeds, - fails, ? was not sent, and a space is no answer yet. */
function tallySamples(samples: string) {
  const tally = new AvailabilityTracker('api', 100, 0);
  const kinds: Record<string, Sample> = { '+': 'ok', '-': 'failed', '?': 'unsent' };
  samples.split('').forEach((symbol, index) => kinds[symbol] && tally.add(kinds[symbol], (index + 1) * 100));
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
])('counts the probe samples %j as %i sent, %i failed and %i ms of downtime', (samples, sent, failed, downtimeMs) => {
  const result = tallySamples(samples);
  expect([result.sent, result.failed, longestOutage(result)]).toEqual([sent, failed, downtimeMs]);
});

it('keeps only the longest outages, and finds the longest within an interval', () => {
  const result = tallySamples(`+------${'+---'.repeat(300)}+`);
  expect([result.outages.length, longestOutage(result), longestOutage(result, { from: 900, to: 200_000 })]).toEqual([
    maxOutages,
    600,
    300,
  ]);
});

it('never reports unmeasured availability as available', () => {
  expect(availabilityLines([tallySamples('????')], 'en')[0]).toContain('not measured');
});
