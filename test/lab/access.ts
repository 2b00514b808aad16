import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { ownSessionVariable } from './awkward.ts';
import { run, type RunOptions } from './command.ts';
import { inLab } from './network.ts';
import { files, type Lab } from './settings.ts';
import { findLabNode } from './state.ts';
import { isVm, type LabNode } from './topology.ts';
import { withTimeLimit, type WaitOptions } from './within.ts';

/** The password of root and ops on every node. */
export const password = 'lab';

/** The lab's key pair (created at the first `up`), with which root can log in to every node. */
export async function ensureKey(lab: Lab): Promise<string> {
  const key = files.key(lab);
  if (!existsSync(key)) await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', 'lab', '-f', key]);
  return await readFile(`${key}.pub`, 'utf8');
}

/** The ssh command for logging in to a node as root; the remote command follows it. */
export const sshArgv = (lab: Lab, node: LabNode): string[] => [
  'ssh',
  ...['-i', files.key(lab), '-o', 'IdentitiesOnly=yes', '-o', `UserKnownHostsFile=${files.knownHosts(lab)}`],
  ...['-o', 'StrictHostKeyChecking=yes', '-o', 'LogLevel=ERROR', '-o', `ConnectTimeout=${isVm(node) ? 120 : 5}`],
  ...['-o', `ServerAliveInterval=${isVm(node) ? 60 : 5}`, '-o', `SetEnv=${ownSessionVariable}=1`],
  `root@${node.addresses[0] ?? ''}`,
];

/** Runs a shell command on a node as root and returns its output. @throws CommandError */
export const onNode = async (lab: Lab, name: string, command: string, options: RunOptions = {}): Promise<string> =>
  inLab(lab, [...sshArgv(lab, await findLabNode(lab, name)), command], options);

/** Writes the secrets that the lab's spec refers to; returns the path of the file (mode 0600). */
export async function secretsFile(lab: Lab): Promise<string> {
  await ensureKey(lab);
  const secrets = { ssh: password, sudo: password, 'lab-key': await readFile(files.key(lab), 'utf8') };
  await writeFile(files.secrets(lab), `${JSON.stringify(secrets, null, 1)}\n`, { mode: 0o600 });
  return files.secrets(lab);
}

/** How long to wait for SSH, in seconds. */
const timeoutSeconds = { container: 90, vm: 600 } as const;

/**
 * Waits until a node accepts logins over SSH. It does not wait for the end of the boot: a unit may be waiting for other nodes, as
 * etcd of earlier versions does. @throws after the time limit
 */
export async function waitForSsh(
  lab: Lab,
  node: LabNode,
  { signal, tell }: Pick<WaitOptions, 'signal' | 'tell'> = {},
): Promise<void> {
  const banner =
    'until { exec 3<>"/dev/tcp/$1/22"; } 2>/dev/null && read -r -t 5 line <&3 && [[ $line == SSH-* ]]; do sleep 0.1; done';
  // pam_nologin refuses the user ops while this file exists, and NetworkManager takes the NICs over after sshd has started
  const loginsAllowed = 'until ! test -e /run/nologin; do sleep 0.1; done; ! command -v nm-online || nm-online -sq -t 300';
  const cloudInitEnded = '; until test -e /run/cloud-init/result.json; do sleep 1; done';
  const wait = {
    seconds: timeoutSeconds[isVm(node) ? 'vm' : 'container'],
    signal,
    tell,
    hint: `see ${files.node(lab, node.name)}/log`,
  };
  await withTimeLimit({ ...wait, what: `${node.name} to answer on SSH` }, async (deadline) =>
    // its input is a socket, so without --norc bash would read the operator's start-up files
    inLab(lab, ['bash', '--norc', '-c', banner, 'wait', node.addresses[0] ?? ''], { signal: deadline }),
  );
  await withTimeLimit({ ...wait, what: `${node.name} to let users log in (/run/nologin)` }, async (deadline) =>
    inLab(lab, [...sshArgv(lab, node), `${loginsAllowed}${node.image === 'vm-cloud' ? cloudInitEnded : ''}`], {
      signal: deadline,
    }),
  );
}
