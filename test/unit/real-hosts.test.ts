import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { findNewestSupported } from '../../shared/catalog/newest.ts';
import { parseFacts } from '../../shared/cluster/facts/parse.ts';
import { systemId, systems } from '../../shared/catalog/systems/all.ts';
import { cloudResultRows, readCloudResults } from '../lab/cloud/results.ts';

/** The data that one public source gives for one host. Fields that it does not mention are absent. */
const report = z.strictObject({
  source: z.url(),
  osRelease: z.array(z.string()).optional(),
  kernel: z.string().optional(),
  systemd: z.string().optional(),
  iptables: z.string().optional(),
  cgroupMounts: z.array(z.string()).optional(),
  selinux: z.string().optional(),
  pageBytes: z.int().optional(),
});
type Report = z.infer<typeof report>;

const folder = 'test/fixtures/real-hosts';
const file = z.record(z.string(), z.array(report));
const reports = new Map(
  readdirSync(folder).flatMap((name) => Object.entries(file.parse(JSON.parse(readFileSync(`${folder}/${name}`, 'utf8'))))),
);

/** The facts that a probe of that host would give. */
function toFacts({ osRelease = [], kernel = '', cgroupMounts = [] }: Report) {
  const sections = {
    'os-release': osRelease.join('\n'),
    kernel,
    mounts: cgroupMounts.map((mount) => `none ${mount}`).join('\n'),
  };
  return parseFacts(
    new Map(Object.entries(sections)),
    { programs: [], paths: [], addresses: [] },
    { hostMs: 0, sentMs: 0, receivedMs: 0 },
  );
}

test.each([...reports])('facts recorded from real %s hosts are recognised', (id, all) => {
  expect(Object.keys(systems)).toContain(id);
  for (const entry of all.filter(({ osRelease }) => osRelease)) expect(systemId(toFacts(entry))).toBe(id);
});

const columns: Readonly<Record<string, (entry: Report) => string | number | undefined>> = {
  'os-release': (entry) => entry.osRelease && `${toFacts(entry).os.id} ${toFacts(entry).os.version}`,
  kernel: ({ kernel }) => kernel,
  systemd: ({ systemd }) => systemd,
  cgroup: (entry) => entry.cgroupMounts && toFacts(entry).cgroup,
  SELinux: ({ selinux }) => selinux,
  iptables: ({ iptables }) => iptables,
  'page size': ({ pageBytes }) => pageBytes,
  'newest Kubernetes': (entry) =>
    entry.cgroupMounts && findNewestSupported([{ name: '', ...toFacts(entry) }]).version?.replace(/\.\d+$/, ''),
};

const table = ([head = [], ...rows]: string[][]) =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('');

test('docs/systems.md lists the published facts of each OS and the newest Kubernetes for it, and marks unknown facts', async () => {
  const head = ['system', 'deployed', ...Object.keys(columns), 'sources'];
  const rows = Object.entries(systems).map(([id, { name, isTested }]) => {
    const all = reports.get(id) ?? [];
    return [
      name,
      isTested ? 'in the lab' : 'never',
      ...Object.values(columns).map((readCell) => [...new Set(all.flatMap((entry) => readCell(entry) ?? []))].join(', ') || '?'),
      all.map(({ source }, i) => `[${i + 1}](${source})`).join(' ') || 'none found',
    ];
  });
  await expect(`# Operating systems

## What ran

All are nodes of [the lab](../test/lab/README.md#awkward-nodes); [lab results](lab-results.md) has each scenario's last run. No physical server was used.

| system | as | with | scenario |
|---|---|---|---|
| Debian 12, amd64 | masters and workers, in containers | systemd 252, cgroup v1, NetworkManager | nearly all |
| Debian 11, amd64 | a master, in a container | systemd 247, cgroup v1; not its own kernel | \`mixed-systems\` |
| Debian 13, amd64 | a one-node cluster, a worker and LVS directors, emulated | AppArmor or SELinux, systemd-resolved | \`readme\`, \`selinux\`, \`lvs\` |
| Debian 13, arm64 | a worker, emulated | Linux 6.12 with 4 KiB pages, swap on a GPT partition, cross-compiled binaries | \`mixed-systems\` |
| Debian testing, amd64 | a worker, emulated | Linux 7.2, systemd 262, uutils 0.12, sudo-rs 0.2.15, firewalld 2.5.2, NetworkManager, swap on a GPT partition | \`mixed-systems\` |

\`mixed-systems\` deploys its three hosts from one bundle, reboots and resets them, with \`--timeout-factor 5\` for the emulated ones.
An arm64 master, and a kernel with 64 KiB pages such as Kylin's, have never run.
\`patch\` updates Debian 12 from Debian's archive, with a held package and a 32-bit library. \`patch-vm\` gives Debian 13 a new kernel, and is refused while /boot is full.

## Cloud images

Each image ran as an emulated worker of a container master. \`debian-13-lab.raw\` is the one that the lab builds.
[One command](../test/lab/README.md#cloud-images) adds a row for another.

${table(cloudResultRows(readCloudResults()))}
**No distribution has run that these tables do not name.** What stands for the others is an imitation:

| what | ran with | does not show |
|---|---|---|
| choosing and installing OS updates (\`test/contract/packages\`) | Debian 12's apt 2.6, dnf 4.14 and rpm 4.18, on made-up packages in empty directories | any distribution's own repositories, packages, scripts or dnf plugins; yum 3 |
| the kernel checks for \`grubby\` and for GRUB's menu | written-out answers, in unit tests | a real boot loader's configuration |

## Published facts

What others have published about real hosts of each system. **A question mark means that it was never seen** in these sources. The newest
Kubernetes is what Barque offers for that kernel and cgroup version; it does not say that anybody has run it there.
Made from \`${folder}\` by \`npx vitest run test/unit/real-hosts -u\`.

${table([head, ...rows])}`).toMatchFileSnapshot('../../docs/systems.md');
});
