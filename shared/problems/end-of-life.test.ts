import { describe, expect, it } from 'vitest';
import { defaultVersion } from '../catalog/releases.ts';
import { checkEndOfLife } from './end-of-life.ts';

describe('the end of upstream support', () => {
  it('is reported from the day after the end date, and recommends a supported version', () => {
    expect(checkEndOfLife('1.34.4', new Date('2026-10-27T23:59:00Z'))).toBeUndefined();
    expect(checkEndOfLife('1.34.4', new Date('2026-10-28T00:00:00Z'))).toMatchObject({
      code: 'spec.end-of-life',
      params: { version: '1.34.4', ended: '2026-10-27', supported: defaultVersion },
    });
  });

  it.each(['1.33', 'v1.33.2', ' 1.33.13 '])('is reported for a version written as "%s"', (version) => {
    expect(checkEndOfLife(version, new Date('2026-12-27'))?.params).toMatchObject({ ended: '2026-06-28' });
  });

  it.each(['', '1.3', '1.99.0', 'latest'])('is not reported for the unknown version "%s"', (version) => {
    expect(checkEndOfLife(version, new Date('2040-01-01'))).toBeUndefined();
  });

  it('does not recommend the default version once its support has ended too', () => {
    expect(checkEndOfLife('1.34.4', new Date('2040-01-01'))?.params).toEqual({ version: '1.34.4', ended: '2026-10-27' });
  });
});
