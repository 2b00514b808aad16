import {
  defaultVersion,
  findRelease,
  kubeadmTags,
  latestPatchVersion,
  type Release,
  tags,
} from '../../../shared/catalog/releases.ts';
import { minorOf } from '../../../shared/catalog/upgrade-path.ts';

/** How to build a component from a Go module. Versions are fixed, so the same recipe gives the same program. */
export interface Recipe {
  readonly name: string;
  readonly version: string;
  /** The architecture to cross-compile for. */
  readonly arch?: 'arm64';
  /** The module; without one, only the standard library is used. */
  readonly module?: string;
  /** Our own program (`main/*.go`) that calls the module, if the module's own program is unsuitable. */
  readonly main?: string;
  /** The programs by name, each with its package; `.` is `main`. */
  readonly programs: Readonly<Record<string, string>>;
  readonly tags?: readonly string[];
  /** The programs that are test suites, built with `go test -c`. */
  readonly suites?: readonly string[];
  /** Linked with the C library; statically, unless it loads other libraries. */
  readonly cgo?: boolean | 'dynamic';
  /** Files that upstream's build generates and the module lacks, by their paths in it. */
  readonly generated?: Readonly<Record<string, string>>;
  /** Variables that the linker sets. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Modules with a different version than the module requires, or another module and its version. */
  readonly replace?: Readonly<Record<string, string>>;
}

/** The modules below staging/ in Kubernetes' repository, whose go.mod does not name their versions. */
const staging = `api apiextensions-apiserver apimachinery apiserver cli-runtime client-go cloud-provider cluster-bootstrap
  code-generator component-base component-helpers controller-manager cri-api cri-client cri-streaming csi-translation-lib
  dynamic-resource-allocation endpointslice externaljwt kms kube-aggregator kube-controller-manager kube-proxy kube-scheduler
  kubectl kubelet metrics mount-utils pod-security-admission sample-apiserver streaming`.split(/\s+/);

/** Those that were added later, with the minor version that added them. */
const laterStaging = { ktesting: 38 } as const;

/** Substitute versions for staging modules whose matching version is missing on some Go proxies. */
const instead: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '1.32.13': { 'k8s.io/endpointslice': 'v0.32.0' },
};

/** The programs of Kubernetes that run on a host, and those that run in its images. */
export const kubernetesPrograms = {
  host: ['kubeadm', 'kubelet', 'kubectl'],
  image: ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'],
} as const;

/** The Kubernetes and Helm versions that the kit takes from conda-forge, so that third-party builds are tested too. */
export const condaForge = { kubernetes: '1.30.3', helm: '3.18.5' } as const;
/** More versions from conda-forge, which upgrade scenarios start from. */
export const condaForgePath = ['1.31.4', '1.32.3', '1.33.4', '1.34.3'] as const;

/** The newest patch of the minor version before the default one. */
export const previousVersion = latestPatchVersion(catalogued(`1.${minorOf(defaultVersion) - 1}.0`));

