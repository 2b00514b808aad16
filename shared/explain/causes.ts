import { certificateForOthers } from './causes/api/certificate-for-others.ts';
import { containerCrashes } from './causes/api/container-crashes.ts';
import { hostSilent } from './causes/api/host-silent.ts';
import { noAnswerInTime } from './causes/api/no-answer-in-time.ts';
import { noNodeForPod } from './causes/api/no-node-for-pod.ts';
import { noRoomForPod } from './causes/api/no-room-for-pod.ts';
import { noWayToHost } from './causes/api/no-way-to-host.ts';
import { nothingListens } from './causes/api/nothing-listens.ts';
import { otherAuthority } from './causes/api/other-authority.ts';
import { webhookUnreachable } from './causes/api/webhook-unreachable.ts';
import { runtimeSilent } from './causes/containerd/runtime-silent.ts';
import { cgroupPath } from './causes/containerd/cgroup-path.ts';
import { containerdDataDamaged } from './causes/containerd/containerd-data-damaged.ts';
import { criOff } from './causes/containerd/cri-off.ts';
import { diskWithoutTypes } from './causes/containerd/disk-without-types.ts';
import { imageMissing } from './causes/containerd/image-missing.ts';
import { registryPlainHttp } from './causes/containerd/registry-plain-http.ts';
import { registryRefuses } from './causes/containerd/registry-refuses.ts';
import { sandboxImageMissing } from './causes/containerd/sandbox-image-missing.ts';
import { seccompOld } from './causes/containerd/seccomp-old.ts';
import { balancerCannotListen } from './causes/endpoint/balancer-cannot-listen.ts';
import { cardMissing } from './causes/endpoint/card-missing.ts';
import { routerIdTaken } from './causes/endpoint/router-id-taken.ts';
import { etcdCertificateRefused } from './causes/etcd/etcd-certificate-refused.ts';
import { etcdDataDamaged } from './causes/etcd/etcd-data-damaged.ts';
import { etcdDataGone } from './causes/etcd/etcd-data-gone.ts';
import { etcdFull } from './causes/etcd/etcd-full.ts';
import { etcdMemberRemoved } from './causes/etcd/etcd-member-removed.ts';
import { etcdMembersDiffer } from './causes/etcd/etcd-members-differ.ts';
import { etcdNoQuorum } from './causes/etcd/etcd-no-quorum.ts';
import { etcdOlder } from './causes/etcd/etcd-older.ts';
import { etcdOtherCluster } from './causes/etcd/etcd-other-cluster.ts';
import { etcdSlowDisk } from './causes/etcd/etcd-slow-disk.ts';
import { notOfRelease } from './causes/helm/not-of-release.ts';
import { releasePending } from './causes/helm/release-pending.ts';
import { addressNotHere } from './causes/host/address-not-here.ts';
import { bridgeFilterOff } from './causes/host/bridge-filter-off.ts';
import { certificateExpired } from './causes/host/certificate-expired.ts';
import { cgroupControllerMissing } from './causes/host/cgroup-controller-missing.ts';
import { clockBehind } from './causes/host/clock-behind.ts';
import { connectionsFull } from './causes/host/connections-full.ts';
import { containerMemory } from './causes/host/container-memory.ts';
import { diskFails } from './causes/host/disk-fails.ts';
import { diskFull } from './causes/host/disk-full.ts';
import { inotifyLimit } from './causes/host/inotify-limit.ts';
import { iptablesMissing } from './causes/host/iptables-missing.ts';
import { kernelUpdated } from './causes/host/kernel-updated.ts';
import { killed } from './causes/host/killed.ts';
import { noDefaultRoute } from './causes/host/no-default-route.ts';
import { notAllowedToRun } from './causes/host/not-allowed-to-run.ts';
import { oldProcessor } from './causes/host/old-processor.ts';
import { otherArchitecture } from './causes/host/other-architecture.ts';
import { outOfMemory } from './causes/host/out-of-memory.ts';
import { portInUse } from './causes/host/port-in-use.ts';
import { programMissing } from './causes/host/program-missing.ts';
import { proxyInTheWay } from './causes/host/proxy-in-the-way.ts';
import { readOnly } from './causes/host/read-only.ts';
import { clusterLeftovers } from './causes/kubeadm/cluster-leftovers.ts';
import { controlPlaneSilent } from './causes/kubeadm/control-plane-silent.ts';
import { etcdLearnerStuck } from './causes/kubeadm/etcd-learner-stuck.ts';
import { etcdMemberDead } from './causes/kubeadm/etcd-member-dead.ts';
import { kubeletUnhealthy } from './causes/kubeadm/kubelet-unhealthy.ts';
import { nameTaken } from './causes/kubeadm/name-taken.ts';
import { tokenExpired } from './causes/kubeadm/token-expired.ts';
import { tooSmall } from './causes/kubeadm/too-small.ts';
import { cgroupDriver } from './causes/kubelet/cgroup-driver.ts';
import { cgroupV1 } from './causes/kubelet/cgroup-v1.ts';
import { checkpointDamaged } from './causes/kubelet/checkpoint-damaged.ts';
import { configMissing } from './causes/kubelet/config-missing.ts';
import { diskPressure } from './causes/kubelet/disk-pressure.ts';
import { hostRenamed } from './causes/kubelet/host-renamed.ts';
import { memoryPressure } from './causes/kubelet/memory-pressure.ts';
import { mountTableUnreadable } from './causes/kubelet/mount-table-unreadable.ts';
import { nodeSilent } from './causes/kubelet/node-silent.ts';
import { runtimeHangs } from './causes/kubelet/runtime-hangs.ts';
import { swapOn } from './causes/kubelet/swap-on.ts';
import { bridgeAddress } from './causes/network/bridge-address.ts';
import { cniProgramMissing } from './causes/network/cni-program-missing.ts';
import { dnsLoop } from './causes/network/dns-loop.ts';
import { flannelNotRunning } from './causes/network/flannel-not-running.ts';
import { flannelOtherNetwork } from './causes/network/flannel-other-network.ts';
import { noNameserver } from './causes/network/no-nameserver.ts';
import { nodeWithoutPodNetwork } from './causes/network/node-without-pod-network.ts';
import { podAddressesUsedUp } from './causes/network/pod-addresses-used-up.ts';
import { podNetworkMissing } from './causes/network/pod-network-missing.ts';
import { podNetworksUsedUp } from './causes/network/pod-networks-used-up.ts';
import { servicesUnreachable } from './causes/network/services-unreachable.ts';
import { vxlanMissing } from './causes/network/vxlan-missing.ts';
import { packagesHalfDone } from './causes/packages/packages-half-done.ts';
import { packagesLocked } from './causes/packages/packages-locked.ts';
import type { KnownCause } from './known-cause.ts';

