import type { BundleManifest, BundlePart } from '../../model/bundle.ts';
import type { HostFacts } from '../../model/facts.ts';
import { practiceMarker } from './manifests.ts';

/** The kernel version that identifies the simulated hosts of practice mode. */
export const practiceKernel = '6.1.0-28-practice-amd64';

/** The version suffix of every binary and chart in a practice bundle; these are empty files. */
export const practiceVersion = '+practice';

export const isPracticeHost = ({ kernel }: Pick<HostFacts, 'kernel'>): boolean => kernel === practiceKernel;

/** Whether a bundle is for practice mode: all its binaries, charts and manifests are practice ones, and the rest are images. */
export const isPracticeBundle = ({ parts }: Pick<BundleManifest, 'parts'>): boolean =>
  parts.some(({ kind }) => kind === 'binary') && parts.every(isForPractice);

function isForPractice(part: BundlePart): boolean {
  if (part.kind === 'binary' || part.kind === 'chart') return part.version.endsWith(practiceVersion);
  if (part.kind === 'file') return part.text?.startsWith(practiceMarker) ?? false;
  return part.kind === 'image';
}

/** The path of the upgrade bundle that is stored beside a practice bundle. */
export const practiceUpgradeBundlePath = (bundle: string): string => bundle.replace(/(-upgrade)?$/, '-upgrade');
