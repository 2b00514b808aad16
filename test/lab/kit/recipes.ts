/** How to build a component from a Go module. Versions are fixed, so the same recipe gives the same program. */
export interface Recipe {
  readonly name: string;
  readonly version: string;
  /** The module; without one, only the standard library is used. */
  readonly module?: string;
  /** Our own program (`main/*.go`) that calls the module, if the module's own program is unsuitable. */
  readonly main?: string;
  /** The programs by name, each with its package; `.` is `main`. */
  readonly programs: Readonly<Record<string, string>>;
  readonly tags?: readonly string[];
  /** Linked statically with the C library. */
  readonly cgo?: boolean;
  /** Variables that the linker sets. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Modules with a different version than the module requires. */
  readonly replace?: Readonly<Record<string, string>>;
}

export const kubernetesVersions = ['1.34.4', '1.35.4', '1.32.13'] as const;
export type KubernetesVersion = (typeof kubernetesVersions)[number];

/** The modules below staging/ in Kubernetes' repository, whose go.mod does not name their versions. */
const staging = `api apiextensions-apiserver apimachinery apiserver cli-runtime client-go cloud-provider cluster-bootstrap
  code-generator component-base component-helpers controller-manager cri-api cri-client csi-translation-lib
  dynamic-resource-allocation endpointslice externaljwt kms kube-aggregator kube-controller-manager kube-proxy kube-scheduler
  kubectl kubelet metrics mount-utils pod-security-admission sample-apiserver`.split(/\s+/);

/** Modules of which not every proxy has the version that belongs to a release; this one is close to it. */
const instead: Readonly<Partial<Record<KubernetesVersion, Readonly<Record<string, string>>>>> = {
  '1.32.13': { 'k8s.io/endpointslice': 'v0.32.0' },
};

/** All components of Kubernetes in one program, which behaves according to the name it is called with. */
export function kubernetes(version: KubernetesVersion): Recipe {
  const [major = '', minor = '', patch = ''] = version.split('.');
  const base = 'k8s.io/component-base/version';
  return {
    name: 'kube',
    version,
    module: 'k8s.io/kubernetes',
    main: 'kube.go',
    programs: { kube: '.' },
    replace: {
      ...Object.fromEntries(staging.map((name) => [`k8s.io/${name}`, `v0.${minor}.${patch}`])),
      ...instead[version],
    },
    variables: {
      [`${base}.gitVersion`]: `v${version}`,
      [`${base}.gitMajor`]: major,
      [`${base}.gitMinor`]: minor,
      [`${base}.gitTreeState`]: 'clean',
      [`${base}.gitCommit`]: 'lab',
      'k8s.io/client-go/pkg/version.gitVersion': `v${version}`,
    },
  };
}

const containerd = 'github.com/containerd/containerd/v2';
const plugins = 'github.com/containernetworking/plugins';
const cni = ['main/bridge', 'main/loopback', 'main/ptp', 'ipam/host-local', 'meta/portmap', 'meta/firewall', 'meta/tuning'];
const etcd = { version: '3.6.16' };
const command = (module: string, name: string): Pick<Recipe, 'module' | 'programs'> => ({ module, programs: { [name]: module } });

