import { testCauses } from './recognised.fixture.ts';

testCauses([
  {
    id: 'swap-on',
    title: "is recognised by the kubelet's error, not by kubeadm's warning",
    matches: [
      [
        'E0205 10:58:14.917245 12704 run.go:72] "command failed" err="failed to run Kubelet: running with swap on is not supported, please disable swap or set --fail-swap-on flag to false"',
      ],
    ],
    ignores: [
      '[WARNING Swap]: swap is enabled; production deployments should disable swap unless testing the NodeSwap feature gate of the kubelet',
    ],
  },
  {
    id: 'cgroup-driver',
    title: 'names both drivers',
    matches: [
      [
        'kubelet: Exit with error: failed to run Kubelet: failed to create kubelet: misconfiguration: kubelet cgroup driver: "cgroupfs" is different from docker cgroup driver: "systemd"',
        'cgroupfs',
        'systemd',
      ],
    ],
    ignores: ['container_manager_linux.go:270] Creating Container Manager object based on Node Config: {CgroupDriver:cgroupfs}'],
  },
  {
    id: 'cgroup-v1',
    title: 'is recognised by the refusal to start, not by the earlier warning',
    matches: [
      [
        'E0316 10:00:00.000000 1 run.go:72] "command failed" err="failed to run Kubelet: kubelet is configured to not run on a host using cgroup v1"',
      ],
    ],
    ignores: ['cgroup v1 detected. cgroup v1 support has been transitioned into maintenance mode'],
  },
  {
    id: 'mount-table-unreadable',
    title: 'is recognised by the number of fields',
    matches: [['"Failed to start ContainerManager" err="system validation failed - wrong number of fields (expected 6, got 7)"']],
  },
  {
    id: 'mount-table-unreadable',
    title: 'ignores a line that only resembles it',
    ignores: ['record on line 2: wrong number of fields'],
  },
  {
    id: 'host-renamed',
    title: 'names both host names',
    matches: [
      [
        'E0706 08:58:04.495142  125323 kubelet_node_status.go:95] "Unable to register node with API server" err="nodes \\"new.local\\" is forbidden: node \\"old\\" is not allowed to modify node \\"new.local\\"" node="new.local"',
        'old',
        'new.local',
      ],
    ],
    ignores: ['nodes "new.local" not found'],
  },
  {
    id: 'checkpoint-damaged',
    title: 'names the file',
    matches: [
      [
        'panic: could not restore state from checkpoint: unexpected end of JSON input, please drain this node and delete pod allocation checkpoint file "/var/lib/kubelet/pod_status_manager_state" before restarting Kubelet',
        '/var/lib/kubelet/pod_status_manager_state',
      ],
      [
        'err="start cpu manager error: could not restore state from checkpoint: checkpoint is corrupted, please drain this node and delete the CPU manager checkpoint file \\"/data/kubelet/cpu_manager_state\\" before restarting Kubelet"',
        '/data/kubelet/cpu_manager_state',
      ],
    ],
  },
  {
    id: 'checkpoint-damaged',
    title: 'ignores a changed CPU manager policy',
    ignores: [
      'could not restore state from checkpoint: configured policy "none" differs from state checkpoint policy "static", please drain this node',
    ],
  },
  {
    id: 'disk-pressure',
    title: 'is recognised for an evicted pod and for a node',
    matches: [
      [
        'The node was low on resource: ephemeral-storage. Container calico-node was using 92Ki, which exceeds its request of 0.',
        'ephemeral-storage',
      ],
    ],
    ignores: ['KubeletHasNoDiskPressure kubelet has no disk pressure'],
  },
  {
    id: 'memory-pressure',
    title: 'is distinguished from a full disk',
    matches: [['The node was low on resource: memory. Threshold quantity: 100Mi, available: 80Mi.']],
    ignores: ['KubeletHasSufficientMemory kubelet has sufficient memory available'],
  },
  {
    id: 'runtime-hangs',
    title: "is recognised by the node's condition",
    matches: [
      [
        'E0413 10:53:52.844381    3263 kubelet.go:2055] "Skipping pod synchronization" err="PLEG is not healthy: pleg was last seen active 3m3.928932625s ago; threshold is 3m0s"',
      ],
    ],
    ignores: ['SyncLoop (PLEG): event for pod'],
  },
  {
    id: 'node-silent',
    title: 'is recognised for nodes whose state is unknown',
    matches: [['worker-1: NodeStatusUnknown: Kubelet stopped posting node status.']],
    ignores: ['worker-1: KubeletReady: kubelet is posting ready status'],
  },
]);
