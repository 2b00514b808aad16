import { expect, it } from 'vitest';
import { practise } from './practise.fixture.ts';
import { workOfStatus } from './status-work.fixture.ts';

async function measureStatus(workers: number) {
  const practice = await practise(3, workers, 1000, 'memory');
  try {
    await practice.deploy();
    return await workOfStatus(practice);
  } finally {
    await practice.close();
  }
}

it('the status traffic per worker does not grow with the size of the cluster', async () => {
  const [few, many] = [await measureStatus(1), await measureStatus(20)];
  expect(many).toMatchObject({ verdict: 'healthy', trips: few.trips, requests: few.requests });
  expect(many.bytes / few.bytes).toBeLessThan(1.05);
});
