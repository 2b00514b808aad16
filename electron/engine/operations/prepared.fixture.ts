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
  readonly before?: (asked: Asked) => Promise<void> | void;
}

/** A deployment that was not started, and all requests that were sent to hosts, in order. */
export interface Prepared {
  readonly deployment: Deployment;
  readonly asked: Asked[];
}

const never = new AbortController().signal;

/** Lost hosts are tried again at once and often. */
const soon = { within: 20_000, firstPause: 20, longestPause: 100 };

/** Practice hosts, and an operator whose requests are recorded. Closing it closes everything that it has opened. */
export class Operator {
  readonly #fleets: Fleet[] = [];

  constructor(readonly practice: Practice) {}

  /** @throws {ProblemError} as `prepareDeployment`; the requests until then are in `asked` */
  async prepare({ before, ...change }: PreparedOptions = {}, asked: Asked[] = []): Promise<Prepared> {
    const { workspace, hosts, spec } = this.practice;
    const secrets = () => Promise.resolve(hosts.credentials.password);
    const fleet = change.fleet ?? (await this.reach(change.spec));
    const bundle = await openBundle(hosts.bundle, never);
    const options = { workspace, spec, bundle, secrets, conceal: () => undefined, accepted: [], ...change };
    return { deployment: await prepareDeployment({ ...options, fleet: watched(fleet, asked, before) }, never), asked };
  }

  async reach(spec = this.practice.spec): Promise<Fleet> {
    const fleet = await this.practice.reach(spec);
    this.#fleets.push(fleet);
    return fleet;
  }

  async carryOut(deployment: Deployment, change: Partial<ExecutionOptions> = {}, signal = never): Promise<RunResult> {
    const run = change.run ?? (await this.practice.workspace.newRun());
    const request = { who: 'ops@laptop', hide: (text: string) => text, provePods: false, observer: () => undefined };
    return executePlan(deployment, { ...request, persistence: soon, ...change, run }, signal);
  }

  /** Takes the lease of a host as another operator. */
  async hold(host: string): Promise<void> {
    await takeLease(openNode(this.practice.hosts.transport(host)), 'another', 'their-run', 'li@bastion', never);
  }

  /** The leases of all hosts, as another operator sees them. */
  async leases(): Promise<(Lease | undefined)[]> {
    return Promise.all(
      this.practice.hosts.all.map(async ({ name }) => {
        const node = openNode(this.practice.hosts.transport(name));
        const [lease] = await node.ask([showLease()], never);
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

function watched(fleet: Fleet, asked: Asked[], before: PreparedOptions['before']): Fleet {
  const nodes = [...fleet.nodes].map(([name, node]): [string, Node] => {
    const ask = async <const A extends readonly Ask<unknown>[]>(asks: A, signal: AbortSignal) => {
      for (const { verb, args } of asks) {
        const one = { host: name, verb, args };
        await before?.(one);
        asked.push(one);
      }
      return node.ask(asks, signal);
    };
    return [name, { ...node, ask }];
  });
  return { ...fleet, nodes: new Map(nodes) };
}
