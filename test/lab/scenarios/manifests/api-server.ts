import { type ChildProcess, spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from '../../command.ts';
import { kit, programPath } from '../../lab.ts';
import type { Kubectl } from '../kubectl.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';

const [etcd, peer, port] = ['http://127.0.0.1:15379', 'http://127.0.0.1:15380', 15_443];

/** Runs `work` against an API server of this version on loopback, which has no nodes and no controllers. */
export async function withApiServer(stage: Stage, version: string, work: (kubectl: Kubectl) => Promise<void>): Promise<void> {
  const { lab, say, signal } = stage;
  const programs = await kit(lab, version, say, signal);
  const directory = await stage.directory();
  const [key, tokens, token] = [join(directory, 'sa.key'), join(directory, 'tokens.csv'), randomUUID()];
  await writeFile(key, generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ type: 'pkcs1', format: 'pem' }));
  await writeFile(tokens, `${token},lab,lab,system:masters\n`);
  const start = (name: string, args: readonly string[]): ChildProcess =>
    spawn(programPath(programs, name), args, { stdio: 'ignore' });
  const running = [
    start('etcd', [
      ...[`--data-dir=${join(directory, 'etcd')}`, '--unsafe-no-fsync'],
      ...[`--listen-client-urls=${etcd}`, `--advertise-client-urls=${etcd}`, `--listen-peer-urls=${peer}`],
    ]),
    start('kube-apiserver', [
      ...[`--etcd-servers=${etcd}`, '--bind-address=127.0.0.1', `--secure-port=${port}`, `--cert-dir=${directory}`],
      ...['--advertise-address=127.0.0.1', '--endpoint-reconciler-type=none', '--service-cluster-ip-range=10.96.0.0/12'],
      ...[`--token-auth-file=${tokens}`, '--authorization-mode=RBAC', '--allow-privileged', '--service-account-issuer=lab'],
      ...[`--service-account-key-file=${key}`, `--service-account-signing-key-file=${key}`],
      // these two need a controller and pods
      '--disable-admission-plugins=ServiceAccount,ValidatingAdmissionWebhook',
    ]),
  ];
  const ended = running.map((child) => new Promise((resolve) => child.once('close', resolve)));
  const access = [
    `--server=https://127.0.0.1:${port}`,
    `--token=${token}`,
    '--insecure-skip-tls-verify',
    '--kubeconfig=/dev/null',
  ];
  const kubectl: Kubectl = (args, options) =>
    run(programPath(programs, 'kubectl'), [...access, `--cache-dir=${directory}`, ...args], { signal, ...options });
  try {
    await until(`the API server of ${version}`, 120, () => kubectl(['get', '--raw', '/readyz']), signal);
    await work(kubectl);
  } finally {
    for (const child of running) child.kill('SIGKILL');
    await Promise.all(ended);
  }
}
