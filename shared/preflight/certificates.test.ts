import { describe, expect, test } from 'vitest';
import { runCheckParams } from '../../test/fixtures/findings.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { certificates } from './certificates.ts';

const found = (authorities: number, leaves: number) =>
  runCheckParams(certificates, {
    spec: { certificates: { ...buildTestSpec().certificates, validity: { authorities, leaves } } },
  });

describe('certificate validity', () => {
  test('the defaults cause no finding', () => {
    expect(runCheckParams(certificates)).toEqual([]);
  });

  test.each([
    [3650, 365],
    [365, 30],
    [730, 730],
    [36_500, 36_500],
  ])('CAs valid for %i days and leaf certificates for %i days cause no finding', (authorities, leaves) => {
    expect(found(authorities, leaves)).toEqual([]);
  });

  test.each([
    [3651, 365, 'authorities', 'authority-long'],
    [364, 90, 'authorities', 'authority-short'],
    [3650, 29, 'leaves', 'leaf-short'],
    [730, 731, 'leaves', 'outlives'],
  ])(
    'CAs valid for %i days and leaf certificates for %i days cause a warning on the setting %s with the reason %s',
    (authorities, leaves, key, fault) => {
      const days = key === 'leaves' ? leaves : authorities;
      expect(found(authorities, leaves)).toEqual([{ path: `certificates.validity.${key}`, days, fault }]);
    },
  );

  test('all unusual values are reported', () => {
    expect(found(36499, 36499).map((p) => p['fault'])).toEqual(['authority-long', 'leaf-long']);
    expect(found(20, 25).map((p) => p['fault'])).toEqual(['authority-short', 'outlives', 'leaf-short']);
  });
});
