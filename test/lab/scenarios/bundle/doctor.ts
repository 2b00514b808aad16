import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { defaultVersion } from '../../../../shared/catalog/releases.ts';
import { buildDocuments } from '../../../../electron/engine/bundle/write/documents.ts';
import { readPrivateKey } from '../../../../electron/engine/bundle/signature/keys.ts';
import { withSignature } from '../../../../electron/engine/bundle/signature/signature.ts';
import { bundleManifest, type BundleManifest, type BundlePart } from '../../../../shared/model/bundle.ts';
import { problem } from '../../../../shared/problems/problem-schema.ts';
import { run } from '../../command.ts';
import { argvInLab, type Lab, labSpec, signingKeys } from '../../lab.ts';
import { program, trustedKeysEnv } from '../barque.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { build } from './build.ts';
import type { Internet } from './internet.ts';

/** A defect of a bundle. `part` changes a part, or returns undefined to remove it. */
interface Defect {
  readonly description: string;
  readonly code: string;
  /** The name that the problem must contain. */
  readonly mentions: string;
  readonly part?: (part: BundlePart) => BundlePart | undefined;
  readonly kubernetes?: string;
}

const without = (description: string, mentions: string): Defect => ({
  description,
  code: 'bundle.part-missing',
  mentions,
  part: (part) => (part.name.replace(/:[^:/]*$/, '').endsWith(mentions) ? undefined : part),
});
const retagged = (description: string, repository: string, tag: string): Defect => ({
  description,
  code: 'doctor.image-tag',
  mentions: repository,
  part: (part) => (part.name.startsWith(`${repository}:`) ? { ...part, name: `${repository}:${tag}` } : part),
});

/** Ten defects, each in its own bundle. The spec has stacked etcd, so that kubeadm's etcd image is needed. */
const defects: readonly Defect[] = [
  without('an image of the control plane', 'kube-apiserver'),
  without("the pod network's image", 'flannel-cni-plugin'),
  without("etcd's image", 'registry.k8s.io/etcd'),
  retagged('the pause image under another tag', 'registry.k8s.io/pause', '3.6'),
  retagged('CoreDNS under another tag', 'registry.k8s.io/coredns/coredns', 'v1.0.0'),
  without('the container runtime', 'containerd'),
  without('a CNI plugin', 'cni-portmap'),
  {
    description: 'a kubelet of another version',
    code: 'doctor.program-version',
    mentions: 'kubelet',
    part: (part) => (part.kind === 'binary' && part.name === 'kubelet' ? { ...part, version: '1.34.3' } : part),
  },
  {
    description: "the nodes' system among the packages",
    code: 'doctor.system-missing',
    mentions: 'debian12',
    part: (part) => (part.kind === 'os-package' && part.os === 'debian12' ? undefined : part),
  },
  { description: 'the version', code: 'bundle.version-missing', mentions: defaultVersion, kubernetes: '1.33.1' },
];

/**
 * Checks that `barque doctor` on the running nodes finds exactly the one defect in each of ten bundles and none in the complete one,
 * and that the command it suggests builds a complete bundle.
 */