/** All known causes. Causes that lead to others come first: the first one that a log contains is shown. */
export const knownCauses: readonly KnownCause[] = [
  // what the host lacks or refuses
  inotifyLimit,
  diskFull,
  readOnly,
  diskFails,
  outOfMemory,
  killed,
  notAllowedToRun,
  programMissing,
  otherArchitecture,
  oldProcessor,
  cgroupControllerMissing,
  kernelUpdated,
  iptablesMissing,
  bridgeFilterOff,
  connectionsFull,
  // wrong settings, and files of earlier clusters
  proxyInTheWay,
  clockBehind,
  certificateExpired,
  portInUse,
  addressNotHere,
  noDefaultRoute,
  packagesLocked,
  packagesHalfDone,
  tooSmall,
  clusterLeftovers,
  nameTaken,
  swapOn,
  cgroupDriver,
  cgroupV1,
  mountTableUnreadable,
  hostRenamed,
  criOff,
  diskWithoutTypes,
  cgroupPath,
  seccompOld,
  // data and identities
  containerdDataDamaged,
  checkpointDamaged,
  etcdFull,
  etcdDataDamaged,
  etcdDataGone,
  etcdOtherCluster,
  etcdMembersDiffer,
  etcdMemberRemoved,
  etcdOlder,
  etcdCertificateRefused,
  certificateForOthers,
  otherAuthority,
  tokenExpired,
  // images
  registryPlainHttp,
  registryRefuses,
  sandboxImageMissing,
  imageMissing,
  // networks
  routerIdTaken,
  cardMissing,
  balancerCannotListen,
  bridgeAddress,
  cniProgramMissing,
  podNetworksUsedUp,
  flannelOtherNetwork,
  nodeWithoutPodNetwork,
  vxlanMissing,
  podAddressesUsedUp,
  noNameserver,
  dnsLoop,
  servicesUnreachable,
  webhookUnreachable,
  releasePending,
  notOfRelease,
  noRoomForPod,
  // what follows from other causes
  diskPressure,
  memoryPressure,
  runtimeHangs,
  runtimeSilent,
  etcdSlowDisk,
  etcdLearnerStuck,
  etcdMemberDead,
  etcdNoQuorum,
  containerMemory,
  containerCrashes,
  flannelNotRunning,
  podNetworkMissing,
  nodeSilent,
  noNodeForPod,
  configMissing,
  kubeletUnhealthy,
  controlPlaneSilent,
  noWayToHost,
  hostSilent,
  nothingListens,
  noAnswerInTime,
];
