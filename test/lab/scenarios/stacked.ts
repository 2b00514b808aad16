import { hasKits, findMissingConda } from '../kit/kit.ts';
import { condaForgePath } from '../kit/recipes.ts';
import { checkReapplyIsNoOp, deploy } from './deploy.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario } from './stage.ts';

const version = condaForgePath[1];

/**
 * Stacked etcd, another login, and a separate NIC for the cluster. The Kubernetes version is the newest in which kubeadm starts the kubelet of a
 * joining master before its API server (1.33 reversed the order).
 */
export const stacked: Scenario = {
  name: 'stacked',
  shows: 'three masters and a worker, stacked etcd, 1.32, root with a key, the cluster on the second NIC',
  minutes: 30,
  lacks: findMissingConda,
  isCached: hasKits(version),
  run: async (stage) => {
    const cluster = await deploy(stage, { version, etcd: 'stacked', as: 'root', card: 2, cards: 2 });
    await verifyClusterExternally(stage, cluster);
    await checkReapplyIsNoOp(stage, cluster.operator);
  },
};
