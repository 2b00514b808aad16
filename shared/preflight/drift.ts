import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';
import { isJoined, kubeletConf } from './joined.ts';
import { kubernetesBinaries, runtimeBinaries } from '../catalog/binaries.ts';
import { layout } from '../model/layout.ts';
import { failsOnSwap } from '../model/swap.ts';
import { parseKubeletFlags } from '../model/text/kubelet-extra-args.ts';

const binaries = [...runtimeBinaries, ...kubernetesBinaries].map((name) => `${layout.bin}/${name}`);

/** Detects settings and binaries that configuration management or a security agent has reverted while the node stays Ready. */
export const drift: HostCheck = {
  id: 'drift',
  name: { en: 'Drift since deployment', zh: '部署后的变更' },
  needs: { paths: [kubeletConf, ...binaries] },
  // only existing nodes have a recorded identity
  appliesTo: ({ nodes }) => nodes.some(({ identity }) => identity !== undefined),
  run: ({ spec, cluster, nodes }) =>
    nodes.flatMap(({ name: host, identity, facts }) => {
      // `switchedOff` lists the required sysctls that are disabled; an older probe without it did not look for the binaries either
      if (identity === undefined || facts.switchedOff === undefined || !isJoined(facts, cluster)) return [];
      const hasSwap =
        facts.swapBytes > 0 && failsOnSwap(parseKubeletFlags(facts.kubeletArguments ?? ''), spec.merge.kubeadm.kubelet);
      const settings = [...facts.switchedOff, ...(hasSwap ? ['swap'] : [])];
      const paths = binaries.filter((path) => !facts.present.includes(path));
      return [
        ...(settings.length > 0 ? [problem('check.settings-undone', { settings }, { host })] : []),
        ...(paths.length > 0 ? [problem('check.programs-gone', { paths }, { host })] : []),
      ].map(warning);
    }),
};
