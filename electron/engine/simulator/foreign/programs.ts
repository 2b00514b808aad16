import { createHash } from 'node:crypto';
import { type PodName, staticPodNames } from '../../../../shared/adopt/layout.ts';
import { formatBackupName } from '../../../../shared/cluster/backups/backup.ts';
import { podsQuery } from '../../../../shared/cluster/health/pods-ready.ts';
import { pipeScript } from '../../../../shared/health/new-pods/dry-run.ts';
import { barqueFiles, unitPath } from '../../../../shared/model/layout.ts';
import { scheduledBackups } from '../../../../shared/templates/scheduled-backup.ts';
import { parseCertificatePem, splitPem } from '../../secrets/pki/inspect.ts';
import { schedulePowerCycle } from '../host/power.ts';
import { contentStore, type Machine } from '../machine/machine.ts';
import { type Call, type Program, type Programs, simulateDelay } from '../program/program.ts';
import { etcdDatabase, foreignVersions, isForeign, kubeletCertificate, nospaceAlarm, pki, stoppedFile } from './install.ts';
import { runKubectl, readData, cordonFile } from './kubectl.ts';
import { printJsonPath } from '../kubernetes/json-path.ts';
import { sh } from '../host/shell.ts';

// The scripts of shared/adopt/scripts.ts and a few programs, on the hosts of install.ts. A component works if its certificates are
// valid and it has been started since they were written.

/** Holds the time at which a pod was last restarted. */
const startedFile = (name: string): string => `/var/lib/kubelet/started-${name}`;

const isMaster = ({ config }: Machine): boolean => config.role === 'master';
const peersOf = ({ cluster }: Call): Machine[] => [...cluster.machines.values()].filter(isForeign);
const isRunning = (machine: Machine, name: string): boolean => machine.isPoweredOn && !machine.files.at(stoppedFile(name));
const embeddedIn = (text: string): string | undefined => /client-certificate-data: (\S+)/.exec(text)?.[1];

function isValid({ files }: Machine, path: string): boolean {
  const text = files.text(path) ?? '';
  const [pem] = splitPem(text + Buffer.from(embeddedIn(text) ?? '', 'base64').toString());
  return pem !== undefined && Date.parse(parseCertificatePem(pem).validTo) > Date.now();
}

const etcdWorks = (machine: Machine): boolean =>
  isRunning(machine, 'etcd') &&
  machine.files.at(etcdDatabase) !== undefined &&
  ['peer', 'ca'].every((name) => isValid(machine, `${pki}/etcd/${name}.crt`));

/** A restore starts a new etcd cluster. */
const lineageOf = ({ files }: Machine): string => files.text('/var/lib/etcd/member/barque-restore') ?? '';
/** On a member: when it was made the leader. */
const electedFile = '/run/etcd-elected';

/** The working members of a master's etcd cluster, the leader first. */
const membersWith = (call: Call, machine: Machine): Machine[] =>
  peersOf(call)
    .filter((one) => isMaster(one) && lineageOf(one) === lineageOf(machine) && etcdWorks(one))
    .sort((a, b) => Number(b.files.text(electedFile) ?? 0) - Number(a.files.text(electedFile) ?? 0));

const hasLeader = (call: Call, machine: Machine): boolean =>
  etcdWorks(machine) && membersWith(call, machine).length > peersOf(call).filter(isMaster).length / 2;

/** The alarm is part of the data, so a snapshot keeps it. */
const isFull = ({ files }: Machine): boolean => files.text(etcdDatabase)?.includes(nospaceAlarm) === true;

const apiWorks = (call: Call, machine: Machine): boolean =>
  hasLeader(call, machine) &&
  !isFull(machine) &&
  isRunning(machine, 'kube-apiserver') &&
  ['apiserver', 'ca'].every((name) => isValid(machine, `${pki}/${name}.crt`));

const pidOf = (pod: PodName): string => String(1000 + staticPodNames.indexOf(pod));
const peerUrlOf = ({ config }: Machine): string => `https://${config.address}:2380`;
const expired = 'tls: failed to verify certificate: x509: certificate has expired or is not yet valid';

const printLines = ({ print }: Call, lines: readonly string[]): number => (print(lines.map((line) => `${line}\n`).join('')), 0);
const fail = ({ printError }: Call, message: string): number => (printError(`${message}\n`), 1);

const listPaths = ({ files }: Machine, directory: string): string[] =>
  files.at(directory)?.type === 'directory' ? files.list(directory).map((name) => `${directory}/${name}`) : [];

