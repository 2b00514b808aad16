import { defineVersions } from './system.ts';

/** Anolis OS 8 has cgroup v1. Packages come from the ISO image. */
export const anolis = defineVersions('anolis', [8, 23], (version) => ({
  name: `Anolis OS ${version}`,
  repositories: [],
}));