/** Kubernetes' programs, from upstream's own main packages. */
export function kubernetes(version: string): Recipe {
  const [major = '', minor = '', patch = ''] = version.split('.');
  const base = 'k8s.io/component-base/version';
  const modules = [...staging, ...Object.entries(laterStaging).flatMap(([name, since]) => (Number(minor) < since ? [] : [name]))];
  return {
    name: 'kubernetes',
    version,
    module: 'k8s.io/kubernetes',
    programs: Object.fromEntries(
      Object.values(kubernetesPrograms).flatMap((names) => names.map((name) => [name, `k8s.io/kubernetes/cmd/${name}`])),
    ),
    replace: {
      ...Object.fromEntries(modules.map((name) => [`k8s.io/${name}`, `v0.${minor}.${patch}`])),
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
const cni = [
  ...['main/bridge', 'main/loopback', 'main/ptp', 'ipam/host-local'],
  ...['meta/bandwidth', 'meta/portmap', 'meta/firewall', 'meta/tuning'],
];
const command = (module: string, name: string): Pick<Recipe, 'module' | 'programs'> => ({ module, programs: { [name]: module } });
/** The version in an image's tag: v1.14.6, 3.7.0-0. */
const versionIn = (tag: string): string => tag.replace(/^v|-\d+$/g, '');

/** The catalogue's entry for a version. @throws if it has none */
export function catalogued(version: string): Release & { readonly patch: number } {
  const release = findRelease(version);
  if (!release) throw new Error(`the catalogue does not have Kubernetes ${version}`);
  return release;
}

/** Catalogue versions whose modules some Go proxies do not serve, each with the nearest version that builds. README.md lists them. */
export const unserved: Readonly<Record<string, string>> = {
  'containerd 2.3.9': '2.3.8',
  'crictl 1.30.1': '1.36.0',
  'crictl 1.31.1': '1.34.0',
  'crictl 1.32.0': '1.34.0',
  'crictl 1.33.0': '1.34.0',
  'crictl 1.35.0': '1.36.0',
  'velero-s3 1.14.5': '1.14.3',
};

const served = (recipe: Recipe): Recipe => ({
  ...recipe,
  version: unserved[`${recipe.name} ${recipe.version}`] ?? recipe.version,
});

const tencent = 'github.com/tencentcloud/tencentcloud-sdk-go/tencentcloud';
/** Its udp backend needs C. The SDK of a cloud backend, which Barque never uses, is not served in the required version. */
export const flannel: Recipe = {
  name: 'flannel',
  version: versionIn(tags.flannel),
  ...command('github.com/flannel-io/flannel', 'flanneld'),
  tags: ['netgo', 'osusergo'],
  cgo: true,
  replace: { [`${tencent}/common`]: 'v1.0.1139', [`${tencent}/vpc`]: 'v1.0.1136' },
  variables: { 'github.com/flannel-io/flannel/pkg/version.Version': tags.flannel },
};

/** The recipes of all programs beside Kubernetes' own, in the versions that the catalogue has for a version of Kubernetes. */
export function recipesFor(kubernetesVersion: string): Recipe[] {
  const release = catalogued(kubernetesVersion);
  const { programs } = release;
  const images = kubeadmTags(release);
  const etcd = versionIn(images.etcd);
  const helm = `helm.sh/helm/v${programs.helm.split('.')[0] ?? ''}`;
  const recipes: Recipe[] = [
    { name: 'pause', version: '1', main: 'pause.go', programs: { pause: '.' } },
    { name: 'etcd', version: etcd, module: 'go.etcd.io/etcd/server/v3', main: 'etcd.go', programs: { etcd: '.' } },
    { name: 'etcdctl', version: etcd, ...command('go.etcd.io/etcd/etcdctl/v3', 'etcdctl') },
    { name: 'etcdutl', version: etcd, ...command('go.etcd.io/etcd/etcdutl/v3', 'etcdutl') },
    {
      name: 'coredns',
      version: versionIn(images.coredns),
      module: 'github.com/coredns/coredns',
      main: 'coredns.go',
      programs: { coredns: '.' },
    },
    {
      name: 'cni',
      version: programs.cni,
      module: plugins,
      programs: Object.fromEntries(cni.map((path) => [`cni-${path.split('/')[1] ?? ''}`, `${plugins}/plugins/${path}`])),
    },
    // The module of Flannel's own plugin is not served. This is the last version of the CNI plugins that contained it.
    { name: 'cni-flannel', version: '0.9.1', module: plugins, programs: { 'cni-flannel': `${plugins}/plugins/meta/flannel` } },
    { name: 'helm', version: programs.helm, module: helm, programs: { helm: `${helm}/cmd/helm` } },
    {
      name: 'crictl',
      version: programs.crictl,
      module: 'sigs.k8s.io/cri-tools',
      programs: { crictl: 'sigs.k8s.io/cri-tools/cmd/crictl' },
    },
    {
      name: 'containerd',
      version: programs.containerd,
      module: containerd,
      programs: Object.fromEntries(
        ['containerd', 'containerd-shim-runc-v2', 'ctr'].map((name) => [name, `${containerd}/cmd/${name}`]),
      ),
      tags: ['no_btrfs', 'no_devmapper', 'no_zfs'],
    },
    // with seccomp, because kubeadm's static pods request the runtime's default profile
    {
      name: 'runc',
      version: programs.runc,
      ...command('github.com/opencontainers/runc', 'runc'),
      tags: ['seccomp', 'netgo', 'osusergo'],
      cgo: true,
    },
    flannel,
  ];
  return recipes.map(served);
}

/** The components and programs that only masters run. */
const onlyOnMasters = new Set([
  'etcd',
  'etcdctl',
  'etcdutl',
  'helm',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
]);

/** The recipes of what an arm64 worker runs. */
export const arm64WorkerRecipes = (version: string): Recipe[] =>
  [kubernetes(version), ...recipesFor(version)]
    .filter(({ name }) => !onlyOnMasters.has(name))
    .map((recipe) => ({
      ...recipe,
      arch: 'arm64',
      programs: Object.fromEntries(Object.entries(recipe.programs).filter(([name]) => !onlyOnMasters.has(name))),
    }));

/** The go.mod of a temporary module for building the component. */
export function goMod({ name, version, module, programs, replace }: Recipe): string {
  const lines = [`module lab/${name}`, 'go 1.27', ...(module ? [`require ${module} v${version}`] : [])];
  // `go mod tidy` keeps the requirements of tools
  const tools = replace ? Object.values(programs).map((path) => `tool ${path}`) : [];
  return [
    ...lines,
    ...tools,
    ...Object.entries(replace ?? {}).map(([from, to]) => `replace ${from} => ${to.includes(' ') ? to : `${from} ${to}`}`),
    '',
  ].join('\n');
}

/**
 * `go mod tidy -e` drops a module whose source the proxy refuses, and `go build` then takes the newest listed version. The
 * programs would still report the recipe's version, which the linker sets.
 * @throws if the tidied go.mod does not require the recipe's version
 */
export function assertVersionKept({ module, version }: Recipe, tidied: string): void {
  if (module === undefined) return;
  const required = tidied
    .split('\n')
    .map((line) =>
      line
        .replace(/^require /, '')
        .trim()
        .split(' '),
    )
    .find(([path]) => path === module)?.[1];
  if (required !== `v${version}`)
    throw new Error(`Go chose ${required ?? 'no version'} of ${module}; \`go mod download ${module}@v${version}\` may say why`);
}

/** The arguments of `go build` for one program. */
export function goBuild(
  { programs, suites = [], tags = [], cgo = false, variables = {} }: Recipe,
  program: string,
  out: string,
): string[] {
  const set = Object.entries(variables).map(([name, value]) =>
    value.includes(' ') ? `-X '${name}=${value}'` : `-X ${name}=${value}`,
  );
  const linker = ['-s', '-w', ...(cgo === true ? ['-linkmode external', '-extldflags "-static"'] : []), ...set].join(' ');
  const verb = suites.includes(program) ? ['test', '-c', '-vet=off'] : ['build'];
  return [
    ...verb,
    '-trimpath',
    // the linker drops the debug information anyway
    '-gcflags=all=-dwarf=false',
    '-ldflags',
    linker,
    ...(tags.length ? ['-tags', tags.join(',')] : []),
    '-o',
    out,
    programs[program] ?? '',
  ];
}

/** Kubernetes' e2e suite, its runner, and the programs of its test images; with the modules and flags of the release itself. */
export const e2eRecipe = (version: string): Recipe => ({
  ...kubernetes(version),
  name: 'e2e',
  suites: ['e2e.test'],
  programs: {
    'e2e.test': 'k8s.io/kubernetes/test/e2e',
    ginkgo: 'github.com/onsi/ginkgo/v2/ginkgo',
    agnhost: 'k8s.io/kubernetes/test/images/agnhost',
    nnp: 'k8s.io/kubernetes/test/images/nonewprivs',
    'sample-apiserver': 'k8s.io/sample-apiserver',
  },
});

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

const velero = 'github.com/vmware-tanzu/velero';
const published = (name: string, tag: string, module: string, programs: Readonly<Record<string, string>>): Recipe =>
  served({
    name,
    version: versionIn(tag),
    module,
    programs: Object.fromEntries(Object.entries(programs).map(([program, path]) => [program, `${module}${path}`])),
  });

/** The programs of the add-ons `alerts`, `velero` and `nvidia`. */
export const siteAddOnRecipes = {
  alertmanager: {
    ...published('alertmanager', tags.alertmanager, 'github.com/prometheus/alertmanager', {
      alertmanager: '/cmd/alertmanager',
      amtool: '/cmd/amtool',
    }),
    generated: { 'ui/app/dist/index.html': 'built without its web pages' },
  },
  nodeExporter: published('node-exporter', tags.nodeExporter, 'github.com/prometheus/node_exporter', { node_exporter: '' }),
  velero: {
    ...published('velero', tags.velero, velero, { velero: '/cmd/velero', 'velero-restore-helper': '/cmd/velero-restore-helper' }),
    // the fork is upstream's own choice; the version of cli-runtime that it names is not served
    replace: {
      'github.com/kopia/kopia': 'github.com/project-velero/kopia v0.0.0-20251230033609-d946b1e75197',
      'k8s.io/cli-runtime': 'v0.33.3',
    },
  },
  veleroS3: published('velero-s3', tags.veleroS3, `${velero}-plugin-for-aws`, {
    'velero-plugin-for-aws': '/velero-plugin-for-aws',
  }),
  nvidia: {
    ...published('nvidia', tags.nvidia, 'github.com/NVIDIA/k8s-device-plugin', {
      'nvidia-device-plugin': '/cmd/nvidia-device-plugin',
    }),
    cgo: 'dynamic',
  },
} as const satisfies Record<string, Recipe>;

/** Cilium's agent, its command line, its CNI plugin and its operator. */
export const ciliumRecipe: Recipe = {
  ...published('cilium', tags.cilium, 'github.com/cilium/cilium', {
    'cilium-agent': '/daemon',
    'cilium-dbg': '/cilium-dbg',
    'cilium-cni': '/plugins/cilium-cni',
    'cilium-operator-generic': '/operator',
  }),
  tags: ['osusergo', 'ipam_provider_operator'],
  variables: { 'github.com/cilium/cilium/pkg/version.ciliumVersion': `${versionIn(tags.cilium)} lab 2026-01-01T00:00:00Z` },
};
