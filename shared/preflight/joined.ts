import type { HostFacts } from '../model/facts.ts';
import type { SiteNode, SurveyedSite } from '../cluster/site.ts';
import { ignoresVerification } from '../spec/system-verification.ts';

/** kubeadm writes this file on every node. */
export const kubeletConf = '/etc/kubernetes/kubelet.conf';

/** Whether the workspace's record of the cluster already lists the node; only then does it have an `identity`. */
export const isExistingNode = ({ identity }: Pick<SiteNode, 'identity'>): boolean => identity !== undefined;

/** Whether a host is a node of this cluster already, so that kubeadm's preflight checks will not run on it again. */
export const isJoined = (
  { cluster, present: existingPaths }: Pick<HostFacts, 'cluster' | 'present'>,
  clusterUid: string,
): boolean => cluster === clusterUid && existingPaths.includes(kubeletConf);

/** Whether the spec ignores SystemVerification in the kubeadm command that this node will run. */
export const skipsSystemVerification = ({ spec, cluster, masters }: SurveyedSite, node: SiteNode): boolean =>
  ignoresVerification(spec, node === masters[0] && !masters.some(({ facts }) => isJoined(facts, cluster)) ? 'init' : 'join');
