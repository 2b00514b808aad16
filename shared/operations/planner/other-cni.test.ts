import { expect, test } from 'vitest';
import { buildTestSite } from '../../../test/fixtures/findings.ts';
import { planSite } from './plan.ts';

test("disables podman's CNI configuration during the deployment, and restores it afterwards", () => {
  const podman = '87-podman-bridge.conflist';
  for (const existingFile of [podman, `${podman}.until-deployed`]) {
    const { steps } = planSite(
      buildTestSite({ facts: { w1: { cniConfigurations: [existingFile, 'calico-kubeconfig', '99-a;b.conf'] } } }),
    );
    const moves = steps.flatMap(({ id, resources }) =>
      resources.flatMap((one) => (one.kind === 'moved-path' ? [[id, one.from, one.to]] : [])),
    );
    const [original, disabled] = [`/etc/cni/net.d/${podman}`, `/etc/cni/net.d/${podman}.until-deployed`];
    expect(moves).toEqual([
      ['prepare/w1', original, disabled],
      ['hand-over/w1', disabled, original],
    ]);
  }
});
