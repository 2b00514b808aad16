import { afterEach, describe, expect, it } from 'vitest';
import { clusterSpec, type ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { layout } from '../../../shared/model/layout.ts';
import { practiceRegistry } from '../../../shared/bundle/practice/registry.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { type Practice, practise, registryLogin } from './practise.fixture.ts';

let practice: Practice | undefined;
afterEach(() => practice?.close());

const { address, project } = practiceRegistry;
const customers = { kind: 'external', address, project, port: 80, plainHttp: true, login: registryLogin };
const specWith = ({ spec }: Practice, registry: object): ClusterSpec => clusterSpec.parse({ ...spec, registry });
const hostsOf = ({ hosts }: Practice) => hosts.spec.nodes.map(({ name }) => name);

describe('a registry for practice hosts', () => {
  it('of the customer is tested from every host, and problems are reported', async () => {
    practice = await practise(1, 1);
    const said = async (change: object) => {
      const spec = practice && specWith(practice, { ...customers, ...change });
      const error: unknown = await practice?.deploy({ ...(spec && { spec }) }).then(
        () => undefined,
        (thrown: unknown) => thrown,
      );
      return error instanceof ProblemError ? error.problems.map(({ code, params, host }) => [code, params['outcome'], host]) : [];
    };
    const all = (outcome: string) => hostsOf(practice ?? expect.unreachable()).map((host) => ['check.registry', outcome, host]);
    expect(await said({ project: 'other' })).toEqual(all('project'));
    expect(await said({ address: 'harbor.corp' })).toEqual(all('unreachable'));
    expect(await said({ login: { ...registryLogin, user: 'nobody' } })).toEqual(all('login'));
    expect(await said({ plainHttp: false, port: 443 })).toEqual(all('untrusted'));
    const deployed = await practice.deploy({ spec: specWith(practice, customers) });
    expect(deployed.result).toMatchObject({ outcome: 'success', problems: [] });
  });

  it('of the customer may get another password, which the next apply brings to the nodes; a master can leave', async () => {
    practice = await practise(3, 1);
    const spec = specWith(practice, customers);
    expect((await practice.deploy({ spec })).result.problems).toEqual([]);
    expect((await practice.deploy({ spec })).changes).toBe(0);
    const file = `${layout.registryHosts}/external/registry.k8s.io/hosts.toml`;
    const [now = '', host] = [practice.harm('worker-1').readFile(file), practice.harm('worker-1')];
    expect(now).toContain('Basic ');
    host.writeFile(file, now.replace('Basic ', 'Basic b2xk'));
    expect((await practice.deploy({ spec })).changes).toBe(1);
    expect(host.readFile(file)).toBe(now);
    const left = await practice.operate({ operation: 'leave', nodes: ['master-3'] }, { spec });
    expect(left).toMatchObject({ outcome: 'success', problems: [] });
  });

  it('on the masters works, and is removed when it is no longer in the spec', async () => {
    practice = await practise(3, 1);
    const own = await practice.deploy({ spec: specWith(practice, { kind: 'cluster' }) });
    expect(own.result).toMatchObject({ outcome: 'success', problems: [] });
    expect((await practice.deploy({ spec: specWith(practice, { kind: 'cluster' }) })).changes).toBe(0);
    const without = await practice.deploy();
    expect(without.result).toMatchObject({ outcome: 'success', problems: [] });
    // the configuration of containerd on each node changes, and the masters are cleaned up
    expect(without.changes).toBe(4 + 3);
    expect((await practice.deploy()).changes).toBe(0);
  });
});
