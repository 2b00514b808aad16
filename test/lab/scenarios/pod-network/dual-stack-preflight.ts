import assert from 'node:assert/strict';
import { ipv6 } from '../../../../shared/preflight/ipv6.ts';
import { hasPrograms } from '../../kit/kit.ts';
import { labSpec, onNode } from '../../lab.ts';
import { describeExit } from '../barque.ts';
import { installNodePackages } from '../debian-packages.ts';
import { expectSuccess, prepareLab } from '../deploy.ts';
import { changesBetween, readFootprints } from '../footprint.ts';
import type { Scenario } from '../stage.ts';
import { until } from '../until.ts';
import { bundleWithCni, flannelStandIn } from './bundles.ts';

const radvd = `cat >/etc/radvd.conf <<'X'
interface eth0 { AdvSendAdvert on; MinRtrAdvInterval 3; MaxRtrAdvInterval 4; AdvDefaultLifetime 15; };
X
sysctl -qw net.ipv6.conf.all.forwarding=1 && systemctl restart radvd`;

/** w2 is no node: it is the site's router. */
export const dualStackPreflight: Scenario = {
  name: 'dual-stack-preflight',
  shows:
    'IPv6 disabled, only a link-local address, nodes that cannot reach each other, and a route that forwarding would remove are told before any change; with the advice followed, the route stays',
  minutes: 15,
  expectedSeconds: 150,
  isCached: (lab) => hasPrograms(lab, [flannelStandIn]),
  run: async (stage) => {
    const { lab, step, check, signal } = stage;
    const cluster = await prepareLab(stage, {
      masters: 1,
      workers: 2,
      ipv6: true,
      choose: (all) => all.slice(0, 2),
      // with it, the kernel accepts no router advertisements
      without: ['network-manager'],
    });
    const operator = cluster.operator.with({ bundle: await bundleWithCni(stage, cluster.operator.bundle, 'flannel') });
    await operator.writeSpec({ ...labSpec(cluster.nodes, { as: 'root' }), network: { dualStack: true } });
    const onWorker = (command: string) => onNode(lab, 'w1', command);
    const checkRefused = (what: string, code: string) =>
      check(`${what}: ${code}, and no host has changed`, async () => {
        const before = await readFootprints(stage, ['m1', 'w1']);
        const ended = await operator.run('apply');
        assert.deepEqual([ended.status, ended.problems.map((one) => one.code)], [2, [code]], describeExit(ended));
        assert.deepEqual(changesBetween(before, await readFootprints(stage, ['m1', 'w1'])), []);
      });

    await onWorker('sysctl -qw net.ipv6.conf.all.disable_ipv6=1');
    await checkRefused('IPv6 is disabled', 'check.ipv6-disabled');
    await onWorker(
      'sysctl -qw net.ipv6.conf.all.disable_ipv6=0; until ip -6 address show dev eth0 -tentative | grep -q fe80; do sleep 0.2; done',
    );
    await checkRefused('only a link-local address', 'check.ipv6-address');
    await onWorker('ip address add fd00:99::21/64 dev eth0 nodad');
    await checkRefused('an address in a network without a route', 'check.ipv6-unreachable');
    await onWorker('ip address delete fd00:99::21/64 dev eth0 && ip address add fd00:77::21/64 dev eth0 nodad');

    const defaultRoutes = () => Promise.all(['m1', 'w1'].map((name) => onNode(lab, name, 'ip -6 route show default')));
    await step('a router advertises a default route', async () => {
      await installNodePackages(stage, { name: 'w2', role: 'worker', addresses: ['10.77.0.22'] }, ['radvd']);
      await onNode(lab, 'w2', radvd);
      await until(
        'the route',
        30,
        async () => (await defaultRoutes()).every((route) => route.includes('proto ra')) || undefined,
        signal,
      );
    });
    await check('the route would be lost: check.ipv6-routes for both nodes', async () => {
      const { problems, status } = await operator.run('apply');
      assert.deepEqual([status, ...problems.map(({ code }) => code)], [2, 'check.ipv6-routes', 'check.ipv6-routes']);
      for (const problem of problems) await onNode(lab, problem.host ?? '', (ipv6.remedy?.(problem) ?? []).join(' && '));
    });
    await step('apply, after the commands that Barque offers', () => expectSuccess(operator.run('apply')));
    await check('the route has stayed', async () => {
      for (const route of await defaultRoutes()) assert.match(route, /proto ra/);
    });
    await check('without that advice, a host that forwards loses it', async () => {
      await onWorker('sysctl -qw net.ipv6.conf.eth0.accept_ra=1');
      // some kernels delete it at once, and others let it expire
      await until('no route', 60, async () => (await onWorker('ip -6 route show default')) === '' || undefined, signal);
    });
  },
};
