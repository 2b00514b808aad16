import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Assessment, assessment } from '../../../shared/adopt/assessment.ts';
import { adoptedKeys } from '../../../shared/adopt/stored.ts';
import { writeDurably } from '../util/durable-file.ts';
import { readOwnedJson } from '../util/owned-file.ts';
import { deleteAdopted } from '../workspace/record.ts';
import { backupFolder } from '../workspace/backups/backups.ts';
import { healthFilePath } from '../workspace/last-check.ts';
import type { Workspace } from '../workspace/workspace.ts';

// The files that only the workspace of an adopted cluster has.

type Folder = Pick<Workspace, 'dir'>;
const assessmentFile = ({ dir }: Folder): string => join(dir, 'assessment.json');
const save = (path: string, value: unknown): Promise<void> =>
  writeDurably(path, `${JSON.stringify(value, undefined, 2)}\n`, 0o600);

export async function forgetAdopted(workspace: Folder): Promise<void> {
  await deleteAdopted(workspace);
  for (const path of [assessmentFile(workspace), healthFilePath(workspace)]) await rm(path, { force: true });
}

/** The latest assessment. @throws {ProblemError} `workspace.*` */
export const readAssessment = (workspace: Folder): Promise<Assessment | undefined> =>
  readOwnedJson(assessmentFile(workspace), assessment);
export const saveAssessment = (workspace: Folder, latest: Assessment): Promise<void> => save(assessmentFile(workspace), latest);

const keysFile = (workspace: Folder, name: string): string => join(backupFolder(workspace, name), 'keys.json');
export const saveBackupKeys = (workspace: Folder, name: string, keys: readonly string[]): Promise<void> =>
  save(keysFile(workspace, name), adoptedKeys.parse({ schema: 'barque-adopted-keys/v1', keys }));
/** @throws {ProblemError} `workspace.*` */
export const readBackupKeys = async (workspace: Folder, name: string): Promise<string[] | undefined> =>
  (await readOwnedJson(keysFile(workspace, name), adoptedKeys))?.keys;
