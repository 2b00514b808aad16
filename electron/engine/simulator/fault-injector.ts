import { randomBytes, randomUUID } from 'node:crypto';
import { layout } from '../../../shared/model/layout.ts';
import { autoRenewal } from '../../../shared/templates/auto-renewal.ts';
import { writeData } from './etcd/data-directory.ts';
import { createEtcd, Etcd } from './cluster/etcd.ts';
import { deserializeStore, savedStore, serializeStore } from './cluster/saved-store.ts';
import { findRunningMember, reconcileEtcd } from './etcd/members.ts';
import { readPodSettings, readUnitSettings } from './etcd/settings.ts';
import { fillDatabase } from './etcd/space.ts';
import { expireCertificates } from './expire-certificates.ts';
import { cutPower, powerOn } from './host/power.ts';
import { registerKubelet } from './kubernetes/registration.ts';
import type { Host } from './program/program.ts';
import { installDebian } from './machine/debian.ts';
import { startUnit, stopUnit } from './host/services.ts';

/** Faults that tests inject into a simulated host, and ways to inspect it, without the engine. */
export interface FaultInjector {
  /** Removes the content of a directory. Running programs notice it only after a restart. */
  readonly emptyDirectory: (path: string) => void;
  /** Replaces the text of a file and keeps its mode. */
  readonly writeFile: (path: string, text: string) => void;
  readonly removeFile: (path: string) => void;
  readonly disableUnit: (unit: string) => void;
  readonly readFile: (path: string) => string | undefined;
  /** The content of the host's disks, one line for each path with the beginning of the file. Omits temporary file systems. */
  readonly listDiskContents: () => string[];
  /** Starts a firewall that lets nothing in but SSH, by its name in shared/components/firewalls.ts. */
  readonly enableFirewall: (id: string) => void;
  /** The firewall rules that Barque has added, one line each. */
  readonly firewallRules: () => readonly string[];
  /** Makes the kubelet report this address as the node's. */
  readonly reportAddress: (address: string) => void;
  /** Stops or resumes the kubelet's status updates. Meanwhile the API shows the last reported status. */
  readonly muteKubelet: (isMuted: boolean) => void;
  /** Changes the host name until the next boot. */
  readonly rename: (hostname: string) => void;
  /** The names of the host's container images. */
  readonly images: () => string[];
  readonly importImage: (name: string) => void;
  readonly removeImage: (name: string) => void;
  /** Joins the cluster without Barque, with the kubelet, the credentials and the images of a worker. */
  readonly joinWithCredentialsOf: (worker: string) => void;
  readonly cutPower: () => void;
  /** Turns the power on again; resolves when the host has booted. */
  readonly start: () => Promise<void>;
  /** Replaces the disk with a fresh Debian installation. Resolves when the host has booted. */
  readonly reinstall: () => Promise<void>;
  readonly stopUnit: (unit: string) => void;
  /** Restarts a unit, without waiting until etcd has quorum. */
  readonly startUnit: (unit: string) => Promise<void>;
  /** Replaces the host's etcd with a new, empty single-member cluster. @throws {RangeError} if the host has no etcd */
  readonly replaceEtcd: () => void;
  /** Lets the host's member go on alone with its data, as `--force-new-cluster` does. @throws {RangeError} if no member runs */
  readonly forceNewEtcdCluster: () => void;
  /**
   * Fills the host's etcd with current values and old revisions, each as a fraction of its quota. A sum of 1 or more raises
   * NOSPACE. @throws {RangeError} if no member runs
   */
  readonly fillEtcd: (shares: { readonly live: number; readonly history: number }) => void;
  /** Starts the unit that renews certificates automatically. It runs until it is stopped. */
  readonly startAutoRenewal: () => void;
  /** Makes every leaf certificate expire now, if the CA's key is on the host or in `caKeys`. */
  readonly expireCertificates: (caKeys?: readonly string[]) => void;
}

