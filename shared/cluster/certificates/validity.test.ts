import { describe, expect, test } from 'vitest';
import { lengthOf, termOf, terms } from './validity.ts';

const DAY = 86_400_000;
const made = Date.parse('2026-03-01T08:00:00Z');
const times = (from: number, to: number) => ({
  notBefore: new Date(made + from * DAY).toISOString(),
  notAfter: new Date(made + to * DAY).toISOString(),
});
const authority = times(-1, 3650);

describe('the validity of a certificate', () => {
  test.each([
    ['Barque', times(-1, 365), 365],
    ['the controller manager', times(-0.004, 364.996), 365],
    ['kubeadm, long after its CA was made', times(-1, 1365), 365],
  ])('is as specified if %s made it', (_, certificate, days) => {
    expect(lengthOf(certificate, days, authority)).toBe('as-specified');
  });

  test('is as specified if it expires together with its CA', () => {
    expect(lengthOf(times(700, 3650), 3650, authority)).toBe('as-specified');
    expect(lengthOf(times(700, 3649), 3650, authority)).toBe('shorter');
  });

  test('is found to be shorter or longer by a day', () => {
    expect(lengthOf(times(10, 375), 3650, authority)).toBe('shorter');
    expect(lengthOf(times(10, 374), 365, authority)).toBe('shorter');
    expect(lengthOf(times(10, 375), 90, authority)).toBe('longer');
    expect(lengthOf(times(10, 377.1), 365, authority)).toBe('longer');
    expect(lengthOf(times(-1, 3650), 3650)).toBe('as-specified');
  });
});

test('the offered terms are recognised by their days, and no others are', () => {
  expect(Object.values(terms).map(termOf)).toEqual(Object.keys(terms));
  expect(termOf({ authorities: 3650, leaves: 90 })).toBeUndefined();
});
