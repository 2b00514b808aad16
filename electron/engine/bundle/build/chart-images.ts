import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { z } from 'zod';
import { podsOf } from '../../../../shared/bundle/pods.ts';
import { objectsIn } from '../../../../shared/text/kubernetes-yaml.ts';
import { evidenceOf } from '../../transport/evidence.ts';

// Facts: https://helm.sh/docs/helm/helm_template/

const failure = z.object({ message: z.string(), stderr: z.string().default('') });

/**
 * The images that a chart's pods run, or why they are not known. Only Helm can tell, so that of this machine renders the chart: with
 * the values in NAME.values.yaml beside NAME.tgz, if there is such a file. It contacts no cluster.
 */
export async function chartImages(
  chart: string,
  kubernetes: string,
  signal: AbortSignal,
): Promise<{ readonly images: readonly string[] } | { readonly reason: string }> {
  const path = resolve(chart);
  const values = `${path.replace(/\.(tgz|tar\.gz)$/, '')}.values.yaml`;
  const args = [
    'template',
    path,
    '--kube-version',
    kubernetes,
    '--skip-tests',
    ...(existsSync(values) ? ['--values', values] : []),
  ];
  try {
    const { stdout } = await promisify(execFile)('helm', args, {
      signal,
      timeout: 120_000,
      maxBuffer: 2 ** 26,
      windowsHide: true,
    });
    const { images, unknown } = podsOf(objectsIn(stdout));
    // nodes know the images of a bundle by their tags, and nobody takes the digest out of what Helm applies
    const unusable = [...unknown, ...(/^[ -]*image: .*@sha256:.*/m.exec(stdout) ?? [])];
    return unusable.length === 0 ? { images } : { reason: `no plain tag: ${evidenceOf(unusable.join(', '), 1).join()}` };
  } catch (error) {
    signal.throwIfAborted();
    const { message, stderr } = failure.parse(error);
    return { reason: evidenceOf(stderr || message, 100)[0] ?? '' };
  }
}
