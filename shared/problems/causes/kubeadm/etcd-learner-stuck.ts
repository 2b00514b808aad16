import type { KnownCause } from '../known-cause.ts';

/** kubeadm gave up promoting the new member. Every join logs the same words as warnings while it waits. kubernetes/kubeadm#2997. */
export const etcdLearnerStuck: KnownCause = {
  id: 'etcd-learner-stuck',
  of: 'kubeadm',
  line: /error (?:execution phase|creating local etcd static pod).{1,400}can only promote a learner member|^etcdserver: can only promote a learner member/,
  words: {
    en: () => ({
      what: 'The new etcd member did not start, or does not reach the other members',
      todo: [
        'Read the log of etcd on the joining master',
        'Let the masters reach each other on port 2380 in both directions, then resume the run',
      ],
    }),
    zh: () => ({
      what: '新的 etcd 成员未能启动，或无法连接其他成员',
      todo: ['查看正在加入的 master 上 etcd 的日志', '允许各 master 之间双向访问端口 2380，然后继续运行'],
    }),
  },
  commands: () => ['tail -n 30 /var/log/pods/kube-system_etcd-*/etcd/*.log'],
};
