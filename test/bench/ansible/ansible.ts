import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { madeOnce } from '../../lab/cache.ts';
import { run, succeeds } from '../../lab/command.ts';
import { inLab, type LabNode } from '../../lab/lab.ts';
import { installPackages } from '../../lab/needs.ts';
import type { Stage } from '../../lab/scenarios/stage.ts';
import { files } from '../../lab/settings.ts';

/** Runs a playbook of this folder with these variables. @throws with the end of Ansible's output */
export type Playbook = (name: string, variables: object) => Promise<{ readonly seconds: number; readonly changed: string[] }>;

/** Ansible needs blocking streams, which a child of Node.js does not get; and it reports failures on standard output. */
const throughFile = 'log=$1; shift; "$@" </dev/null >"$log" 2>&1 && cat "$log" || { tail -c 2000 "$log" >&2; exit 1; }';

/** Installs Ansible on this machine if it is missing, and returns its name and version. */
export async function provideAnsible(signal: AbortSignal): Promise<string> {
  if (!(await succeeds('sh', ['-c', 'command -v ansible-playbook']))) await installPackages(['ansible-core'], signal);
  const said = await run('sh', ['-c', 'ansible-playbook --version </dev/null 2>&1 | cat'], { env: { LC_ALL: 'C.UTF-8' } });
  const version = /\[core (\S+)\]/.exec(said)?.[1];
  if (version === undefined) throw new Error(`this machine has no Ansible: ${said}`);
  return `ansible-core ${version}`;
}

/** Debian's Python as a tar archive, with compiled modules as after an installation. The lab's nodes have none. */
async function python({ lab, signal }: Stage): Promise<string> {
  const folder = await madeOnce(
    join(lab.cache, 'python-bookworm'),
    async (work) => {
      const script = `mmdebstrap --quiet --variant=extract --include=python3 bookworm tree
        chroot tree /usr/bin/python3 -m compileall -q /usr/lib/python3.11
        cd tree && tar -cf ../python.tar usr/bin/python3* usr/lib/python3* && rm -rf --one-file-system ../tree`;
      await run('sh', ['-ec', script], { cwd: work, signal });
    },
    signal,
  );
  return join(folder, 'python.tar');
}

/** Makes nodes ready for Ansible. This is not part of any measured time. */
export async function ansibleFor(stage: Stage, nodes: readonly LabNode[]): Promise<Playbook> {
  const { lab, signal } = stage;
  const archive = await python(stage);
  const ssh = ['-o', `UserKnownHostsFile=${files.knownHosts(lab)}`];
  const unpack = ['sh', '-c', '"$@" tar -xC / <"$0"', archive, 'ssh', '-i', files.key(lab), ...ssh];
  await Promise.all(nodes.map(({ addresses: [address = ''] }) => inLab(lab, [...unpack, `root@${address}`], { signal })));
  const home = await stage.directory();
  const group = (role: LabNode['role']) => [
    `[${role}]`,
    ...nodes.filter((node) => node.role === role).map(({ name, addresses: [address = ''] }) => `${name} ansible_host=${address}`),
  ];
  const [inventory, given] = [join(home, 'inventory'), join(home, 'variables.json')];
  await writeFile(inventory, [...group('master'), ...group('worker')].join('\n'));
  const env = {
    LC_ALL: 'C.UTF-8',
    ANSIBLE_CONFIG: join(import.meta.dirname, 'ansible.cfg'),
    ANSIBLE_SSH_CONTROL_PATH_DIR: home,
  };
  const login = ['-u', 'root', '--private-key', files.key(lab), `--ssh-common-args=${ssh.join(' ')}`];
  return async (name, variables) => {
    await writeFile(given, JSON.stringify(variables));
    const argv = ['ansible-playbook', '-i', inventory, '-e', `@${given}`, ...login, join(import.meta.dirname, name)];
    const from = performance.now();
    const said = await inLab(lab, ['sh', '-c', throughFile, 'ansible', join(home, 'log'), ...argv], { env, signal });
    const seconds = (performance.now() - from) / 1000;
    return { seconds, changed: said.match(/^changed: .*$/gm) ?? [] };
  };
}
