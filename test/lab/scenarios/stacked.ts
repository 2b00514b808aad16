import { applyAgain, deploy } from './deploy.ts';
import { proveFromOutside } from './proofs.ts';
import type { Scenario } from './stage.ts';

/**
 * Stacked etcd, another login, and a separate NIC for the cluster. The Kubernetes version is the newest in which kubeadm starts the kubelet of a
 * joining master before its API server (1.33 turned that round).
 */
export const stacked: Scenario = {
  name: 'stacked',
  shows: 'three masters and a worker, stacked etcd, 1.32.13, root with a key, the cluster on the second NIC',
  minutes: 20,
  run: async (stage) => {
    const cluster = await deploy(stage, { version: '1.32.13', etcd: 'stacked', as: 'root', card: 2, cards: 2 });
    await proveFromOutside(stage, cluster);
    await applyAgain(stage, cluster.operator);
  },
};
