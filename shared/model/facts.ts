import { z } from 'zod';
import { connectivityResult } from './connectivity.ts';
import { arch } from './scalars.ts';

const text = z.string().max(4096);
const count = z.number().int().min(0);

export const nic = z.strictObject({
  name: text,
  mac: text,
  mtu: count,
  up: z.boolean(),
  /** The kernel driver, such as `vmxnet3`. A bond, a VLAN or a bridge has none: the NICs below it do. */
  driver: text.optional(),
  addresses: z.array(z.strictObject({ address: z.ipv4(), prefix: z.int().min(0).max(32) })),
});
export type Nic = z.infer<typeof nic>;

/** A host's IPv6 configuration. */
export const ipv6Facts = z.strictObject({
  /** The NICs with `disable_ipv6`; `default` stands for NICs that are created later. Only `all` if the kernel has no IPv6. */
  disabled: z.array(text).max(64),
  /**
   * The addresses that a node could use: not link-local, temporary, deprecated or duplicate. `dynamic`: from a router
   * advertisement or DHCPv6.
   */
  addresses: z
    .array(z.strictObject({ nic: text, address: z.ipv6(), prefix: z.int().min(0).max(128), dynamic: z.boolean() }))
    .max(256),
  /** The routes that the kernel learned from router advertisements, and will lose once forwarding is on. */
  advertisedRoutes: z.array(z.strictObject({ nic: text, to: text })).max(64),
});
export type Ipv6Facts = z.infer<typeof ipv6Facts>;

export const listener = z.strictObject({ protocol: z.enum(['tcp', 'udp']), address: text, port: z.int().min(0).max(65535) });

/** The host's resolv.conf, with and without systemd-resolved. */
const resolvers = ['/run/systemd/resolve/resolv.conf', '/etc/resolv.conf'] as const;

/**
 * The result of testing the external registry from a host, by pushing a small image and pulling it back. `served`: it worked.
 * `unreachable`, or `untrusted` TLS; the `login` was refused; the `project` does not exist; pushing was `denied`; the content came back
 * `corrupt`. `not-asked`: the host can open no connection for Barque. `no-secret`: the password is missing.
 */
export const registryAnswer = z.strictObject({
  outcome: z.enum(['served', 'unreachable', 'untrusted', 'login', 'project', 'denied', 'corrupt', 'not-asked', 'no-secret']),
  /** The registry's answer, without control characters. */
  detail: text,
});
export type RegistryAnswer = z.infer<typeof registryAnswer>;

/**
 * The facts about a host, gathered by one probe over SSH. The host reports them itself, so they are not trusted for anything but
 * that host. "Queried" binaries, paths and so on are those that the preflight checks asked the probe to look for.
 */
