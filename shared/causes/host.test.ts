import { testCauses } from './recognised.fixture.ts';

testCauses([
  {
    id: 'inotify-limit',
    title: 'is distinguished from a full disk and from too many open files, although the kernel uses the same words',
    matches: [
      ['F0812 16:26:52.166979  111106 server.go:269] failed to run Kubelet: inotify_init: too many open files'],
      ['kubelet.go:1414] "Failed to start cAdvisor" err="inotify_add_watch /sys/fs/cgroup/cpu,cpuacct: no space left on device"'],
    ],
    ignores: ['write /var/lib/kubelet/x: no space left on device'],
  },
  {
    id: 'disk-full',
    title: 'comes before the causes that follow from it',
    matches: [
      [
        '{"level":"fatal","msg":"failed to save Raft hard state and entries","error":"write /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal: no space left on device"}\nError: context deadline exceeded',
      ],
    ],
    ignores: ['"Failed to start cAdvisor" err="inotify_add_watch /sys/fs/cgroup/cpu: no space left on device"'],
  },
  {
    id: 'read-only',
    title: 'is recognised by the error of a program that cannot write',
    matches: [
      ['open /var/lib/containerd/tmpmounts/x: read-only file system'],
      ['EXT4-fs (nvme0n1p2): Remounting filesystem read-only'],
    ],
    ignores: ['EXT4-fs (vda1): mounted filesystem with ordered data mode'],
  },
  {
    id: 'disk-fails',
    title: 'is recognised by an I/O error of a disk, not of a NIC',
    matches: [['panic: read /var/lib/etcd/member/snap/db: input/output error']],
    ignores: ['eth0: RX errors 0 dropped 0'],
  },
  {
    id: 'out-of-memory',
    title: 'names the process that was killed, or the one that needed more memory',
    matches: [
      [
        'kernel: etcd invoked oom-killer: gfp_mask=0x14000c0(GFP_KERNEL), nodemask=(null),  order=0, oom_score_adj=0\nkernel: Out of memory: Killed process 13717 (etcd) total-vm:10612524kB, anon-rss:1517344kB',
        'etcd',
      ],
    ],
    ignores: ['Memory: 26.6M'],
  },
  {
    id: 'killed',
    title: 'is recognised by the exit status alone',
    matches: [['command "kubeadm join --config /kind/kubeadm.conf --v=6" failed with error: exit status 137']],
    ignores: ['exit status 1'],
  },
  {
    id: 'not-allowed-to-run',
    title: 'names the binary',
    matches: [
      [
        "containerd.service: Unable to locate executable '/usr/local/bin/containerd': Permission denied\ncontainerd.service: Failed at step EXEC spawning /usr/local/bin/containerd: Permission denied\ncontainerd.service: Main process exited, code=exited, status=203/EXEC",
        '/usr/local/bin/containerd',
      ],
    ],
    ignores: ['Failed at step EXEC spawning /usr/local/bin/containerd: No such file or directory'],
  },
  {
    id: 'program-missing',
    title: 'names the file',
    matches: [
      ['etcd.service: Failed at step EXEC spawning /opt/barque/bin/etcd: No such file or directory', '/opt/barque/bin/etcd'],
    ],
    ignores: ['open /etc/etcd/x: No such file or directory'],
  },
  {
    id: 'other-architecture',
    title: 'is recognised by the messages of the kernel and containerd',
    matches: [
      ['standard_init_linux.go:228: exec user process caused: exec format error'],
      ['failed to pull and unpack image "registry.local/api:latest": no match for platform in manifest: not found'],
    ],
    ignores: ['error parsing manifest: unexpected format'],
  },
  {
    id: 'old-processor',
    title: 'names the level',
    matches: [
      ['Fatal glibc error: CPU does not support x86-64-v2', 'v2'],
      ['This program can only be run on AMD64 processors with v3 microarchitecture support.', 'v3'],
      ['/lib64/libc.so.6: CPU ISA level is lower than required'],
    ],
  },
  {
    id: 'old-processor',
    title: 'ignores a line that only resembles it',
    ignores: ['  x86-64-v2 (supported, searched)'],
  },
  {
    id: 'cgroup-controller-missing',
    title: 'names the controllers',
    matches: [
      ['\t[ERROR SystemVerification]: missing required cgroups: cpu memory', 'cpu memory'],
      [
        '"Failed to start ContainerManager" err="system validation failed - Following Cgroup subsystem not mounted: [cpuacct]"',
        'cpuacct',
      ],
      ['cgroup manager.Set failed: openat2 /sys/fs/cgroup/kubepods.slice/cpu.weight: no such file or directory', 'cpu'],
    ],
  },
  {
    id: 'cgroup-controller-missing',
    title: 'ignores optional controllers and the cgroups of deleted pods',
    ignores: [
      '\t[WARNING SystemVerification]: missing optional cgroups: hugetlb',
      'CGROUPS_BLKIO: missing',
      'open /sys/fs/cgroup/kubepods.slice/kubepods-pod1.slice/memory.max: no such file or directory',
    ],
  },
  {
    id: 'kernel-updated',
    title: 'names the module and the kernel',
    matches: [
      [
        "modprobe: FATAL: Module ip_tables not found in directory /lib/modules/4.4.0-119-generic\niptables v1.6.0: can't initialize iptables table `nat': Table does not exist (do you need to insmod?)",
        'ip_tables',
        '4.4.0-119-generic',
      ],
    ],
    ignores: ['Failed to load kernel module ip_vs with modprobe. You can ignore this message'],
  },
  {
    id: 'iptables-missing',
    title: 'names the table',
    matches: [
      [
        "iptables v1.8.10 (legacy): can't initialize iptables table `nat': Table does not exist (do you need to insmod?)\nPerhaps iptables or your kernel needs to be upgraded.",
        'nat',
      ],
    ],
    ignores: ["iptables v1.8.10 (nf_tables): Chain 'KUBE-MARK-DROP' does not exist"],
  },
  {
    id: 'bridge-filter-off',
    title: 'is recognised by the messages of Flannel and kubeadm',
    matches: [
      [
        'E0413 10:18:28.718696       1 main.go:278] Failed to check br_netfilter: stat /proc/sys/net/bridge/bridge-nf-call-iptables: no such file or directory',
      ],
      [
        '[ERROR FileContent--proc-sys-net-bridge-bridge-nf-call-iptables]: /proc/sys/net/bridge/bridge-nf-call-iptables does not exist',
      ],
    ],
    ignores: ['net.bridge.bridge-nf-call-iptables = 1'],
  },
  {
    id: 'connections-full',
    title: 'is not recognised in other messages about the table',
    matches: [['kernel: nf_conntrack: nf_conntrack: table full, dropping packet']],
    ignores: ['nf_conntrack version 0.5.0 (65536 buckets, 262144 max)'],
  },
  {
    id: 'proxy-in-the-way',
    title: 'names the proxy if the line does',
    matches: [
      [
        'E0301 09:00:00.000001 900 kubelet_node_status.go:96] "Unable to register node with API server" err="Post \\"https://10.0.0.5:6443/api/v1/nodes\\": proxyconnect tcp: dial tcp 10.9.0.8:3128: connect: connection refused" node="m1"',
        '10.9.0.8:3128',
      ],
      [
        'E0301 09:00:00.000001 900 kubelet_node_status.go:96] "Unable to register node with API server" err="Post \\"https://10.0.0.5:6443/api/v1/nodes\\": socks connect tcp 127.0.0.1:1080->10.0.0.5:6443: read tcp 127.0.0.1:40000->127.0.0.1:1080: i/o timeout" node="m1"',
        '127.0.0.1:1080',
      ],
      [
        'E0301 09:00:00.000001 900 kubelet_node_status.go:96] "Unable to register node with API server" err="Post \\"https://10.0.0.5:6443/api/v1/nodes\\": proxyconnect tcp: dial tcp: lookup proxy.site: no such host" node="m1"',
      ],
      [
        'E0301 09:00:00.000001 900 kubelet_node_status.go:96] "Unable to register node with API server" err="Post \\"https://10.0.0.5:6443/api/v1/nodes\\": Forbidden" node="m1"',
      ],
      ['Get "https://10.0.0.5:6443/version?timeout=32s": Service Unavailable'],
    ],
  },
  {
    id: 'proxy-in-the-way',
    title: 'ignores a refusal by the server itself',
    ignores: [
      'Error from server (Forbidden): nodes is forbidden: User "x" cannot list resource "nodes"',
      'unexpected status from HEAD request to https://10.0.0.9/v2/pause/manifests/3.10: 403 Forbidden',
      'Pod "a" is invalid: spec: Forbidden: pod updates may not change fields',
    ],
  },
  {
    id: 'clock-behind',
    title: 'is distinguished from an expired certificate',
    matches: [
      [
        'Unable to connect to the server: x509: certificate has expired or is not yet valid: current time 2021-03-29T11:40:49+08:00 is before 2021-03-29T11:39:56Z',
      ],
      [
        'error execution phase certs/ca: failure loading ca certificate: failed to load certificate: the certificate is not valid yet',
      ],
    ],
    ignores: [
      'x509: certificate has expired or is not yet valid: current time 2024-01-12T17:00:52+08:00 is after 2024-01-12T08:08:39Z',
    ],
  },
  {
    id: 'certificate-expired',
    title: 'names the day, and is distinguished from a clock that is behind',
    matches: [
      [
        'Unable to connect to the server: x509: certificate has expired or is not yet valid: current time 2024-04-03T08:56:42+09:00 is after 2024-03-30T05:13:23Z',
        '2024-03-30',
      ],
    ],
    ignores: [
      'x509: certificate has expired or is not yet valid: current time 2021-03-29T11:40:49+08:00 is before 2021-03-29T11:39:56Z',
    ],
  },
  {
    id: 'port-in-use',
    title: 'names the port, in the messages of all programs',
    matches: [
      [
        'error execution phase preflight: [preflight] Some fatal errors occurred:\n\t[ERROR Port-10250]: Port 10250 is in use',
        '10250',
      ],
      ['listen tcp 0.0.0.0:2379: bind: address already in use', '2379'],
    ],
    ignores: ['listening for peers on http://0.0.0.0:2380'],
  },
  {
    id: 'address-not-here',
    title: 'names the address',
    matches: [['level=fatal msg="listen:listen tcp 10.1.0.131:9090: bind: cannot assign requested address\\n"', '10.1.0.131']],
    ignores: ['listen tcp 10.1.0.131:9090: bind: address already in use'],
  },
  {
    id: 'no-default-route',
    title: 'is recognised by the messages of kubeadm and Flannel',
    matches: [
      [
        'E0929 05:14:00.545157       1 main.go:204] Failed to find any valid interface to use: failed to get default interface: Unable to find default route',
      ],
      ['unable to select an IP from default routes.'],
    ],
    ignores: ['Default route transits interface "eth0"'],
  },
  {
    id: 'container-memory',
    title: "is recognised in the kernel's log, and distinguished from a host that is out of memory",
    matches: [['Memory cgroup out of memory: Killed process 28438 (java) total-vm:4000000kB', 'java']],
  },
]);
