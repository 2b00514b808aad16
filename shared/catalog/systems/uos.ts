import { defineVersions } from './system.ts';

/** UOS has kernel 4.19 and cgroup v1, and may have no vxlan module. Packages come from its ISO image. */
export const uos = defineVersions('uos', [20], () => ({ name: 'UOS 20', repositories: [] }));