export const hostFacts = z.strictObject({
  hostname: text,
  /** The host name is lost at the next boot: /etc/hostname has another name, or none. */
  transientName: z.literal(true).optional(),
  machineId: text,
  productUuid: text.optional(),
  os: z.strictObject({ id: text, version: text, name: text }),
  kernel: text,
  arch: z.union([arch, text]),
  cpus: count,
  /** The x86-64 microarchitecture level: 2 is x86-64-v2. Absent on other architectures, and if it is unknown. */
  cpuLevel: z.int().min(1).max(4).optional(),
  memoryBytes: count,
  swapBytes: count,
  cgroup: z.enum(['v1', 'v2', 'hybrid']),
  /** The controllers that are available in that cgroup hierarchy; absent if they are unknown. */
  cgroupControllers: z.array(text).optional(),
  systemd: z.boolean(),
  /**
   * The proxy variables in systemd's environment, which every unit inherits, and in a login shell. `address` is `host:port`
   * without credentials, or empty if the value is not an address.
   */
  proxies: z.array(z.strictObject({ source: z.enum(['systemd', 'login']), variable: text, address: text })).optional(),
  selinux: z.enum(['absent', 'disabled', 'permissive', 'enforcing']),
  /** The running firewall services, by their names in shared/components/firewalls.ts. */
  firewalls: z.array(text),
  /** The network interfaces. */
  cards: z.array(nic),
  /**
   * The resolv.conf that pods would inherit, and its nameservers that a pod can reach. `loopback`: it also lists loopback
   * addresses, which in a pod point to the pod itself. `search`: the host's search domains. `silent`: the nameservers that
   * neither answered nor refused a query; absent if none could be queried, and on existing nodes.
   */
  resolver: z
    .strictObject({
      path: z.enum(resolvers),
      servers: z.array(text),
      loopback: z.boolean().optional(),
      search: z.array(text).optional(),
      silent: z.array(text).optional(),
    })
    .optional(),
  /** The files in /etc/cni/net.d. */
  cniConfigurations: z.array(text).optional(),
  /** Kernel modules that clusters use and that are known to be missing. */
  missingModules: z.array(text).optional(),
  /** Custom kubelet arguments, possibly left by an earlier cluster. */
  kubeletArguments: text.optional(),
  /** The networks that the host has routes to; a default route is `0.0.0.0/0`. */
  routes: z.array(text).max(500).optional(),
  /** The NIC and the gateway of the default route. */
  defaultRoute: z.strictObject({ card: text, gateway: text }).optional(),
  /** Absent if it was not probed, as by earlier releases. */
  ipv6: ipv6Facts.optional(),
  listeners: z.array(listener),
  /**
   * The host's clock in ms since the epoch, read in the middle of the probe; `skewMs` is its difference from the local
   * machine's clock.
   */
  clockMs: z.number().int(),
  skewMs: z.number().int(),
  /**
   * File systems by mount point. `fileTypes: false` is an XFS formatted with ftype=0, as old installers do. overlayfs, and
   * therefore images, do not work on it.
   */
  mounts: z.array(
    z.strictObject({
      path: text,
      type: text,
      sizeBytes: count,
      freeBytes: count,
      fileTypes: z.literal(false).optional(),
      /** The mount options that have no value, such as `ro` and `noexec`; absent if they are unknown. */
      options: z.array(text).optional(),
    }),
  ),
  /** The queried binaries that were found on the PATH. */
  programs: z.array(text),
  /** The queried paths that exist (files of an earlier cluster or of another tool). */
  present: z.array(text),
  /** The host's public SSH keys, in the format of known_hosts: `ssh-ed25519 AAAA…`. */
  sshHostKeys: z.array(text).max(8).optional(),
  /**
   * The limits of inotify instances and watches for each user, and of open files on the host; absent if they could not be read.
   */
  limits: z.strictObject({ inotifyInstances: count, inotifyWatches: count, files: count }).optional(),
  /** The sysctls that pod traffic needs and that are disabled. */
  switchedOff: z.array(text).optional(),
  /** The names of the files in /etc/sysctl.d. */
  sysctlFiles: z.array(text).optional(),
  /** The host has Debian's /etc/chrony/chrony.conf, and that does not read /etc/chrony/sources.d. */
  chronyWithoutSources: z.literal(true).optional(),
  /** Which of these two the host uses; absent if its units do not tell. */
  timeService: z.enum(['chrony', 'timesyncd']).optional(),
  /** The memory page size. This and the next six facts are gathered only on hosts that belong to no cluster. */
  pageBytes: count.optional(),
  /** The options that kubeadm requires and the kernel was built without; absent if its configuration is unreadable. */
  missingKernelOptions: z.array(text).optional(),
  /** The product names of the running security agents. */
  securityAgents: z.array(text).optional(),
  /** `hiddenDrops`: the number of dropping rules and policies in the back end that the host's iptables does not use. */
  iptables: z.strictObject({ version: text, backEnd: z.enum(['legacy', 'nft']), hiddenDrops: count }).optional(),
  /** The queried users whose password or account expires, with the days left; 0 if it has expired. */
  expiring: z.array(z.strictObject({ user: text, days: count })).optional(),
  /** The mean latency of a synced write to the queried disk. */
  syncMs: z.number().min(0).optional(),
  /** `unfinished`: the writes ran out of time, and `syncMs` is a lower bound. `failed`: the latency is unknown. */
  syncOutcome: z.enum(['unfinished', 'failed']).optional(),
  /** The uid of the Barque cluster that this host belongs to (written by the first step), if there is one. */
  cluster: text.optional(),
  /** The result of testing the external registry, if the spec has one. */
  registry: registryAnswer.optional(),
  /** The result of the connectivity check from this host; absent if it did not run. */
  neighbours: connectivityResult.optional(),
  /** For each queried address (the VIP): whether it is in use. */
  answering: z.array(
    z.strictObject({
      address: z.ipv4(),
      answers: z.boolean(),
      mac: text.optional(),
      /** Pings got no reply, but the host has a fresh ARP entry for the address. */
      onlyArp: z.literal(true).optional(),
    }),
  ),
});
export type HostFacts = z.infer<typeof hostFacts>;