function start(machine: Machine, pod: string): void {
  machine.files.removeTree(stoppedFile(pod));
  machine.files.write(startedFile(pod), 0o600, String(machine.date()));
}

function probe(call: Call): number {
  const { machine } = call;
  const ticks = (time: number) => Math.floor(time / 10);
  const startedAt = (pod: string) =>
    Number(machine.files.text(startedFile(pod)) ?? (machine.files.at('/usr/bin/kubeadm')?.changed ?? 0) * 1000);
  const pods = isMaster(machine) ? staticPodNames.filter((pod) => isRunning(machine, pod)) : [];
  const isKubeletActive = isRunning(machine, 'kubelet') && isValid(machine, kubeletCertificate);
  const calendar = /^OnCalendar=(.*)/m.exec(machine.files.text(unitPath(scheduledBackups.timer)) ?? '')?.[1];
  return printLines(call, [
    `ticks ${ticks(machine.date())}`,
    `kubelet Kubernetes v${foreignVersions.kubernetes}`,
    ...pods.map((pod) => `process ${pidOf(pod)} ${ticks(startedAt(pod))} pod ${pod.slice(0, 15)} /usr/local/bin/${pod}`),
    `argument ${pidOf('etcd')} --data-dir=/var/lib/etcd`,
    `unit kubelet.service ActiveState=${isKubeletActive ? 'active' : 'activating'}`,
    `unit kubelet.service SubState=${isKubeletActive ? 'running' : 'auto-restart'}`,
    'unit containerd.service ActiveState=active',
    ...['kubelet', 'containerd'].map((name) => `unit ${name}.service UnitFileState=enabled`),
    ...(calendar === undefined ? [] : [`schedule ${calendar}`, `job backup ${scheduledBackups.service}`]),
    ...(machine.files.at(barqueFiles.backups) ? machine.files.list(barqueFiles.backups) : []).map((name) => `snapshot ${name}`),
    'end',
  ]);
}

function listCertificates(call: Call, paths: readonly string[]): number {
  const { files } = call.machine;
  const expand = (path: string) =>
    files.at(path)?.type === 'directory' ? listPaths(call.machine, path).filter((one) => /\.(crt|pem|key)$/.test(one)) : [path];
  const describe = (path: string): string[] => {
    const text = files.text(path);
    if (text === undefined) return [];
    const [embedded, server] = [embeddedIn(text), /^ *server: (\S+)/m.exec(text)?.[1]];
    return [
      `file ${path}`,
      `real ${files.at(path)?.changed ?? 0} ${path}`,
      ...(text.includes('PRIVATE KEY') ? ['key'] : []),
      ...splitPem(text)
        .filter((block) => block.includes('CERTIFICATE'))
        .flatMap((block) =>
          block
            .trim()
            .split('\n')
            .map((line) => `pem ${line}`),
        ),
      ...(server === undefined ? [] : [`server ${server}`]),
      ...[...text.matchAll(/certificate-authority-data: (\S+)/g)].map(([, data = '']) => `authority ${data}`),
      ...(embedded === undefined ? [] : [`embedded ${embedded}`]),
    ];
  };
  return printLines(call, paths.flatMap(expand).flatMap(describe));
}

/** Answers the probe's queries. There are only nodes, API servers and CoreDNS. */
function listObjects(call: Call): number {
  const { argv, machine, print } = call;
  const readiness = (one: Machine) => [
    { type: 'Ready', status: isRunning(one, 'kubelet') && isValid(one, kubeletCertificate) ? 'True' : 'Unknown' },
  ];
  const pod = (name: string, on: Machine, conditions: object, labels = {}) => ({
    kind: 'Pod',
    metadata: { name, namespace: 'kube-system', labels },
    spec: { nodeName: on.hostname },
    status: { phase: 'Running', conditions },
  });
  const machines = peersOf(call);
  const objects = [
    { kind: 'Namespace', metadata: { name: 'kube-system', uid: machine.files.text(etcdDatabase)?.split('\n')[0] } },
    ...machines.map((one) => ({
      kind: 'Node',
      metadata: { name: one.hostname },
      spec: { unschedulable: one.files.at(cordonFile) !== undefined },
      status: {
        conditions: readiness(one),
        addresses: [{ type: 'InternalIP', address: one.config.address }],
        nodeInfo: { kubeletVersion: `v${foreignVersions.kubernetes}`, containerRuntimeVersion: 'containerd://1.7.24' },
      },
    })),
    ...machines.filter(isMaster).map((one) => pod(`kube-apiserver-${one.hostname}`, one, [{ type: 'Ready', status: 'True' }])),
    ...machines.slice(-2).map((one, index) => pod(`coredns-${index}`, one, readiness(one), { 'k8s-app': 'kube-dns' })),
  ];
  const types = argv.includes('--all-namespaces') ? [] : (argv[argv.indexOf('get') + 1]?.split(',') ?? []);
  const items = objects.filter(({ kind }) => types.includes(`${kind.toLowerCase()}s`));
  print(printJsonPath(argv.at(-1) ?? '', { items }) ?? '');
  return 0;
}

