import { executePlan, type ExecutionOptions } from './execute-plan.ts';
import { openBundle } from '../bundle/bundle.ts';
import { prepareDeployment } from './apply/plan.ts';
import type { Deployment, DeploymentOptions } from './deployment.ts';
import type { Fleet } from '../hosts/fleet.ts';
import type { Ask } from '../node/ask.ts';
import { type Lease, showLease, takeLease } from '../node/lease.ts';
import { type Node, openNode } from '../node/node.ts';
import type { Practice } from '../simulator/practise.fixture.ts';
import { changing } from '../simulator/helper/verbs.ts';
import type { RunResult } from '../util/scheduler/steps.ts';

/** A request to a host. */
export interface Asked {
  readonly host: string;
  readonly verb: string;
  readonly args: readonly string[];
}

/** Whether a request changes something. Waiting for a command does not. */
export const changes = ({ verb }: Asked): boolean => changing.has(verb) && verb !== 'wait';
export const takes = ({ verb, args }: Asked): boolean => verb === 'lease' && args[0] === 'take';

export interface PreparedOptions extends Partial<DeploymentOptions> {
  /** Called before a request is sent to its host. */
  readonly before?: (request: Asked) => Promise<void> | void;
}

/** A deployment that was not started, and all requests that were sent to hosts, in order. */
export interface Prepared {
  readonly deployment: Deployment;
  readonly asked: Asked[];
}

const neverAborted = new AbortController().signal;

/** Reconnects to lost hosts quickly and often. */
const fastReconnect = { within: 20_000, firstPause: 20, longestPause: 100 };

/** An operator of simulated hosts whose requests are recorded. `close` closes everything that it has opened. */
export class Operator {
  readonly #fleets: Fleet[] = [];

  constructor(readonly practice: Practice) {}

  /** @throws {ProblemError} as `prepareDeployment` does; `requests` has what was sent until then */
  async prepare({ before, ...overrides }: PreparedOptions = {}, requests: Asked[] = []): Promise<Prepared> {
    const { workspace, hosts, spec } = this.practice;
    const secrets = () => Promise.resolve(hosts.credentials.password);
    const fleet = overrides.fleet ?? (await this.reach(overrides.spec));
    const bundle = await openBundle(hosts.bundle, neverAborted);
    const options = { workspace, spec, bundle, secrets, conceal: () => undefined, accepted: [], ...overrides };
    return {
      deployment: await prepareDeployment({ ...options, fleet: recordRequests(fleet, requests, before) }, neverAborted),
      asked: requests,
    };
  }

  async reach(spec = this.practice.spec): Promise<Fleet> {
    const fleet = await this.practice.reach(spec);
    this.#fleets.push(fleet);
    return fleet;
  }

  async carryOut(deployment: Deployment, overrides: Partial<ExecutionOptions> = {}, signal = neverAborted): Promise<RunResult> {
    const run = overrides.run ?? (await this.practice.workspace.newRun());
    const defaults = { who: 'ops@laptop', hide: (text: string) => text, observer: () => undefined };
    return executePlan(deployment, { ...defaults, provePods: false, persistence: fastReconnect, ...overrides, run }, signal);
  }

  /** Takes the lease of a host as another operator. */
  async hold(host: string): Promise<void> {
    await takeLease(openNode(this.practice.hosts.transport(host)), 'another', 'their-run', 'li@bastion', neverAborted);
  }

  /** The leases of all hosts, as another operator sees them. */
  async leases(): Promise<(Lease | undefined)[]> {
    return Promise.all(
      this.practice.hosts.all.map(async ({ name }) => {
        const node = openNode(this.practice.hosts.transport(name));
        const [lease] = await node.ask([showLease()], neverAborted);
        node.close();
        return lease;
      }),
    );
  }

  async close(): Promise<void> {
    for (const fleet of this.#fleets) await fleet.close();
    await this.practice.close();
  }
}

function recordRequests(fleet: Fleet, requests: Asked[], before: PreparedOptions['before']): Fleet {
  const nodes = [...fleet.nodes].map(([name, node]): [string, Node] => {
    const ask = async <const A extends readonly Ask<unknown>[]>(asks: A, signal: AbortSignal) => {
      for (const { verb, args } of asks) {
        const request = { host: name, verb, args };
        await before?.(request);
        requests.push(request);
      }
      return node.ask(asks, signal);
    };
    return [name, { ...node, ask }];
  });
  return { ...fleet, nodes: new Map(nodes) };
}
