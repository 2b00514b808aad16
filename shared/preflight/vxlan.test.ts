import { describe, expect, test } from 'vitest';
import { buildTestRecord } from '../../test/fixtures/cluster.ts';
import { buildNic, type SiteOverrides, runCheckSummary, buildTestSite } from '../../test/fixtures/findings.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { networkSchema } from '../components/chosen.ts';
import type { HostFacts } from '../model/facts.ts';
import { planSite } from '../operations/planner/plan.ts';
import { vxlan } from './vxlan.ts';

const address = buildTestSpec().nodes.find(({ name }) => name === 'w1')?.address ?? '';
const nic = (driver: string, name = 'ens192') => ({ ...buildNic(name, address), driver });
const spare = (driver: string) => ({ ...nic(driver, 'ens224'), addresses: [] });
const withEthtool = { present: ['/sbin/ethtool'] };
const site = (w1: Partial<HostFacts>, plugin: object = { kind: 'flannel' }): SiteOverrides => ({
  facts: { w1: { cards: [nic('vmxnet3')], ...w1 } },
  spec: { network: { ...buildTestSpec().network, plugin: networkSchema.parse(plugin) } },
});

describe('VXLAN on VMware NSX', () => {
  const customCni = { kind: 'manifest', file: 'own.yaml', configuration: '10-own.conflist' };
  test.each([{ kind: 'flannel' }, { kind: 'canal' }, { ...customCni, ports: 'udp/8472' }])(
    'causes a warning with %o',
    (plugin) => {
      expect(runCheckSummary(vxlan, site(withEthtool, plugin))).toEqual(['warning - check.vxlan-nsx']);
    },
  );

  test.each([{ kind: 'flannel', port: 4790 }, { kind: 'flannel', backend: 'host-gw' }, { kind: 'calico' }, customCni])(
    'causes no warning with %o',
    (plugin) => {
      expect(runCheckSummary(vxlan, site(withEthtool, plugin))).toEqual([]);
    },
  );

  test('causes a warning for a VMware MAC address too, but not on other hypervisors', () => {
    expect(runCheckSummary(vxlan, site({ cards: [{ ...nic('e1000e'), mac: '00:50:56:8a:01:02' }] }))).toEqual([
      'warning - check.vxlan-nsx',
    ]);
    expect(runCheckSummary(vxlan, site({ cards: [nic('virtio_net')] }))).toEqual([]);
  });
});

test('an existing cluster gets no VXLAN warning', () => {
  expect(runCheckSummary(vxlan, { ...site({}), known: { record: buildTestRecord(buildTestSpec()) } })).toEqual([]);
});

describe('checksum offload', () => {
  const customPort = { kind: 'flannel', port: 4790 };
  const plannedFiles = (change: SiteOverrides) =>
    planSite(buildTestSite(change)).steps.flatMap(({ id, resources }) =>
      resources.flatMap((one) => (one.kind === 'file' && one.path.includes('vxlan') ? [{ id, content: one.content }] : [])),
    );

  test.each([
    [{ kind: 'flannel' }, 'flannel.1'],
    [{ kind: 'flannel', backend: 'host-gw' }, 'flannel.1'],
    [{ kind: 'canal' }, 'flannel.1'],
    [{ kind: 'calico' }, 'vxlan.calico'],
  ])('is turned off by udev for the CNI %o, only on the host with vmxnet3', (plugin, device) => {
    expect(plannedFiles(site({}, plugin))).toEqual([
      { id: 'prepare/w1', content: `[Match]\nOriginalName=${device}\n\n[Link]\nTransmitChecksumOffload=false\n` },
      {
        id: 'prepare/w1',
        content: `SUBSYSTEM=="net", ACTION=="add", KERNEL=="${device}", TEST=="/sbin/ethtool", RUN+="/sbin/ethtool -K %k tx-checksum-ip-generic off"\n`,
      },
    ]);
  });

  test('is turned off if a bond may contain a vmxnet3 NIC, and stays on if another NIC has the node address', () => {
    expect(plannedFiles(site({ cards: [buildNic('bond0', address), spare('vmxnet3')] }))).toHaveLength(2);
    expect(plannedFiles(site({ cards: [nic('mlx5_core'), spare('vmxnet3')] }))).toEqual([]);
  });

  test('is a warning only if the host has neither ethtool nor a systemd that can turn it off', () => {
    const bare = site({}, customPort);
    expect(runCheckSummary(vxlan, bare)).toEqual(['warning w1 check.vxlan-offload']);
    expect(runCheckSummary(vxlan, site(withEthtool, customPort))).toEqual([]);
    expect(runCheckSummary(vxlan, site({ present: ['/lib/systemd/system/systemd-journald@.service'] }, customPort))).toEqual([]);
    expect(runCheckSummary(vxlan, { ...bare, spec: { ...bare.spec, packages: ['ethtool'] } })).toEqual([]);
  });
});
