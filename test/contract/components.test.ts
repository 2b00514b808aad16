// The life cycle that every endpoint, CNI, runtime and firewall must support. A new component is picked up automatically, unless it has
// a setting without a default. These hosts are simulated; the lab's scenarios `matrix-…` test real nodes.
import { afterEach, describe, expect, test } from 'vitest';
import { type Practice, startPractice } from '../../electron/engine/simulator/practice.fixture.ts';
import { endpointChoices, networkChoices, runtimeChoices } from '../../shared/components/chosen.ts';
import type { Component } from '../../shared/components/component.ts';
import { balancers } from '../../shared/components/endpoint/keepalived/balancers.ts';
import * as firewalls from '../../shared/components/firewalls.ts';
import { type ClusterSpec, clusterSpec } from '../../shared/spec/cluster-spec.ts';

/** The settings that have no default, by the name of their component. */
const requiredSettings = ({ endpoint }: ClusterSpec): Readonly<Record<string, object>> => ({
  keepalived: { address: endpoint.address },
  external: { address: endpoint.address },
  manifest: { file: 'calico-vxlan.yaml', configuration: '10-calico.conflist' },
});

/** A cluster that differs from the defaults in at most one component. */
interface Case {
  readonly title: string;
  readonly change?: (spec: ClusterSpec) => object;
  readonly firewall?: string;
}

const buildCases = (group: string, all: readonly Component[], applyTo: (spec: ClusterSpec, settings: object) => object): Case[] =>
  all.map(({ id }) => ({
    title: `${group} ${id}`,
    change: (spec) => applyTo(spec, { kind: id, ...requiredSettings(spec)[id] }),
  }));

/** The simulator has no directors. The lab's `lvs-members` takes a cluster with LVS through the same changes. */
const simulatedEndpoints = endpointChoices.filter(({ extraHosts }) => extraHosts === undefined);

const cases: readonly Case[] = [
  ...buildCases('the endpoint', simulatedEndpoints, (_, endpoint) => ({ endpoint })),
  ...Object.keys(balancers).map((balancer): Case => ({
    title: `the load balancer ${balancer}`,
    change: ({ endpoint }) => ({ endpoint: { ...endpoint, balancer } }),
  })),
  ...buildCases('the pod network', networkChoices, ({ network }, plugin) => ({ network: { ...network, plugin } })),
  ...buildCases('the runtime', runtimeChoices, (_, runtime) => ({ runtime })),
  ...Object.values(firewalls).map(({ id }) => ({ title: `the firewall ${id}`, firewall: id })),
];

describe('a cluster', () => {
  let practice: Practice;
  afterEach(() => practice.close());
  const success = { outcome: 'success', problems: [] };

  test.each(cases)(
    'with $title can be deployed, scaled up, rebooted, scaled down and reset without leftovers',
    async ({ change, firewall }) => {
      practice = await startPractice(3, 2, 1000, 'memory');
      const hosts = practice.hosts.all.map(({ name }) => practice.onHost(name));
      if (firewall !== undefined) for (const host of hosts) host.enableFirewall(firewall);
      const disks = () => hosts.map((host) => host.listDiskContents());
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
