import type { KnownCause } from '../known-cause.ts';

/** Helm does not take over objects that were created without it. https://helm.sh/docs/helm/helm_install/ (--take-ownership) */
export const notOfRelease: KnownCause = {
  id: 'not-of-release',
  of: 'Helm',
  line: /([A-Z][A-Za-z]{1,60}) \\{0,3}"([\w.:-]{1,253})\\{0,3}" in namespace \\{0,3}"[\w.-]{0,253}\\{0,3}" exists and cannot be imported/,
  words: {
    en: (kind = '', name = '') => ({
      what: `The chart contains ${kind} ${name}, but the cluster has one already that belongs to no or another release`,
      todo: ['Use the name of the release that it belongs to, or delete it if nobody needs it'],
    }),
    zh: (kind = '', name = '') => ({
      what: `Chart 中的 ${kind} ${name} 在集群中已存在，且不属于该 Release`,
      todo: ['改用其所属 Release 的名称；若无人使用，可将其删除'],
    }),
  },
};
