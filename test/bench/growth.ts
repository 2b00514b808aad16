// How the cost of operations grows with the cluster.
import { join } from 'node:path';
import { makePracticeBundle } from '../../electron/engine/simulator/practice-bundle.ts';
import { type Practice, startPractice } from '../../electron/engine/simulator/practice.fixture.ts';
import type { RootStream, Transport } from '../../electron/engine/ssh/transport.ts';
import type { AnyRequest } from '../../shared/operations/requests.ts';
import { allTraits } from '../lab/lab.ts';
import { deploy, expectSuccess } from '../lab/scenarios/deploy.ts';
import type { Stage } from '../lab/scenarios/stage.ts';
import { formatCost, sampleCpuUsage } from './cpu-usage.ts';
import { milliseconds, row, seconds, table } from './figures.ts';

const upgradeTo = '1.35.12';

/** Counts the bytes that a simulated host answers. */
function countAnswers(transport: Transport, add: (bytes: number) => void): Transport {
  async function* counting({ output }: RootStream): AsyncIterable<Buffer> {
    for await (const chunk of output) {
      add(chunk.length);
      yield chunk;
    }
  }
  return {
    ...transport,
    startRoot: async (...call) => {
      const stream = await transport.startRoot(...call);
      return { ...stream, output: counting(stream) };
    },
  };
}

async function listWork(practice: Practice): Promise<Record<string, () => Promise<unknown>>> {
  const bundle = join(practice.folder, upgradeTo);
  await makePracticeBundle(bundle, upgradeTo);
  const operate = (request: AnyRequest) => async () => {
    const { outcome, problems } = await practice.operate(request);
    if (outcome !== 'success') throw new Error(`${request.operation}: ${JSON.stringify(problems.slice(0, 3))}`);
  };
  return {
    status: () => practice.readStatus(),
    renewal: operate({ operation: 'renew' }),
    'CA extension': operate({ operation: 'extend-ca', requestedAt: '20270101-000000' }),
    upgrade: operate({ operation: 'upgrade', bundle, accepted: [] }),
  };
}

/** Measures operations on simulated clusters of these sizes. Processor time and memory include the simulated hosts. */
export async function growthOnSimulator(sizes: readonly number[], only: readonly string[] | undefined): Promise<void> {
  for (const nodes of sizes) {
    const rows = [row(`${nodes} nodes`, 'wall time', 'processor time per node', 'answers per node', 'peak heap')];
    const practice = await startPractice(3, nodes - 3, 1000, 'memory');
    let bytes = 0;
    practice.operator = { simulatedTransport: (host) => countAnswers(practice.hosts.transport(host), (more) => (bytes += more)) };
    try {
      await practice.deploy();
      // compiles the code, and parses the certificates that are cached
      await practice.readStatus();
      for (const [name, work] of Object.entries(await listWork(practice))) {
        if (only?.includes(name) === false) continue;
        let heap = process.memoryUsage().heapUsed;
        const sampler = setInterval(() => (heap = Math.max(heap, process.memoryUsage().heapUsed)), 100);
        const [from, cpuFrom] = [performance.now(), process.cpuUsage()];
        bytes = 0;
        await work().finally(() => clearInterval(sampler));
        const { user, system } = process.cpuUsage(cpuFrom);
        const figures = [seconds((performance.now() - from) / 1000), milliseconds((user + system) / 1000 / nodes)];
        rows.push(row(name, ...figures, `${(bytes / nodes / 1000).toFixed(0)} kB`, `${(heap / 1e6).toFixed(0)} MB`));
      }
    } finally {
      await practice.close();
    }
    process.stdout.write(`${table(rows)}\n`);
  }
}

/** Measures `status` and a renewal on fifteen nodes of the lab. */
export async function growthOnNodes(stage: Stage): Promise<void> {
  const { operator, nodes } = await deploy(stage, { workers: 12, etcd: 'stacked', as: 'ops', without: allTraits });
  for (const args of [['status'], ['status'], ['status'], ['certs', 'renew']])
    await stage.check(`barque ${args.join(' ')}`, async () => {
      const { result, costUntil } = await sampleCpuUsage(stage.lab, nodes, (launcher) => {
        const { ended } = operator.operate(args, { launcher: [...launcher, 'time', '-f', 'peak %M kB'] });
        return args.length > 1 ? expectSuccess(ended) : ended;
      });
      stage.say(
        `${formatCost(costUntil())}\n        exit status ${result.status ?? ''}; ${/peak .*/.exec(result.stderr)?.[0] ?? ''}`,
      );
    });
}
