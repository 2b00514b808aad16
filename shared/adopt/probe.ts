import { load } from 'js-yaml';
import { z } from 'zod';
import { address } from '../model/scalars.ts';
import { listBootSwapEntries, parseSwapUnits } from '../model/swap.ts';

/** A program's settings by flag name, without the dashes. */
export type Flags = ReadonlyMap<string, string>;

/** A process in the host's own network and user namespaces. */
export interface HostProcess {
  readonly pid: string;
  /** In clock ticks since the boot. */
  readonly started: string;
  readonly ageSeconds: number;
  readonly isPod: boolean;
  /** As the kernel has it: at most 15 characters. */
  readonly name: string;
  readonly executable: string;
  /** Only for the kubelet and etcd. */
  readonly flags: Flags;
}

export interface HostUnit {
  readonly name: string;
  readonly isActive: boolean;
  readonly isEnabled: boolean;
  readonly mainPid: string;
  readonly executable: string;
  /** Its first drop-in, or else its unit file. */
  readonly file: string;
  /** From its unit and environment files. */
  readonly flags: Flags;
}

/** What runs on a host. */
export interface HostProbe {
  readonly hostname: string;
  readonly os: string;
  readonly kernel: string;
  readonly addresses: readonly string[];
  readonly programs: ReadonlyMap<string, string>;
  /** Such as 1.28.2; empty if unknown. */
  readonly kubeletVersion: string;
  /** Those of `telltalePaths` that exist. */
  readonly paths: readonly string[];
  /** The name of the CNI configuration file that is in effect. */
  readonly cni: string;
  readonly hasSwapAtBoot: boolean;
  readonly disks: readonly { readonly mount: string; readonly usedPercent: number }[];
  readonly processes: readonly HostProcess[];
  readonly units: ReadonlyMap<string, HostUnit>;
  /** Timers and cron jobs that renew certificates or back up etcd. */
  readonly jobs: readonly { readonly purpose: 'renewal' | 'backup'; readonly name: string }[];
  /** The renewal timers whose program is missing, each as `UNIT: PATH`. */
  readonly brokenJobs: readonly string[];
  /** The interval of Barque's backup timer; undefined if that is not installed. */
  readonly backupIntervalHours: number | undefined;
  /** The newest file names in the directory of that timer's snapshots. */
  readonly snapshots: readonly string[];
}

/** The traces of installers. They only name the installer: nothing that Barque does depends on it. */
const installerTraces = {
  '/var/lib/barque/cluster': 'Barque',
  '/etc/kubekey': 'KubeKey',
  '/usr/local/bin/kube-scripts': 'KubeKey',
  '/etc/kubernetes/kubelet.env': 'Kubespray',
  '/var/lib/sealos': 'sealos',
  '/etc/image-cri-shim.yaml': 'sealos',
  '/etc/kubeasz': 'kubeasz',
  '/opt/kube/bin/kubelet': 'kubeasz',
  '/var/lib/rancher/k3s': 'K3s',
  '/var/lib/rancher/rke2': 'RKE2',
  '/var/lib/k0s': 'k0s',
  '/var/snap/microk8s': 'MicroK8s',
} as const;
export const telltalePaths = Object.keys(installerTraces);

export const installerOf = ({ paths }: Pick<HostProbe, 'paths'>): string | undefined =>
  Object.entries(installerTraces).find(([path]) => paths.includes(path))?.[1];

/** The first `x.y.z` in a text; empty if there is none. */
export const findVersion = (text: string): string => /\d{1,3}\.\d{1,3}\.\d{1,3}/.exec(text)?.[0] ?? '';

/** Splits off the first word of a line. */
function splitWord(line: string): readonly [string, string] {
  const at = line.indexOf(' ');
  return at < 0 ? [line, ''] : [line.slice(0, at), line.slice(at + 1)];
}

/** Parses `--name=value`, `--name value` and `--name`, after etcd's `ETCD_NAME=value`, which flags override. */
export function parseFlags(words: readonly string[]): Flags {
  const variables = words.flatMap((word) => {
    const [, name, value = ''] = /^ETCD_([A-Z_]+)=(.*)$/.exec(word) ?? [];
    return name === undefined ? [] : [[name.toLowerCase().replaceAll('_', '-'), value] as const];
  });
  const flags = words.flatMap((word, index) => {
    const [, name, value] = /^--([a-z0-9-]+)(?:=(.*))?$/s.exec(word) ?? [];
    const next = words[index + 1] ?? '-';
    return name === undefined ? [] : [[name, value ?? (/^(-|ETCD_)/.test(next) ? 'true' : next)] as const];
  });
  return new Map([...variables, ...flags]);
}