function etcdctl(call: Call, args: readonly string[]): number {
  const { machine } = call;
  if (!isValid(machine, `${pki}/etcd/server.crt`)) return fail(call, expired);
  const members = peersOf(call).filter(isMaster);
  if (args.includes('list'))
    return printLines(call, [
      JSON.stringify({ members: members.map((one, index) => ({ ID: index + 1, peerURLs: [peerUrlOf(one)] })) }),
    ]);
  if (args.includes('save')) {
    const data = Buffer.from(readData([machine, ...membersWith(call, machine)]));
    machine.files.write(args.at(-1) ?? '', 0o600, Buffer.concat([data, createHash('sha256').update(data).digest()]));
    return 0;
  }
  if (args.includes('move-leader')) members[Number(args.at(-1)) - 1]?.files.write(electedFile, 0o600, String(machine.date()));
  const asked = args.includes('--cluster') ? members : [machine];
  const urlOf = ({ config }: Machine) => `https://${config.address}:2379`;
  const isHealthy = (one: Machine) => hasLeader(call, one) && lineageOf(one) === lineageOf(machine);
  if (args.includes('disarm'))
    for (const { files } of members) files.write(etcdDatabase, 0o600, files.text(etcdDatabase)?.replace(nospaceAlarm, '') ?? '');
  const errors = isFull(machine) ? ['alarm:NOSPACE'] : [];
  if (args.includes('health')) {
    const [error] = errors;
    printLines(call, [JSON.stringify(asked.map((one) => ({ endpoint: urlOf(one), health: isHealthy(one) && !error, error })))]);
    return errors.length;
  }
  const statuses = asked
    .filter((one) => one === machine || etcdWorks(one))
    .map((one) => {
      const header = { member_id: members.indexOf(one) + 1, revision: 48_213_907 };
      const leader = hasLeader(call, one) ? members.findIndex((member) => member === membersWith(call, one)[0]) + 1 : 0;
      return { Endpoint: urlOf(one), Status: { header, version: foreignVersions.etcd, dbSize: 31_457_280, leader, errors } };
    });
  return printLines(call, [JSON.stringify(statuses)]);
}

/** Replaces a file or directory by another. */
function moveOver({ files }: Machine, from: string, to: string): void {
  files.removeTree(to);
  files.rename(from, to);
}

const scripts: Readonly<Record<string, (call: Call, args: readonly string[]) => number | Promise<number>>> = {
  probe,
  manifests: (call, [directory = '']) => printLines(call, listPaths(call.machine, directory)),
  paths: (call, paths) =>
    printLines(
      call,
      paths.flatMap((path) => [
        `real ${path} ${path}`,
        ...listPaths(call.machine, path).flatMap((one) => (one.includes('/barque-before-restore-') ? [`kept ${one}`] : [])),
      ]),
    ),
  certificates: listCertificates,
  etcdctl,
  peers: (call) => printLines(call, call.machine.files.at(etcdDatabase) ? peersOf(call).filter(isMaster).map(peerUrlOf) : []),
  ready: (call, [, , server]) => {
    const target = server === undefined ? peersOf(call)[0] : call.machine;
    if (!isValid(call.machine, '/etc/kubernetes/admin.conf')) return fail(call, `Unable to connect to the server: ${expired}`);
    return target && apiWorks(call, target) ? 0 : fail(call, 'The connection to the server was refused');
  },
  directory: ({ machine, print }, [path = '']) => {
    if (machine.isDiskFull) return (print('0\n'), 3);
    machine.files.removeTree(path);
    machine.files.makeDirectories(path, 0o700);
    return 0;
  },
  free: (call) => printLines(call, [call.machine.isDiskFull ? '0' : String(40e9)]),
  replace: ({ machine }, [staged = '', path = '']) => {
    const old = machine.files.at(path);
    if (old?.type === 'file') machine.files.changeMode(staged, old.mode);
    moveOver(machine, staged, path);
    return 0;
  },
  stop: async (call, args) => {
    const { machine } = call;
    await simulateDelay(call, 5000);
    for (const pod of staticPodNames.filter((name) => args.includes(pidOf(name))))
      if (isRunning(machine, 'kubelet')) start(machine, pod);
      else machine.files.write(stoppedFile(pod), 0o600, '');
    return 0;
  },
  swap: ({ machine }, [data = '', restored = '', previous = '']) => {
    const kept = machine.files.at(previous) ? `${previous}-${machine.seconds()}` : previous;
    if (machine.files.at(`${data}/member`)) machine.files.rename(`${data}/member`, kept);
    else machine.files.makeDirectories(previous, 0o700);
    moveOver(machine, restored, `${data}/member`);
    return 0;
  },
  remove: ({ machine: { files } }, directories) => {
    for (const directory of directories)
      for (const name of [...files.list(directory), 'member/barque-restore'])
        if (name.includes('barque-')) files.removeTree(`${directory}/${name}`);
    return 0;
  },
};

