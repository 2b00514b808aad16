import { versions } from './system.ts';

/** UOS: the kernel 4.19 and cgroup v1; its kernel may lack vxlan. Packages come from its ISO image. */
export const uos = versions('uos', [20], () => ({ name: 'UOS 20', repositories: [] }));