export async function checkDoctorFindsDefects(
  stage: Stage,
  { operator, nodes }: Cluster,
  { site, directory, internet }: { readonly site: string; readonly directory: string; readonly internet: Internet },
): Promise<void> {
  const { lab, step, check, signal } = stage;
  const specFile = join(directory, 'stacked.yaml');
  await writeFile(specFile, JSON.stringify(labSpec(nodes, { etcd: 'stacked' })));
  const runDoctor = (bundle: string) =>
    doctor(lab, ['-f', specFile, '-b', bundle, '-w', join(directory, 'doctor.barque'), '--secrets', operator.secrets], signal);
  const { unpacked, complete } = await step('unpack the bundle with tar', async () => {
    const to = join(directory, 'unpacked');
    await mkdir(to);
    await run('tar', ['-xf', site, '-C', to], { signal });
    const listed = await run(process.execPath, [program, 'bundle', 'inspect', site, '--json'], { signal });
    return {
      unpacked: to,
      complete: z.object({ kubernetes: z.string(), parts: bundleManifest.shape.parts }).parse(JSON.parse(listed)),
    };
  });
  await step('barque doctor finds no problem in the complete bundle', async () => {
    const { status, problems } = await runDoctor(site);
    assert.deepEqual(problems, []);
    assert.equal(status, 0);
  });
  let remedy = '';
  for (const [at, defect] of defects.entries())
    await check(`barque doctor finds defect ${at + 1}: ${defect.description}`, async () => {
      const bundle = join(directory, `hole-${at + 1}`);
      await writeDefectiveBundle(lab, { unpacked, bundle, complete, defect });
      const { status, problems, remedy: suggestedCommand } = await runDoctor(bundle);
      await run('rm', ['-rf', bundle]);
      assert.deepEqual(
        problems.map(({ code }) => code),
        [defect.code],
      );
      assert.ok(JSON.stringify(problems).includes(defect.mentions), JSON.stringify(problems));
      assert.equal(status, 2);
      const command = `barque bundle build --kubernetes ${defaultVersion} --network flannel --arch amd64 --os debian12 --package app`;
      assert.equal(suggestedCommand.slice(0, command.length), command);
      remedy = suggestedCommand;
    });
  await check('the command that barque doctor suggests builds a complete bundle', async () => {
    const rebuilt = join(directory, 'remedied.barque');
    const [, , , ...remedyArgs] = remedy.replace(/ -o \S+$/, '').split(' ');
    const { fetched } = await build(stage, [...remedyArgs, ...internet.sourceArgs('cache'), '-o', rebuilt]);
    const { status, problems } = await runDoctor(rebuilt);
    assert.deepEqual([status, problems], [0, []]);
    assert.equal(fetched, 0, 'what is downloaded already is not fetched again');
    await run('rm', [rebuilt]);
  });
  await run('rm', ['-rf', unpacked]);
}

interface DefectiveBundle {
  readonly unpacked: string;
  readonly bundle: string;
  readonly complete: Pick<BundleManifest, 'kubernetes' | 'parts'>;
  readonly defect: Defect;
}

/** Writes a signed copy of the complete bundle with one defect. The blobs are hard links. */
async function writeDefectiveBundle(lab: Lab, { unpacked, bundle, complete, defect }: DefectiveBundle): Promise<void> {
  await mkdir(bundle);
  await run('cp', ['-al', join(unpacked, 'blobs'), bundle]);
  const change = defect.part ?? ((part: BundlePart) => part);
  const parts = complete.parts.flatMap((part) => change(part) ?? []);
  const documents = new Map(buildDocuments(defect.kubernetes ?? complete.kubernetes, parts, '1970-01-01T00:00:00Z'));
  const key = await readPrivateKey((await signingKeys(lab)).private);
  documents.set('barque.json.sig', withSignature(documents.get('barque.json') ?? Buffer.alloc(0), undefined, key, bundle));
  for (const [name, bytes] of documents) await writeFile(join(bundle, name), bytes);
}

const doctorOutput = z.object({ type: z.literal('doctor'), problems: z.array(problem), remedy: z.string() });

/** `barque doctor` in the lab's network: its findings and its exit code. */
async function doctor(lab: Lab, args: readonly string[], signal: AbortSignal) {
  const [file, ...argv] = argvInLab(lab, [process.execPath, program, 'doctor', ...args, '--yes', '--json']);
  const child = spawn(file, argv, { stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, ...trustedKeysEnv(lab) }, signal });
  let [stdout, stderr] = ['', ''];
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const status = await new Promise<number | null>((resolve, reject) => child.once('error', reject).once('close', resolve));
  const last = stdout.trim().split('\n').at(-1) ?? '';
  assert.ok(last.startsWith('{'), `exit status ${status ?? 'none'}\n${stdout}${stderr}`);
  return { status, ...doctorOutput.parse(JSON.parse(last)) };
}
