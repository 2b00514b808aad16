import { afterEach, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import type { Practice } from './practise.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

it('a renewal is refused while a master can be reached but does not serve, and says so', async () => {
  ({ practice } = await savedCluster(3, 0));
  practice.harm('master-2').stopUnit(layout.etcdUnit);
  await expect(practice.renew()).rejects.toMatchObject({ problems: [{ code: 'cluster.master-silent' }] });
  await practice.harm('master-2').startUnit(layout.etcdUnit);
  expect(await practice.renew()).toMatchObject({ outcome: 'success' });
});
