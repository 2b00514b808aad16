import { testCauses } from './recognised.fixture.ts';

testCauses([
  {
    id: 'cri-off',
    title: 'is recognised by the missing CRI service',
    matches: [
      [
        '[ERROR CRI]: container runtime is not running: output: time="2025-04-03T22:58:14+08:00" level=fatal msg="validate service connection: validate CRI v1 runtime API for endpoint \\"unix:///var/run/containerd/containerd.sock\\": rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService"',
      ],
    ],
    ignores: ['rpc error: code = Unavailable desc = connection error'],
  },
  {
    id: 'disk-without-types',
    title: 'is recognised by the messages of containerd and the kernel',
    matches: [
      [
        'WARN[0000] failed to load plugin io.containerd.snapshotter.v1.overlayfs  error="/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs does not support d_type. If the backing filesystem is xfs, please reformat with ftype=1 to enable d_type support"',
      ],
    ],
    ignores: [
      'path /var/lib/containerd/io.containerd.snapshotter.v1.btrfs must be a btrfs filesystem to be used with the btrfs snapshotter',
    ],
  },
  {
    id: 'cgroup-path',
    title: "is recognised by runc's error about a cgroupfs path",
    matches: [
      [
        'level=error msg="RunPodSandbox for &PodSandboxMetadata{Name:etcd-m1,} failed, error" error="failed to create containerd task: OCI runtime create failed: expected cgroupsPath to be of format \\"slice:prefix:name\\" for systemd cgroups, got \\"/kubepods/burstable/pod89f4\\" instead: unknown"',
      ],
    ],
    ignores: ['cgroup v1 detected'],
  },
  {
    id: 'seccomp-old',
    title: 'is recognised by the messages of runc and containerd',
    matches: [
      ['runc: symbol lookup error: runc: undefined symbol: seccomp_notify_respond'],
      [
        'OCI runtime create failed: unable to retrieve OCI runtime error (open /run/containerd/io.containerd.runtime.v2.task/k8s.io/a72b/log.json: no such file or directory): runc did not terminate successfully: exit status 127: unknown',
      ],
    ],
    ignores: ['runc did not terminate successfully: exit status 1: unknown'],
  },
  {
    id: 'containerd-data-damaged',
    title: 'is recognised by the crash of bbolt',
    matches: [
      [
        'panic: assertion failed: Page expected to be: 3393, but self identifies as 6868074383292906018\ngoroutine 99 [running]:\ngo.etcd.io/bbolt._assert(...)',
      ],
    ],
    ignores: ['panic: runtime error: invalid memory address or nil pointer dereference'],
  },
  {
    id: 'registry-plain-http',
    title: 'is not recognised in other TLS errors',
    matches: [
      [
        'failed to resolve reference "registry.local:5000/app:latest": failed to do request: Head https://registry.local:5000/v2/app/manifests/latest: http: server gave HTTP response to HTTPS client',
      ],
    ],
    ignores: ['http: TLS handshake error from 10.0.0.5:39114: EOF'],
  },
  {
    id: 'registry-refuses',
    title: 'is only recognised in a pull',
    matches: [
      [
        'failed to pull and unpack image "docker.io/library/app:latest": failed to resolve reference "docker.io/library/app:latest": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed',
      ],
    ],
    ignores: ['push access denied'],
  },
  {
    id: 'sandbox-image-missing',
    title: 'names the image, even if its line was quoted several times',
    matches: [
      [
        '"Failed to create sandbox for pod" err="rpc error: code = DeadlineExceeded desc = failed to get sandbox image \\"registry.k8s.io/pause:3.9\\": failed to pull image \\"registry.k8s.io/pause:3.9\\": dial tcp 142.251.170.82:443: i/o timeout" pod="kube-system/etcd-m1"',
        'registry.k8s.io/pause:3.9',
      ],
    ],
    ignores: [
      'detected that the sandbox image "registry.k8s.io/pause:3.6" of the container runtime is inconsistent with that used by kubeadm',
    ],
  },
  {
    id: 'image-missing',
    title: 'names the image; images that exist are not reported',
    matches: [['Back-off pulling image "localhost:7439/app/waiter:1.0.4"', 'localhost:7439/app/waiter:1.0.4']],
    ignores: ['Container image "k8s.gcr.io/coredns/coredns:v1.8.0" already present on machine'],
  },
  {
    id: 'runtime-silent',
    title: "is recognised in kubeadm's preflight",
    matches: [
      [
        '[ERROR CRI]: could not connect to the container runtime: rpc error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: no such file or directory"',
        '/run/containerd/containerd.sock',
      ],
    ],
  },
]);
