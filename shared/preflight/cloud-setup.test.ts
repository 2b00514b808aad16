import { expect, test } from 'vitest';
import { runCheckParams } from '../../test/fixtures/findings.ts';
import { cloudSetup } from './cloud-setup.ts';

test('reports the nm-cloud-setup unit that is enabled', () => {
  const present = ['/etc/systemd/system/timers.target.wants/nm-cloud-setup.timer'];
  expect(runCheckParams(cloudSetup, { facts: { w1: { present } } })).toEqual([{ units: ['nm-cloud-setup.timer'] }]);
});
