import { randomBytes } from 'node:crypto';
import { layout } from '../../../shared/model/layout.ts';
import { autoRenewal } from '../../../shared/templates/auto-renewal.ts';
import { writeData } from './etcd/data-directory.ts';
import { foundEtcd } from './cluster/etcd.ts';
import { runningMember, settleEtcd } from './etcd/running.ts';
import { settingsOfPod, settingsOfUnit } from './etcd/settings.ts';
import { fill } from './etcd/space.ts';
import { expireCertificates } from './expiry.ts';
import { cutPower, start } from './host/power.ts';
import { registerKubelet } from './kubernetes/registration.ts';
import type { Host } from './program/program.ts';
import { installDebian } from './machine/bare-debian.ts';
import { startUnit, stopUnit } from './host/services.ts';

/** Damage that tests do to a practice host without the engine. */
export interface FaultInjector {
  /** Removes the content of a directory. Running programs notice it only after a restart. */
  readonly emptyDirectory: (path: string) => void;
  /** Replaces the text of a file and keeps its mode. */
  readonly writeFile: (path: string, text: string) => void;
  readonly removeFile: (path: string) => void;
  readonly disableUnit: (unit: string) => void;
  readonly readFile: (path: string) => string | undefined;
  /** The content of its disks, one line for each path with the beginning of the file. Temporary file systems are not included. */
  readonly disks: () => string[];
  /** Starts a firewall that lets nothing in but SSH, by its name in shared/components/firewalls.ts. */
  readonly raiseFirewall: (id: string) => void;
  /** What it lets in besides, as the lines of Barque's rules. */
  readonly opened: () => readonly string[];
  /** Makes its kubelet report this address as the node's. */
  readonly reportAddress: (address: string) => void;
  /** Keeps its kubelet from reporting, or lets it again. Meanwhile the API shows what it knew before. */
  readonly muteKubelet: (isMuted: boolean) => void;
  /** Gives it another host name until its next start. */
  readonly rename: (hostname: string) => void;
  /** The names of its images. */
  readonly images: () => string[];
  readonly importImage: (name: string) => void;
  /** Joins the cluster without Barque, with the kubelet, the credentials and the images of a worker. */
  readonly joinLike: (worker: string) => void;
  readonly cutPower: () => void;
  /** Turns the power on again; resolves when the host has booted. */
  readonly start: () => Promise<void>;
  /** Another disk with a bare system. Resolves when the host has booted from it. */
  readonly reinstall: () => Promise<void>;
  readonly stopUnit: (unit: string) => void;
  /** Restarts a unit, without waiting until etcd has quorum. */
  readonly startUnit: (unit: string) => Promise<void>;
  /** Replaces the host's etcd with another one that is empty and has only this member. @throws {RangeError} if it has none */
  readonly replaceEtcd: () => void;
  /**
   * Fills the etcd of the host's member with values that stay and with earlier revisions, each as a share of its quota. From a sum of
   * 1 it has the alarm NOSPACE. @throws {RangeError} if no member runs
   */
  readonly fillEtcd: (shares: { readonly live: number; readonly history: number }) => void;
  /** Has its own renewal of certificates begin a turn, which lasts until the unit is stopped. */
  readonly beginRenewal: () => void;
  /** Makes every leaf certificate expire now, if the CA's key is on the host. */
  readonly expireCertificates: () => void;
}

/** The ways to damage a host. */
export const faultInjectorOf = (host: Host): FaultInjector => {
  const { machine, cluster } = host;
  const change = (act: () => void) => {
    settleEtcd(cluster);
    act();
    machine.touch();
    settleEtcd(cluster);
    cluster.tell();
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
    disks: () =>
      [...machine.files.entries()]
        .filter(([path]) => !path.startsWith('/run/'))
        .map(([path, entry]) => {
          const more =
            entry.type === 'link'
              ? entry.to
              : `${entry.mode.toString(8)} ${entry.type === 'file' ? entry.content.toString('utf8', 0, 300) : ''}`;
          return `${path} ${entry.type} ${more}`.trimEnd();
        })
        .sort(),
    raiseFirewall: (id) => change(() => void (machine.firewall = id)),
    opened: () => machine.opened,
    reportAddress: (address) => change(() => void (machine.reportedAddress = address)),
    muteKubelet: (isMuted) => change(() => void (machine.isKubeletMuted = isMuted)),
    rename: (hostname) => change(() => void machine.sysctls.set('kernel/hostname', hostname)),
    images: () => [...machine.images.keys()],
    importImage: (name) => change(() => void machine.images.set(name, { digest: `sha256:${'0'.repeat(64)}`, pinned: false })),
    joinLike: (worker) => change(() => joinLike(host, worker)),
    cutPower: () => cutPower(cluster, machine),
    start: () => start(host),
    reinstall: async () => {
      cutPower(cluster, machine);
      for (const name of machine.files.list('/')) machine.files.removeTree(`/${name}`);
      for (const kept of [machine.units, machine.images, machine.content, machine.commands, machine.journals]) kept.clear();
      installDebian(machine);
      machine.files.write('/etc/machine-id', 0o444, `${randomBytes(16).toString('hex')}\n`);
      await start(host);
    },
    stopUnit: (unit) => stopUnit(host, unit),
    startUnit: (unit) => startUnit(host, unit),
    replaceEtcd: () => change(() => replaceEtcd(host)),
    fillEtcd: (shares) =>
      change(() => {
        const own = runningMember(cluster, machine);
        if (!own) throw new RangeError(`no etcd on ${machine.config.name}`);
        fill(own, shares);
      }),
    beginRenewal: () => machine.setUnit(autoRenewal.service, { active: 'activating' }),
    expireCertificates: () => change(() => expireCertificates(machine)),
  };
};

function replaceEtcd({ machine, cluster }: Host): void {
  const settings = settingsOfUnit(machine) ?? settingsOfPod(machine);
  if (!settings) throw new RangeError(`no etcd on ${machine.config.name}`);
  const etcd = foundEtcd([{ name: settings.name, url: settings.peerUrl }], settings.token);
  for (const { id } of etcd.members) {
    writeData(machine.files, settings.dataDir, { etcd: etcd.key, member: id });
    etcd.born.add(id);
  }
  cluster.etcds.set(etcd.key, etcd);
  machine.etcd = undefined;
}

function joinLike({ machine, cluster }: Host, name: string): void {
  const worker = cluster.machines.get(name);
  if (!worker) throw new RangeError(`no practice host ${name}`);
  for (const path of ['/etc/kubernetes/kubelet.conf', `${layout.bin}/kubelet`])
    machine.files.write(path, 0o700, worker.files.text(path) ?? '');
  for (const [image, kept] of worker.images) machine.images.set(image, kept);
  machine.setUnit(layout.kubeletUnit, { active: 'active', enabled: true, runs: `${layout.bin}/kubelet` });
  registerKubelet(cluster, machine);
}