/** Creates the fault injector of a host. */
export const createFaultInjector = (host: Host): FaultInjector => {
  const { machine, cluster } = host;
  const change = (act: () => void) => {
    reconcileEtcd(cluster);
    act();
    machine.touch();
    reconcileEtcd(cluster);
    cluster.notify();
  };
  return {
    emptyDirectory: (path) => {
      change(() => {
        for (const name of machine.files.list(path)) machine.files.removeTree(`${path}/${name}`);
        // the host also keeps the results of its supervised commands on its disk
        for (const key of machine.commands.keys())
          if (key.startsWith(`${path}/`) || key.startsWith(`${path} `)) machine.commands.delete(key);
      });
    },
    writeFile: (path, text) => {
      const entry = machine.files.at(path, true);
      change(() => machine.files.write(path, entry?.type === 'file' ? entry.mode : 0o644, text));
    },
    removeFile: (path) => change(() => machine.files.removeTree(path)),
    disableUnit: (unit) => change(() => machine.disable(unit)),
    readFile: (path) => machine.files.text(path),
    listDiskContents: () =>
      [...machine.files.entries()]
        .filter(([path]) => !path.startsWith('/run/'))
        .map(([path, entry]) => {
          const detail =
            entry.type === 'link'
              ? entry.to
              : `${entry.mode.toString(8)} ${entry.type === 'file' ? entry.content.toString('utf8', 0, 300) : ''}`;
          return `${path} ${entry.type} ${detail}`.trimEnd();
        })
        .sort(),
    enableFirewall: (id) => change(() => void (machine.firewall = id)),
    firewallRules: () => machine.firewallRules,
    reportAddress: (address) => change(() => void (machine.reportedAddress = address)),
    muteKubelet: (isMuted) => change(() => void (machine.isKubeletMuted = isMuted)),
    rename: (hostname) => change(() => void machine.sysctls.set('kernel/hostname', hostname)),
    images: () => [...machine.images.keys()],
    importImage: (name) => change(() => void machine.images.set(name, { digest: `sha256:${'0'.repeat(64)}`, pinned: false })),
    removeImage: (name) => change(() => void machine.images.delete(name)),
    joinWithCredentialsOf: (worker) => change(() => joinWithoutBarque(host, worker)),
    cutPower: () => cutPower(cluster, machine),
    start: () => powerOn(host),
    reinstall: async () => {
      cutPower(cluster, machine);
      for (const name of machine.files.list('/')) machine.files.removeTree(`/${name}`);
      for (const contents of [machine.units, machine.images, machine.content, machine.commands, machine.journals])
        contents.clear();
      installDebian(machine);
      machine.files.write('/etc/machine-id', 0o444, `${randomBytes(16).toString('hex')}\n`);
      await powerOn(host);
    },
    stopUnit: (unit) => stopUnit(host, unit),
    startUnit: (unit) => startUnit(host, unit),
    replaceEtcd: () => change(() => replaceEtcd(host)),
    forceNewEtcdCluster: () => change(() => forceNewCluster(host)),
    fillEtcd: (shares) =>
      change(() => {
        const local = findRunningMember(cluster, machine);
        if (!local) throw new RangeError(`no etcd on ${machine.config.name}`);
        fillDatabase(local, shares);
      }),
    startAutoRenewal: () => machine.setUnit(autoRenewal.service, { active: 'activating' }),
    expireCertificates: (caKeys) => change(() => expireCertificates(machine, caKeys)),
  };
};

/** The member keeps its ID and the cluster's. The others go on as if they had been out of its reach. */
function forceNewCluster({ machine, cluster }: Host): void {
  const local = findRunningMember(cluster, machine);
  if (!local || !machine.etcd) throw new RangeError(`no etcd on ${machine.config.name}`);
  const { id, token, term, store } = local.etcd;
  const state = { key: randomUUID(), id, token, term, born: [local.member.id], served: true };
  cluster.etcds.set(state.key, new Etcd(state, [local.member], deserializeStore(savedStore.parse(serializeStore(store)))));
  writeData(machine.files, machine.etcd.dataDir, { etcd: state.key, member: local.member.id });
  machine.etcd = undefined;
}

function replaceEtcd({ machine, cluster }: Host): void {
  const settings = readUnitSettings(machine) ?? readPodSettings(machine);
  if (!settings) throw new RangeError(`no etcd on ${machine.config.name}`);
  const etcd = createEtcd([{ name: settings.name, url: settings.peerUrl }], settings.token);
  for (const { id } of etcd.members) {
    writeData(machine.files, settings.dataDir, { etcd: etcd.key, member: id });
    etcd.bootstrapped.add(id);
  }
  cluster.etcds.set(etcd.key, etcd);
  machine.etcd = undefined;
}

function joinWithoutBarque({ machine, cluster }: Host, name: string): void {
  const worker = cluster.machines.get(name);
  if (!worker) throw new RangeError(`no practice host ${name}`);
  for (const path of ['/etc/kubernetes/kubelet.conf', `${layout.bin}/kubelet`])
    machine.files.write(path, 0o700, worker.files.text(path) ?? '');
  for (const [image, contents] of worker.images) machine.images.set(image, contents);
  machine.setUnit(layout.kubeletUnit, { active: 'active', enabled: true, runs: `${layout.bin}/kubelet` });
  registerKubelet(cluster, machine);
}
