import type { KnownCause } from './known-cause.ts';

/** Helm was interrupted, for example by a power cut, and left the release locked. helm/helm#8987. */
export const releasePending: KnownCause = {
  id: 'release-pending',
  source: 'Helm',
  pattern: /another operation \(install\/upgrade\/rollback\) is in progress/,
  messages: {
    en: () => ({
      what: 'An earlier Helm operation on this release is still pending, and may have been interrupted',
      remedies: [
        'If nobody else is working on the release, run `helm rollback`, or `helm uninstall` if it was the first install',
        'Then resume the run',
      ],
    }),
    zh: () => ({
      what: 'Helm 认为该 Release 的上一次变更仍在进行，可能是中途被中断',
      remedies: ['确认无人正在操作后，用 `helm rollback` 撤销该变更；若为首次安装，则用 `helm uninstall`', '然后继续运行'],
    }),
  },
  commands: () => ['/opt/barque/bin/helm list --kubeconfig /etc/kubernetes/admin.conf --all-namespaces --pending'],
};

/** Helm does not take over objects that it did not create. https://helm.sh/docs/helm/helm_install/ (--take-ownership) */
export const objectNotOwnedByRelease: KnownCause = {
  id: 'not-of-release',
  source: 'Helm',
  pattern:
    /([A-Z][A-Za-z]{1,60}) \\{0,3}"([\w.:-]{1,253})\\{0,3}" in namespace \\{0,3}"[\w.-]{0,253}\\{0,3}" exists and cannot be imported/,
  messages: {
    en: (kind = '', name = '') => ({
      what: `The chart contains ${kind} ${name}, which already exists and is not owned by this release`,
      remedies: ['Use the name of the release that owns the object, or delete the object if it is unused'],
    }),
    zh: (kind = '', name = '') => ({
      what: `Chart 中的 ${kind} ${name} 在集群中已存在，且不属于该 Release`,
      remedies: ['改用其所属 Release 的名称；若无人使用，可将其删除'],
    }),
  },
};