/** Components that are the same for every version of Kubernetes. */
export const recipes = {
  pause: { name: 'pause', version: '3.10.1', main: 'pause.go', programs: { pause: '.' } },
  etcd: { name: 'etcd', ...etcd, module: 'go.etcd.io/etcd/server/v3', main: 'etcd.go', programs: { etcd: '.' } },
  etcdctl: { name: 'etcdctl', ...etcd, ...command('go.etcd.io/etcd/etcdctl/v3', 'etcdctl') },
  etcdutl: { name: 'etcdutl', ...etcd, ...command('go.etcd.io/etcd/etcdutl/v3', 'etcdutl') },
  coredns: {
    name: 'coredns',
    version: '1.12.4',
    module: 'github.com/coredns/coredns',
    main: 'coredns.go',
    programs: { coredns: '.' },
  },
  cni: {
    name: 'cni',
    version: '1.9.1',
    module: plugins,
    programs: Object.fromEntries(cni.map((path) => [`cni-${path.split('/')[1] ?? ''}`, `${plugins}/plugins/${path}`])),
  },
  /** The last version that contained it. */
  cniFlannel: {
    name: 'cni-flannel',
    version: '0.9.1',
    module: plugins,
    programs: { 'cni-flannel': `${plugins}/plugins/meta/flannel` },
  },
  helm: { name: 'helm', version: '4.3.1', module: 'helm.sh/helm/v4', programs: { helm: 'helm.sh/helm/v4/cmd/helm' } },
  containerd: {
    name: 'containerd',
    version: '2.4.2',
    module: containerd,
    programs: Object.fromEntries(
      ['containerd', 'containerd-shim-runc-v2', 'ctr'].map((name) => [name, `${containerd}/cmd/${name}`]),
    ),
    tags: ['no_btrfs', 'no_devmapper', 'no_zfs'],
  },
  /** With seccomp, because kubeadm's static pods request the runtime's default profile. */
  runc: {
    name: 'runc',
    version: '1.5.2',
    ...command('github.com/opencontainers/runc', 'runc'),
    tags: ['seccomp', 'netgo', 'osusergo'],
    cgo: true,
  },
  /** Its udp backend needs C. */
  flannel: {
    name: 'flannel',
    version: '0.26.7',
    ...command('github.com/flannel-io/flannel', 'flanneld'),
    tags: ['netgo', 'osusergo'],
    cgo: true,
    variables: { 'github.com/flannel-io/flannel/pkg/version.Version': 'v0.26.7' },
  },
} as const satisfies Record<string, Recipe>;

/** The recipes of all programs for a cluster of a version. */
export const recipesFor = (version: KubernetesVersion): Recipe[] => [...Object.values(recipes), kubernetes(version)];

/** The go.mod of a temporary module for building the component. */
export function goMod({ name, version, module, replace = {} }: Recipe): string {
  const lines = [`module lab/${name}`, 'go 1.26', ...(module ? [`require ${module} v${version}`] : [])];
  return [...lines, ...Object.entries(replace).map(([from, to]) => `replace ${from} => ${from} ${to}`), ''].join('\n');
}

/** The arguments of `go build` for one program. */
export function goBuild({ tags = [], cgo = false, variables = {} }: Recipe, packagePath: string, out: string): string[] {
  const set = Object.entries(variables).map(([name, value]) => `-X ${name}=${value}`);
  const linker = ['-s', '-w', ...(cgo ? ['-linkmode external', '-extldflags "-static"'] : []), ...set].join(' ');
  return ['build', '-trimpath', '-ldflags', linker, ...(tags.length ? ['-tags', tags.join(',')] : []), '-o', out, packagePath];
}

/** Programs of add-ons. Only the scenario that needs them builds them. */
export const addOnRecipes = {
  localPath: {
    name: 'local-path',
    version: '0.0.37',
    ...command('github.com/rancher/local-path-provisioner', 'local-path-provisioner'),
  },
  metallb: {
    name: 'metallb',
    version: '0.15.2',
    module: 'go.universe.tf/metallb',
    programs: { controller: 'go.universe.tf/metallb/controller', speaker: 'go.universe.tf/metallb/speaker' },
  },
  metricsServer: {
    name: 'metrics-server',
    version: '0.8.1',
    module: 'sigs.k8s.io/metrics-server',
    programs: { 'metrics-server': 'sigs.k8s.io/metrics-server/cmd/metrics-server' },
  },
  /** Version 3.16.0, without its web pages and the discovery in clouds. */
  prometheus: {
    name: 'prometheus',
    version: '0.316.0',
    module: 'github.com/prometheus/prometheus',
    programs: { prometheus: 'github.com/prometheus/prometheus/cmd/prometheus' },
    tags: ['remove_all_sd', 'enable_kubernetes_sd'],
  },
} as const satisfies Record<string, Recipe>;
