import { expect, it } from 'vitest';
import { startPractice } from './practice.fixture.ts';
import { measureStatusTraffic } from './status-traffic.fixture.ts';

async function measureStatus(workers: number) {
  const practice = await startPractice(3, workers, 1000, 'memory');
  try {
    await practice.deploy();
    return await measureStatusTraffic(practice);
  } finally {
    await practice.close();
  }
}

it('the status traffic per worker does not grow with the size of the cluster', async () => {
  const [few, many] = [await measureStatus(1), await measureStatus(20)];
  expect(many).toMatchObject({ verdict: 'healthy', trips: few.trips, requests: few.requests });
  expect(many.bytes / few.bytes).toBeLessThan(1.05);
});
