// What every endpoint, pod network, runtime and firewall must do. A new one is tested here without a line of its own, unless it has a
// setting without a default. On practice hosts this is a rehearsal; the lab's scenarios `matrix-…` are the evidence.
import { afterEach, describe, expect, test } from 'vitest';
import { type Practice, practise } from '../../electron/engine/simulator/practise.fixture.ts';
import { endpointChoices, networkChoices, runtimeChoices } from '../../shared/components/chosen.ts';
import type { Component } from '../../shared/components/component.ts';
import { balancers } from '../../shared/components/endpoint/keepalived/balancers.ts';
import * as firewalls from '../../shared/components/firewalls.ts';
import { type ClusterSpec, clusterSpec } from '../../shared/spec/cluster-spec.ts';

/** The settings that have no default, by the name of their component. */
const required = ({ endpoint }: ClusterSpec): Readonly<Record<string, object>> => ({
  keepalived: { address: endpoint.address },
  external: { address: endpoint.address },
  manifest: { file: 'calico-vxlan.yaml', configuration: '10-calico.conflist' },
});

/** A cluster with one choice that may not be the usual one. */
interface Case {
  readonly title: string;
  readonly change?: (spec: ClusterSpec) => object;
  readonly firewall?: string;
}

const casesOf = (group: string, all: readonly Component[], into: (spec: ClusterSpec, settings: object) => object): Case[] =>
  all.map(({ id }) => ({ title: `${group} ${id}`, change: (spec) => into(spec, { kind: id, ...required(spec)[id] }) }));

/** The simulator has no directors. The lab's `lvs-members` takes a cluster with LVS through the same changes. */
const simulatedEndpoints = endpointChoices.filter(({ extraHosts }) => extraHosts === undefined);

const cases: readonly Case[] = [
  ...casesOf('the endpoint', simulatedEndpoints, (_, endpoint) => ({ endpoint })),
  ...Object.keys(balancers).map((balancer): Case => ({
    title: `the load balancer ${balancer}`,
    change: ({ endpoint }) => ({ endpoint: { ...endpoint, balancer } }),
  })),
  ...casesOf('the pod network', networkChoices, ({ network }, plugin) => ({ network: { ...network, plugin } })),
  ...casesOf('the runtime', runtimeChoices, (_, runtime) => ({ runtime })),
  ...Object.values(firewalls).map(({ id }) => ({ title: `the firewall ${id}`, firewall: id })),
];

describe('a cluster', () => {
  let practice: Practice;
  afterEach(() => practice.close());
  const success = { outcome: 'success', problems: [] };

  test.each(cases)(
    'with $title is deployed, grows, restarts, shrinks, and leaves nothing behind',
    async ({ change, firewall }) => {
      practice = await practise(3, 2, 1000, 'memory');
      const hosts = practice.hosts.all.map(({ name }) => practice.harm(name));
      if (firewall !== undefined) for (const host of hosts) host.raiseFirewall(firewall);
      const disks = () => hosts.map((host) => host.disks());
      const before = disks();
      const spec = clusterSpec.parse({ ...practice.spec, ...change?.(practice.spec) });
      const smaller = { ...spec, nodes: spec.nodes.filter(({ name }) => name !== 'worker-2') };

      expect((await practice.deploy({ spec: smaller })).result).toMatchObject(success);
      expect(await practice.deploy({ spec: smaller })).toMatchObject({ changes: 0, result: success });
      expect((await practice.deploy({ spec })).result).toMatchObject(success);

      for (const host of hosts) host.cutPower();
      await Promise.all(hosts.map((host) => host.start()));
      expect(await practice.operate({ operation: 'start' }, { spec })).toMatchObject(success);
      expect(await practice.deploy({ spec })).toMatchObject({ changes: 0, result: success });

      expect(await practice.operate({ operation: 'leave', nodes: ['master-1'] }, { spec })).toMatchObject(success);
      expect(disks()[0]).toEqual(before[0]);
      expect(await practice.operate({ operation: 'reset', cluster: spec.name }, { spec })).toMatchObject(success);
      expect(disks()).toEqual(before);
    },
  );
});
