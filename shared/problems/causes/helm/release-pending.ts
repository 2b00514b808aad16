import type { KnownCause } from '../known-cause.ts';

/** Helm was cut off in the middle, for example by a power cut, and lets nobody touch the release. helm/helm#8987. */
export const releasePending: KnownCause = {
  id: 'release-pending',
  of: 'Helm',
  line: /another operation \(install\/upgrade\/rollback\) is in progress/,
  words: {
    en: () => ({
      what: 'Helm still counts an earlier change of this release as running, perhaps because it was cut off',
      todo: [
        'If nobody else is working on it, undo that change with `helm rollback`, or a first installation with `helm uninstall`',
        'Then continue the run',
      ],
    }),
    zh: () => ({
      what: 'Helm 认为该 Release 的上一次变更仍在进行，可能是中途被中断',
      todo: ['确认无人正在操作后，用 `helm rollback` 撤销该变更；若为首次安装，则用 `helm uninstall`', '然后继续运行'],
    }),
  },
  commands: () => ['/opt/barque/bin/helm list --kubeconfig /etc/kubernetes/admin.conf --all-namespaces --pending'],
};
