import { resolveNetwork } from '../../components/chosen.ts';
import type { MovedPathResource } from '../../plan/resources/moved-path.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import type { SiteNode } from '../../cluster/site.ts';

const directory = '/etc/cni/net.d';
/** containerd only reads files that end in .conf, .conflist or .json. */
const suffix = '.until-deployed';
const configFileName = /^[A-Za-z0-9][A-Za-z0-9._-]{0,100}\.(conf|conflist|json)$/;

/**
 * The CNI configurations of other software, such as podman. containerd uses the first one in the directory. Until the cluster's
 * CNI has written its own, that would be one of these, and the first pods would get addresses that other nodes cannot reach. So
 * they are renamed temporarily.
 */
function otherCniConfigs({ network }: ClusterSpec, { facts: { cniConfigurations = [] } }: SiteNode): readonly string[] {
  const { configuration: ownFileName } = resolveNetwork(network.plugin);
  const names = cniConfigurations.map((name) => (name.endsWith(suffix) ? name.slice(0, -suffix.length) : name));
  return names.filter((name) => configFileName.test(name) && name > ownFileName);
}

export const disableOtherCnis = (spec: ClusterSpec, node: SiteNode): MovedPathResource[] =>
  otherCniConfigs(spec, node).map((name) => ({
    kind: 'moved-path',
    from: `${directory}/${name}`,
    to: `${directory}/${name}${suffix}`,
  }));

export const restoreOtherCnis = (spec: ClusterSpec, node: SiteNode): MovedPathResource[] =>
  otherCniConfigs(spec, node).map((name) => ({
    kind: 'moved-path',
    from: `${directory}/${name}${suffix}`,
    to: `${directory}/${name}`,
  }));