const programs: Readonly<Record<string, Program>> = {
  sh: (call) => {
    const [, file, , name = '', ...args] = call.argv;
    if (file === scheduledBackups.script)
      return etcdctl(call, ['save', `${barqueFiles.backups}/${formatBackupName(new Date()).slice(0, 15)}.db`]);
    return name.startsWith('barque-') ? (scripts[name.slice('barque-'.length)]?.(call, args) ?? 127) : sh(call);
  },
  mkdir: ({ machine, argv }) => (machine.files.makeDirectories(argv.at(-1) ?? '', 0o755), 0),
  rm: ({ machine, argv }) => (argv.slice(2).forEach((path) => machine.files.removeTree(path)), 0),
  rmdir: ({ machine: { files }, argv: [, path = ''] }) =>
    files.at(path) && files.list(path).length === 0 ? (files.removeTree(path), 0) : 1,
  kubectl: (call) => {
    const server = peersOf(call).find(({ config }) => call.argv.includes(`https://${config.address}:6443`)) ?? call.machine;
    if (!apiWorks(call, server)) return fail(call, 'The connection to the server was refused');
    const output = call.argv.at(-1);
    if (output === podsQuery('').at(-1) || output?.startsWith('jsonpath-as-json=')) return listObjects(call);
    call.print(
      runKubectl(call, server === call.machine && call.argv.includes('namespace') ? [server] : membersWith(call, server)),
    );
    return 0;
  },
  systemctl: (call) => {
    const { machine, argv } = call;
    const [, action] = argv;
    if (action === 'reboot') return (schedulePowerCycle(call, 0), 0);
    if (action === 'reset-failed' || !argv.includes('kubelet.service')) return 0;
    if (action === 'stop') machine.files.write(stoppedFile('kubelet'), 0o600, '');
    else for (const name of ['kubelet', ...staticPodNames]) if (!isRunning(machine, name)) start(machine, name);
    return 0;
  },
  // `ctr run … etcdutl snapshot restore`
  ctr: (call) => {
    const { argv, machine } = call;
    if (argv.includes('id==content')) return printLines(call, ['Exports:', `    root    ${contentStore}`]);
    if (argv.includes('--help')) return printLines(call, ['--initial-cluster-token', '--bump-revision']);
    const snapshot = machine.files.read(argv[argv.indexOf('restore') + 1] ?? '');
    const directory = argv.find((word) => word.startsWith('--data-dir='))?.slice('--data-dir='.length);
    if (!snapshot || directory === undefined) return fail(call, 'snapshot restore requires a snapshot');
    machine.files.write(`${directory}/member/snap/db`, 0o600, snapshot.subarray(0, -32));
    return 0;
  },
};

/** Adds these programs for the hosts of a foreign cluster. Any other host answers a probe as one without Kubernetes, or as Barque's. */
export function withForeignHosts({ system, installed }: Programs): Programs {
  const wrapped = Object.entries(programs).map(([name, foreign]): [string, Program] => [
    name,
    (call) => {
      if (isForeign(call.machine) && call.argv[2] !== pipeScript) return foreign(call);
      if (call.argv[3] === 'barque-probe') return printLines(call, ['end']);
      return system.get(name)?.(call) ?? 127;
    },
  ]);
  return { installed, system: new Map([...system, ...wrapped]) };
}
