import { clusterChangeProblems } from './cluster.ts';
import { connectionProblems } from './connections.ts';
import { diskProblems } from './disks.ts';
import { identityProblems } from './identity.ts';
import { ipv6Problems } from './ipv6.ts';
import { mergeSettingProblems } from './merge.ts';
import { networkProblems } from './network.ts';
import { podNetworkProblems } from './pod-network.ts';
import { registryProblems } from './registry.ts';
import { securityProblems } from './security.ts';
import { systemProblems } from './system.ts';

/** The problems that preflight checks report, in one file per subject. */
export const checkProblems = {
  ...clusterChangeProblems,
  ...connectionProblems,
  ...diskProblems,
  ...identityProblems,
  ...ipv6Problems,
  ...mergeSettingProblems,
  ...networkProblems,
  ...podNetworkProblems,
  ...registryProblems,
  ...securityProblems,
  ...systemProblems,
};
