import { expect, it } from 'vitest';
import { findCauses } from './recognise.ts';
import { recogniseFirstCause } from './recognised.fixture.ts';

it.each([
  // logged at every start of a kubelet or containerd, or by any busy cluster
  [
    'Skipping pod synchronization err="[container runtime status check may not have completed yet, PLEG is not healthy: pleg has yet to be successful]"',
    [],
  ],
  ['MountVolume.SetUp failed for volume "config": failed to sync configmap cache: timed out waiting for the condition', []],
  [
    'failed to load cni during init, please check CRI plugin status before setting up network for pods: no network config found in /etc/cni/net.d: cni plugin not initialized',
    [],
  ],
  ['http: TLS handshake error from 127.0.0.1:54950: remote error: tls: bad certificate', []],
  // the wording of other versions
  [
    'part of the existing bootstrap client certificate in /etc/kubernetes/kubelet.conf is expired: 2024-09-12 06:00:00 +0000 UTC',
    ['client-certificate-expired', '2024-09-12'],
  ],
  ['0/3 nodes are available: 3 node(s) had untolerated taint(s). preemption: 0/3 nodes are available', ['no-node-for-pod']],
  [
    "node 'localhost.localdomain' cannot read 'rocky', only its own Node object",
    ['host-renamed', 'localhost.localdomain', 'rocky'],
  ],
  [
    'tocommit(587192) is out of range [lastIndex(587189)]. Was the raft log corrupted, truncated, or lost?',
    ['etcd-data-damaged'],
  ],
  ['[api-check] The API server is not healthy after 4m0.000545607s', ['control-plane-silent']],
  [
    'time="2026-01-05T08:00:00Z" level=fatal msg="Failed to run CRI service" error="failed to recover state: failed to get metadata for stored sandbox \\"ab12\\": not found"',
    ['containerd-data-damaged'],
  ],
  [
    'level=fatal msg="Failed to run CRI service" error="failed to recover state: failed to reserve sandbox name \\"a_b_0\\": name is reserved"',
    ['containerd-data-damaged'],
  ],
  ['{"level":"fatal","msg":"failed to open WAL","error":"wal: file not found"}', ['etcd-data-damaged']],
  [
    'error execution phase wait-control-plane: failed while waiting for the control plane to start: [kube-controller-manager check failed at https://0.0.0.0:10257/healthz: Get "https://0.0.0.0:10257/healthz": dial tcp 0.0.0.0:10257: connect: connection refused, kube-apiserver check failed at https://10.0.0.11:6443/livez: rate: Wait(n=1) would exceed context deadline]',
    ['control-plane-silent', 'kube-apiserver'],
  ],
  [
    'error execution phase wait-control-plane: failed while waiting for the control plane to start: kube-controller-manager check failed at https://0.0.0.0:10257/healthz: Get "https://0.0.0.0:10257/healthz": dial tcp 0.0.0.0:10257: connect: connection refused',
    ['control-plane-silent', 'kube-controller-manager'],
  ],
  ['error execution phase wait-control-plane: failed while waiting for the kubelet to start: no answer', ['kubelet-unhealthy']],
])('classifies a real log line: %s', (line, causes) => {
  expect(recogniseFirstCause(line)).toEqual(causes);
});

it.each([
  [
    'nothing-listens',
    'E0301 09:00:00.000001 900 kubelet_node_status.go:96] "Unable to register node with API server" err="Post \\"https://10.0.0.5:6443/api/v1/nodes\\": proxyconnect tcp: dial tcp 10.9.0.8:3128: connect: connection refused" node="m1"',
  ],
  [
    'host-silent',
    'E0301 09:00:00.000001 900 kubelet_node_status.go:96] "Unable to register node with API server" err="Post \\"https://10.0.0.5:6443/api/v1/nodes\\": proxyconnect tcp: dial tcp 10.9.0.8:3128: i/o timeout" node="m1"',
  ],
  [
    'no-way-to-host',
    'E0301 09:00:00.000001 900 kubelet_node_status.go:96] "Unable to register node with API server" err="Post \\"https://10.0.0.5:6443/api/v1/nodes\\": proxyconnect tcp: dial tcp 10.9.0.8:3128: connect: no route to host" node="m1"',
  ],
  [
    'nothing-listens',
    'error execution phase wait-control-plane: failed while waiting for the control plane to start: kube-controller-manager check failed at https://0.0.0.0:10257/healthz: Get "https://0.0.0.0:10257/healthz": dial tcp 0.0.0.0:10257: connect: connection refused',
  ],
  ['services-unreachable', 'Post "https://10.0.0.5:443/api/v1/nodes": dial tcp 10.0.0.5:443: i/o timeout'],
  [
    'runtime-silent',
    'Registration of the containerd container factory failed: cannot unix dial containerd api service: dial unix /run/containerd/containerd.sock: connect: no such file or directory',
  ],
  ['read-only', 'open /proc/sys/net/netfilter/nf_conntrack_max: read-only file system'],
  ['disk-fails', 'read /dev/ptmx: input/output error'],
  ['disk-full', 'mkdir /sys/fs/cgroup/memory/kubepods/pod1: no space left on device'],
  ['killed', 'command timed out after 1s: signal: killed'],
  ['other-architecture', "modprobe: ERROR: could not insert 'vxlan': Exec format error"],
  [
    'kernel-updated',
    'unable to load kernel module: "configs", output: "modprobe: FATAL: Module configs not found in directory /lib/modules/6.1.0-18-amd64"',
  ],
  ['etcd-no-quorum', 'Error from server: etcdserver: leader changed'],
  ['etcd-data-damaged', '{"level":"info","msg":"No snapshot found. Recovering WAL from scratch!"}'],
  ['etcd-certificate-refused', 'Head "https://registry.site/v2/pause/manifests/3.10": remote error: tls: bad certificate'],
  ['control-plane-silent', 'error execution phase kubelet-start: error uploading crisocket: timed out waiting for the condition'],
])('the cause %s is not matched by a log line that only resembles it: %s', (id, line) => {
  expect(findCauses([line]).map(({ cause }) => cause.id)).not.toContain(id);
});
