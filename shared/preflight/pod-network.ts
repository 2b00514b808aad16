import { resolveNetwork } from '../components/chosen.ts';
import type { ProblemParams } from '../problems/define.ts';
import { problem } from '../problems/problem.ts';
import { blocker, type HostCheck } from './check.ts';
import { isJoined, kubeletConf } from './joined.ts';

/** Checks that no earlier CNI has left a bridge, or a configuration file that containerd would load first. */
export const podNetwork: HostCheck = {
  id: 'pod-network',
  name: { en: 'Leftovers from previous CNIs', zh: '以前的 Pod 网络' },
  needs: { paths: [kubeletConf] },
  run: ({ spec, cluster, nodes }) => {
    const { configuration, hostCleanup } = resolveNetwork(spec.network.plugin);
    // the network interfaces (`cards`) among the things that are deleted when this CNI is uninstalled
    const bridges = hostCleanup.flatMap(({ what, of: names }) => (what === 'cards' ? names : []));
    return nodes
      .filter(({ facts }) => !isJoined(facts, cluster))
      .flatMap(({ name: host, facts }) => {
        // containerd loads the first configuration in alphabetical order
        const files = (facts.cniConfigurations ?? []).filter(
          (name) => /\.(conf|conflist|json)$/.test(name) && name < configuration,
        );
        const nics =
          facts.cluster === cluster ? [] : facts.cards.map(({ name }) => name).filter((name) => bridges.includes(name));
        return [
          ...(files.length > 0 ? [blocker(problem('check.cni-configuration', { files, own: configuration }, { host }))] : []),
          ...(nics.length > 0 ? [blocker(problem('check.old-cards', { cards: nics }, { host }))] : []),
        ];
      });
  },
  remedy: ({ params: { cards, files } }) => [
    ...shellSafeNames(cards).map((nic) => `ip link delete ${nic}`),
    ...shellSafeNames(files).map((file) => `mv /etc/cni/net.d/${file} /root/`),
  ],
};

const shellSafeNames = (names: ProblemParams[string] | undefined): readonly string[] =>
  typeof names === 'object' ? names.filter((name) => /^[A-Za-z0-9][A-Za-z0-9._-]{0,100}$/.test(name)) : [];
