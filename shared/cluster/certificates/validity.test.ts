import { describe, expect, test } from 'vitest';
import { compareValidity, findValidityPreset, validityPresets } from './validity.ts';

const DAY = 86_400_000;
const issuedAt = Date.parse('2026-03-01T08:00:00Z');
const period = (from: number, to: number) => ({
  notBefore: new Date(issuedAt + from * DAY).toISOString(),
  notAfter: new Date(issuedAt + to * DAY).toISOString(),
});
const authority = period(-1, 3650);

describe('the validity period of a certificate', () => {
  test.each([
    ['Barque', period(-1, 365), 365],
    ['the controller manager', period(-0.004, 364.996), 365],
    ['kubeadm, long after its CA was created', period(-1, 1365), 365],
  ])('matches the spec if issued by %s', (_, certificate, days) => {
    expect(compareValidity(certificate, days, authority)).toBe('as-specified');
  });

  test('matches the spec if it is capped by the CA’s expiry', () => {
    expect(compareValidity(period(700, 3650), 3650, authority)).toBe('as-specified');
    expect(compareValidity(period(700, 3649), 3650, authority)).toBe('shorter');
  });

  test('is reported as shorter or longer if it is off by a day', () => {
    expect(compareValidity(period(10, 375), 3650, authority)).toBe('shorter');
    expect(compareValidity(period(10, 374), 365, authority)).toBe('shorter');
    expect(compareValidity(period(10, 375), 90, authority)).toBe('longer');
    expect(compareValidity(period(10, 377.1), 365, authority)).toBe('longer');
    expect(compareValidity(period(-1, 3650), 3650)).toBe('as-specified');
  });
});

test('recognises the wizard’s validity presets by their days, and no other values', () => {
  expect(Object.values(validityPresets).map(findValidityPreset)).toEqual(Object.keys(validityPresets));
  expect(findValidityPreset({ authorities: 3650, leaves: 90 })).toBeUndefined();
});