/** Parses the output of `probeScript`; undefined if it is incomplete. */
export function parseProbe(output: string): HostProbe | undefined {
  const lines = output.split('\n').map(splitWord);
  const all = (key: string): string[] => lines.flatMap(([first, rest]) => (first === key ? [rest] : []));
  const of = (key: string, owner: string): string[] =>
    all(key).flatMap((rest) => (rest.startsWith(`${owner} `) ? [splitWord(rest)[1]] : []));
  const one = (key: string): string => all(key)[0] ?? '';
  if (all('end').length === 0) return undefined;
  const processes = all('process')
    .slice(0, 100)
    .flatMap((line): HostProcess[] => {
      const [, pid, started = '', owner, name = '', executable = ''] =
        /^(\d{1,10}) (\d{1,20}) (\w+) (\S+) ?(\S*)/.exec(line) ?? [];
      if (pid === undefined) return [];
      const flags = parseFlags([...of('environment', pid), ...of('argument', pid)]);
      const ageSeconds = (Number(one('ticks')) - Number(started)) / 100;
      return [{ pid, started, ageSeconds, isPod: owner === 'pod', name, executable, flags }];
    });
  const unitNames = [...new Set(all('unit').map((line) => splitWord(line)[0]))];
  const units = unitNames
    .filter((name) => /^[A-Za-z0-9][\w:.@-]{0,100}\.service$/.test(name))
    .slice(0, 20)
    .map((name): HostUnit => {
      const lines = of('unit', name);
      const property = (key: string) => lines.find((line) => line.startsWith(`${key}=`))?.slice(key.length + 1) ?? '';
      return {
        name,
        isActive: property('ActiveState') === 'active',
        isEnabled: property('UnitFileState') === 'enabled',
        mainPid: property('MainPID'),
        executable: property('ExecStart'),
        file: splitWord(property('DropInPaths') || property('FragmentPath'))[0],
        flags: parseFlags(of('setting', name).flatMap((line) => line.replace(/["']/g, '').split(/ +/))),
      };
    });
  const disks = all('disk').map(splitWord);
  return {
    hostname: one('hostname').toLowerCase(),
    os: one('os'),
    kernel: one('kernel'),
    addresses: all('address').flatMap((text) => address.safeParse(text.replace(/\/.*/, '')).data ?? []),
    programs: new Map(all('program').map(splitWord)),
    kubeletVersion: findVersion(one('kubelet')),
    paths: all('path'),
    cni: one('cni'),
    hasSwapAtBoot: listBootSwapEntries(all('fstab').join('\n')).length + parseSwapUnits(all('swap').join('\n')).length > 0,
    disks: [...new Map(disks.map(([used, mount]) => [mount, { mount, usedPercent: Number.parseInt(used, 10) || 0 }])).values()],
    processes,
    units: new Map(units.map((unit) => [unit.name, unit])),
    jobs: all('job')
      .slice(0, 20)
      .map(splitWord)
      .flatMap(([purpose, name]) => (purpose === 'renewal' || purpose === 'backup' ? [{ purpose, name }] : [])),
    brokenJobs: all('broken').slice(0, 20),
    backupIntervalHours: all('schedule').map((calendar) => Number(/ 00\/([1-9]\d?):/.exec(calendar)?.[1] ?? 24))[0],
    snapshots: all('snapshot').slice(0, 20),
  };
}

/** A static pod's first container. */
export interface StaticPod {
  readonly image: string;
  readonly flags: Flags;
  /** Translates a path in the container to the host's; undefined if no volume of the host contains it. */
  readonly hostPath: (path: string) => string | undefined;
}

const words = z.array(z.string()).default([]);
const pod = z.object({
  spec: z.object({
    containers: z.array(
      z.object({
        image: z.string(),
        command: words,
        args: words,
        volumeMounts: z.array(z.object({ name: z.string(), mountPath: z.string() })).default([]),
      }),
    ),
    volumes: z.array(z.object({ name: z.string(), hostPath: z.object({ path: z.string() }).optional() })).default([]),
  }),
});

/** Parses a static pod manifest; undefined if the text is not a pod. */
export function parseStaticPod(manifest: string): StaticPod | undefined {
  const spec = pod.safeParse(tryParseYaml(manifest)).data?.spec;
  const [container] = spec?.containers ?? [];
  if (spec === undefined || container === undefined) return undefined;
  const trimmed = (path: string) => path.replace(/\/$/, '');
  const mounts = container.volumeMounts.toSorted((a, b) => b.mountPath.length - a.mountPath.length);
  return {
    image: container.image,
    flags: parseFlags([...container.command, ...container.args]),
    hostPath: (path) => {
      const mount = mounts.find(({ mountPath }) => `${path}/`.startsWith(`${trimmed(mountPath)}/`));
      const source = spec.volumes.find(({ name }) => name === mount?.name)?.hostPath?.path;
      return mount && source !== undefined ? trimmed(trimmed(source) + path.slice(trimmed(mount.mountPath).length)) : undefined;
    },
  };
}

function tryParseYaml(text: string): unknown {
  try {
    return load(text, { maxAliases: 0, maxDepth: 50 });
  } catch {
    return undefined;
  }
}

/** A file that `certificatesScript` has read. */
export interface CertificateFile {
  /** The path that was asked for. */
  readonly path: string;
  /** The path without symbolic links. */
  readonly realPath: string;
  /** In seconds since the epoch, by the host's clock. */
  readonly modified: number;
  readonly hasKey: boolean;
  readonly pem: string;
  /** A kubeconfig's client certificates, in base64. */
  readonly embedded: readonly string[];
  /** A kubeconfig's CA certificates, in base64. */
  readonly embeddedAuthorities: readonly string[];
  /** A kubeconfig's first server. */
  readonly server: string | undefined;
}

export const parseCertificateFiles = (output: string): CertificateFile[] =>
  output
    .split(/^file /m)
    .slice(1, 1000)
    .map((section) => {
      const [path = '', ...rest] = section.split('\n');
      const all = (key: string) => rest.map(splitWord).flatMap(([first, value]) => (first === key ? [value] : []));
      const unquoted = (key: string) => all(key).map((value) => value.replace(/["'\s]/g, ''));
      const [modified, realPath] = splitWord(all('real')[0] ?? '');
      return {
        path,
        realPath,
        modified: Number(modified),
        hasKey: all('key').length > 0,
        pem: all('pem').join('\n'),
        embedded: unquoted('embedded').slice(0, 20),
        embeddedAuthorities: unquoted('authority').slice(0, 20),
        server: unquoted('server')[0],
      };
    });

/** What the API reports. */
export interface ApiObjects {
  /** The uid of the namespace kube-system, which changes if etcd starts empty. */
  readonly uid: string;
  readonly nodes: readonly {
    readonly name: string;
    /** Its first IPv4 InternalIP. */
    readonly address: string | undefined;
    readonly isReady: boolean;
    readonly version: string;
    readonly runtime: string;
  }[];
  /** The pods of kube-system that have not finished. */
  readonly pods: readonly { readonly name: string; readonly node: string; readonly isReady: boolean; readonly isDns: boolean }[];
}

/** Parses the output of `objectsScript`. */
export function parseObjects(output: string): ApiObjects {
  const rows = output.split('\n').map((line) => line.split('|'));
  const all = (kind: string) => rows.flatMap(([first, ...cells]) => (first === kind ? [cells] : []));
  return {
    uid: all('uid')[0]?.[0] ?? '',
    nodes: all('node').map(([name = '', addresses = '', ready, version = '', runtime = '']) => ({
      name,
      address: addresses.split(' ').find((one) => address.safeParse(one).success),
      isReady: ready === 'True',
      version: findVersion(version),
      runtime: runtime.replace('://', ' '),
    })),
    pods: all('pod')
      .filter(([, , , phase]) => phase !== 'Succeeded' && phase !== 'Failed')
      .map(([name = '', node = '', ready, , app]) => ({ name, node, isReady: ready === 'True', isDns: app === 'kube-dns' })),
  };
}

/** The host name or address in a URL; empty if there is none. */
export const hostOfUrl = (url: string): string => /^https?:\/\/([A-Za-z0-9][A-Za-z0-9.-]{0,252})(?:[:/]|$)/.exec(url)?.[1] ?? '';
