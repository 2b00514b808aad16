import { expect, test } from 'vitest';
import { siteWith } from '../../../test/fixtures/findings.ts';
import { planSite } from './plan.ts';

test('the network of podman is out of the way until the cluster has its own, and back afterwards', () => {
  const podman = '87-podman-bridge.conflist';
  for (const there of [podman, `${podman}.until-deployed`]) {
    const { steps } = planSite(siteWith({ facts: { w1: { cniConfigurations: [there, 'calico-kubeconfig', '99-a;b.conf'] } } }));
    const moves = steps.flatMap(({ id, resources }) =>
      resources.flatMap((one) => (one.kind === 'moved' ? [[id, one.from, one.to]] : [])),
    );
    const [own, aside] = [`/etc/cni/net.d/${podman}`, `/etc/cni/net.d/${podman}.until-deployed`];
    expect(moves).toEqual([
      ['prepare/w1', own, aside],
      ['hand-over/w1', aside, own],
    ]);
  }
});
