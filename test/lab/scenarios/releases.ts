import { symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { run, succeeds } from '../command.ts';
import type { Stage } from './stage.ts';

/** The commits that were released. */
export const releases = {
  first: 'd10c1bf',
  second: '2dcda2f6',
  third: '0028d68e',
  fourth: 'a5548bfe',
  fifth: '0f49b261',
} as const;
/** The newest Kubernetes that the releases from 0.3.0 on know. */
export const releasedKubernetes = '1.37.3';

const repository = join(import.meta.dirname, '../../..');

/** Names the commit if it is missing, as in a shallow clone. */
export const findMissingCommit = async (commit: string): Promise<string | undefined> =>
  (await succeeds('git', ['-C', repository, 'cat-file', '-e', `${commit}^{commit}`])) ? undefined : `commit ${commit}`;

/** Builds an earlier version from its source, with the present packages, and returns the path of its program. */
export const buildRelease = ({ step, directory, signal }: Stage, commit: string): Promise<string> =>
  step(`build barque at ${commit}`, async () => {
    const sources = await directory();
    const archive = 'set -o pipefail; git -C "$1" archive "$2" | tar -x -C "$3"';
    await run('bash', ['-c', archive, 'archive', repository, commit, sources], { signal });
    await symlink(join(repository, 'node_modules'), join(sources, 'node_modules'));
    await run(join(repository, 'node_modules/.bin/tsx'), ['build/bundle.ts', 'programs'], { cwd: sources, signal });
    return join(sources, 'dist/barque.mjs');
  });
