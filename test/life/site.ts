import type { NodeSpec, ClusterSpec } from '../../shared/spec/cluster-spec.ts';
import type { Barque, BarqueOptions } from '../lab/scenarios/barque.ts';
import type { Health } from '../lab/scenarios/health/status.ts';

/** Control of hosts, independent of Barque. Implemented for lab nodes and for the simulator. */
export interface Hosts {
  readonly readFile: (host: string, path: string) => Promise<string | undefined>;
  /** Without a text the file is removed. */
  readonly writeFile: (host: string, path: string, text?: string) => Promise<void>;
  /** Cuts the power of all hosts, and boots them in another network. @returns both networks, as `OLD/24=NEW/24` */
  readonly relocate: () => Promise<string>;
  /**
   * Gives one host another address in its network.
   * @param keepsOld whether it has both until `removeAddress`; a simulated host reboots with only the new one
   */
  readonly readdress: (host: string, address: string, keepsOld: boolean) => Promise<void>;
  readonly removeAddress: (host: string, address: string) => Promise<void>;
  readonly powerOff: (host: string) => Promise<void>;
  /** Resolves when the host accepts logins. */
  readonly powerOn: (host: string) => Promise<void>;
  /** Gives a host an empty disk. */
  readonly reinstall: (host: string) => Promise<void>;
}

/** A deployed cluster with two workers, for a story with workloads. */
export interface Site extends Hosts {
  readonly masters: readonly string[];
  readonly workers: readonly [string, string];
  /** A host that is not in the spec. */
  readonly spare: string;
  readonly workspace: string;
  /** The bundle that was deployed, and the one that upgrades it. */
  readonly bundles: Readonly<Record<'deployed' | 'next', string>>;
  /** An image with a shell, which every node has. */
  readonly shellImage: string;
  /** How long a replica of the database takes to become Ready, by the hosts' clocks. */
  readonly startSeconds: number;
  /** The certificate and the key of the admission webhook, as PEM. */
  readonly webhookKeys: Readonly<Record<'certificate' | 'key', string>>;

  /** Starts `barque ARGS -w WORKSPACE --yes --json`. */
  readonly barque: (args: readonly string[], options?: Pick<BarqueOptions, 'onEvent'>) => Barque;
  readonly health: () => Promise<Health>;
  /** Independent of Barque. @throws if it fails */
  readonly kubectl: (...args: readonly string[]) => Promise<string>;
  /** Creates objects, or replaces those that `kubectl` has printed. @throws unless the API has acknowledged it */
  readonly put: (...objects: readonly object[]) => Promise<void>;

  readonly systemctl: (host: string, verb: 'stop' | 'restart' | 'disable', unit: string) => Promise<void>;
  readonly images: (host: string) => Promise<readonly string[]>;
  /** The site's own images, or those of the next bundle. */
  readonly importImages: (host: string, names: readonly string[], options?: { readonly pinned: boolean }) => Promise<void>;
  /** Prepares the spare host with the programs of a bundle, and joins it as a worker without Barque. */
  readonly joinByHand: (bundle: string) => Promise<void>;
  /** Deletes the spare host's Node, if there is one, and resets the host. */
  readonly removeByHand: () => Promise<void>;
  /** From now on, `kubectl` and `put` use a copy of the kubeconfig that the workspace exports at this moment. */
  readonly handOutKubeconfig: () => Promise<void>;

  /** Lets time pass, by the hosts' clocks. */
  readonly wait: (seconds: number) => Promise<void>;
  /** Resolves when an observer should poll again, well within `startSeconds`; or when the signal is aborted. */
  readonly nextPoll: (signal: AbortSignal) => Promise<unknown>;
  /** Repeats `check` until it no longer throws. @throws its last error, after this time by the hosts' clocks */
  readonly eventually: (what: string, seconds: number, check: () => Promise<void>) => Promise<void>;
  readonly say: (line: string) => void;
}

/** A deployed cluster with three members of etcd and a worker, for pairs of operations. */
export interface PairSite extends Hosts, Pick<Site, 'spare' | 'workspace' | 'bundles' | 'say'> {
  readonly masters: readonly [string, string, ...string[]];
  /** The hosts on which the spec wants etcd's members: the masters, or the nodes with the role. */
  readonly members: readonly [string, string, string];
  /** Set if another tool installed the cluster: what a spec would say of it, and how to name a master to a workspace. */
  readonly adopted?: { readonly spec: ClusterSpec; readonly enter: (workspace: string) => Promise<void> };
  readonly worker: string;
  /** Starts `barque ARGS -w WORKSPACE --yes --json`. A kill is SIGKILL: no clean-up step runs. */
  readonly barque: (
    workspace: string,
    args: readonly string[],
    options?: Pick<BarqueOptions, 'onEvent' | 'withoutJson'>,
  ) => Barque;
  /** Runs a program as root. @returns its output; undefined if it fails or the host is off */
  readonly run: (host: string, argv: readonly string[]) => Promise<string | undefined>;
  /** How the cluster differs from a new one of this spec and bundle; only the simulator can tell. */
  readonly compareWithNew?: (spec: ClusterSpec, bundle: string) => Promise<string[]>;
  /** A host as a spec lists it, with its present address. */
  readonly describeHost: (host: string) => Promise<NodeSpec>;
  /** Waits until hosts have finished what they were doing, and the cluster has noticed which are up. */
  readonly settle: () => Promise<void>;
}
