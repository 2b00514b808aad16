/** How long operations take on a real host, in ms: an average server with its own disk. */
export const durations = {
  boot: 20_000,
  /** From the start of a static pod to its first answer. */
  apiServer: 9_000,
  staticPod: 6_000,
  /** For a pod of a DaemonSet, after its node was registered. */
  daemonPod: 5_000,
  coredns: 6_000,
  /** From the start of the pod network until the node is Ready. */
  nodeReady: 1_500,
  /** From the start of a kubelet until it has reported to the API. */
  firstReport: 3_000,
  healthCheckPod: 4_000,
  containerd: 1_200,
  etcd: 1_800,
  /** From the start of a learner until it has nearly all the data of the leader. */
  learnerCatchUp: 2_500,
  /** How long members must have been connected to each other before another can be added: etcd's own value. */
  etcdHealthInterval: 5_000,
  anyService: 400,
  /** To store an uploaded file. */
  blob: 700,
  imageImport: 1_300,
  kubectl: 150,
} as const;
