import { executePlan, type ExecutionOptions } from './execute-plan.ts';
import { openBundle } from '../bundle/bundle.ts';
import { prepareDeployment } from './apply/plan.ts';
import type { Deployment, DeploymentOptions } from './deployment.ts';
import type { Fleet } from '../hosts/fleet.ts';
import type { NodeRequest } from '../node/request.ts';
import { type Lease, queryHostLease, takeLease } from '../node/lease.ts';
import { type Node, openNode } from '../node/node.ts';
import type { Practice } from '../simulator/practice.fixture.ts';
import { mutatingVerbs } from '../simulator/helper/verbs.ts';
import type { RunResult } from '../util/scheduler/steps.ts';

/** A request to a host. */
export interface HostRequest {
  readonly host: string;
  readonly verb: string;
  readonly args: readonly string[];
}

/** Whether a request changes something. Waiting for a command does not. */
export const isChangeRequest = ({ verb }: HostRequest): boolean => mutatingVerbs.has(verb) && verb !== 'wait';
export const isLeaseRequest = ({ verb, args }: HostRequest): boolean => verb === 'lease' && args[0] === 'take';

export interface PreparedOptions extends Partial<DeploymentOptions> {
  /** Called before a request is sent to its host. */
  readonly before?: (request: HostRequest) => Promise<void> | void;
}

/** A deployment that was not started, and all requests that were sent to hosts, in order. */
export interface Prepared {
  readonly deployment: Deployment;
  readonly requests: HostRequest[];
}

const neverAborted = new AbortController().signal;

/** Reconnects to lost hosts quickly and often. */
const fastReconnect = { within: 20_000, firstPause: 20, longestPause: 100 };

/** An operator of simulated hosts whose requests are recorded. `close` closes everything that it has opened. */
export class Operator {
  readonly #fleets: Fleet[] = [];

  constructor(readonly practice: Practice) {}

  /** @throws {ProblemError} as `prepareDeployment` does; `requests` has what was sent until then */
  async prepare({ before, ...overrides }: PreparedOptions = {}, requests: HostRequest[] = []): Promise<Prepared> {
    const { workspace, hosts, spec } = this.practice;
    const secrets = () => Promise.resolve(hosts.credentials.password);
    const fleet = overrides.fleet ?? (await this.connectOptions(overrides.spec));
    const bundle = await openBundle(hosts.bundle, neverAborted);
    const options = { workspace, spec, bundle, secrets, addToMask: () => undefined, accepted: [], ...overrides };
    return {
      deployment: await prepareDeployment({ ...options, fleet: recordRequests(fleet, requests, before) }, neverAborted),
      requests,
    };
  }

  async connectOptions(spec = this.practice.spec): Promise<Fleet> {
    const fleet = await this.practice.connect(spec);
    this.#fleets.push(fleet);
    return fleet;
  }

  async execute(deployment: Deployment, overrides: Partial<ExecutionOptions> = {}, signal = neverAborted): Promise<RunResult> {
    const run = overrides.run ?? (await this.practice.workspace.newRun());
    const defaults = { who: 'ops@laptop', maskSecrets: (text: string) => text, observer: () => undefined };
    return executePlan(
      deployment,
      {
        ...defaults,
        request: { operation: 'deploy', bundle: this.practice.hosts.bundle, accepted: [] },
        forcePodNetworkTest: false,
        reconnectPolicy: fastReconnect,
        ...overrides,
        run,
      },
      signal,
    );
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
        const [lease] = await node.request([queryHostLease()], neverAborted);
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

function recordRequests(fleet: Fleet, requests: HostRequest[], before: PreparedOptions['before']): Fleet {
  const nodes = [...fleet.nodes].map(([name, node]): [string, Node] => {
    const ask = async <const A extends readonly NodeRequest<unknown>[]>(asks: A, signal: AbortSignal) => {
      for (const { verb, args } of asks) {
        const request = { host: name, verb, args };
        await before?.(request);
        requests.push(request);
      }
      return node.request(asks, signal);
    };
    return [name, { ...node, request: ask }];
  });
  return { ...fleet, nodes: new Map(nodes) };
}
