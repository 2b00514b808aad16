import { measureStatusTraffic } from '../../electron/engine/simulator/status-traffic.fixture.ts';
import { startPractice } from '../../electron/engine/simulator/practice.fixture.ts';
import { milliseconds, row, table } from './figures.ts';

/** Measures what a status costs for each worker. The processor time includes that of the simulated hosts. Goal: a constant cost per node. */
export async function statusAtScale(): Promise<void> {
  const rows = [row('nodes', 'verdict', 'round trips', 'requests', 'bytes', 'processor time per node')];
  for (const nodes of [10, 100, 1000]) {
    const practice = await startPractice(3, nodes - 3, 1000, 'memory');
    try {
      await practice.deploy();
      await measureStatusTraffic(practice);
      const from = process.cpuUsage();
      const { verdict = '', trips, requests, bytes } = await measureStatusTraffic(practice);
      const { user, system } = process.cpuUsage(from);
      rows.push(row(...[nodes, verdict, trips, requests, bytes].map(String), milliseconds((user + system) / 1000 / nodes)));
    } finally {
      await practice.close();
    }
  }
  process.stdout.write(table(rows));
}
