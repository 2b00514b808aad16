import type { KnownCause } from '../known-cause.ts';

/** The cluster already has a Ready node with this name. kubernetes/kubernetes#89512 and #81056. */
export const nameTaken: KnownCause = {
  id: 'name-taken',
  of: 'kubeadm',
  line: /a Node with name "([\w.-]{1,253})" and status "Ready" already exists in the cluster/,
  words: {
    en: (name = '') => ({
      what: `Another node of the cluster is called ${name}`,
      todo: ['Give this host another name (`hostname`): names of nodes are unique'],
    }),
    zh: (name = '') => ({ what: `集群中已有名为 ${name} 的节点`, todo: ['为此主机另取名称（`hostname`）：节点名称必须唯一'] }),
  },
};
