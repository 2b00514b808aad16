import { checkManifest, readManifestObjects } from '../components/bundled-manifest.ts';
import { findPodRanges } from '../components/network/manifest/pod-ranges.ts';
import { broadcastAddress, contains, networkCidr, overlaps } from '../model/cidr.ts';
import { problem } from '../problems/problem.ts';
import { blocker, type Check, refusal, warning } from './check.ts';

const covers = (outer: string, inner: string): boolean =>
  contains(outer, networkCidr(inner).replace(/\/\d+$/, '')) && contains(outer, broadcastAddress(inner));

/**
 * Checks that a custom CNI manifest has the spec's pod subnet, because the manifest is applied unchanged. The operator can
 * override a `blocker`, but not a `refusal`.
 */
export const podSubnet: Check = {
  id: 'pod-subnet',
  name: { en: 'Pod CIDR in the CNI manifest', zh: '清单中的 Pod 网段' },
  appliesTo: ({ spec, deployed }) => spec.network.plugin.kind === 'manifest' && deployed === undefined,
  run: ({ spec, bundle, deployed }) => {
    const { plugin, podSubnet: subnet } = spec.network;
    // an existing cluster does not get the manifest again
    if (plugin.kind !== 'manifest' || deployed !== undefined) return [];
    const { file } = plugin;
    // the bundle check reports a missing or invalid manifest
    if (checkManifest({ bundle }, { file, changes: () => [] }).length > 0) return [];
    // `at`: where the manifest has the CIDR; `use`: an IP pool, or Flannel's network
    return findPodRanges(readManifestObjects(bundle, file)).flatMap(({ at, cidr, use }): ReturnType<Check['run']> => {
      const mismatch = problem('check.manifest-pod-subnet', { file, at, found: cidr, podSubnet: subnet });
      if (use === 'pool') return covers(subnet, cidr) ? [] : [blocker(mismatch)];
      // flanneld exits on a node whose range is outside its network
      if (!overlaps(cidr, subnet)) return [refusal(mismatch)];
      if (!covers(cidr, subnet)) return [blocker(mismatch)];
      return covers(subnet, cidr) ? [] : [warning(mismatch)];
    });
  },
};
