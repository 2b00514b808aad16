import { join } from 'node:path';
import { type Scan, scan } from '../../../shared/cluster/scan/scan.ts';
import { writeDurably } from '../util/durable-file.ts';
import { readOwnedJson } from '../util/owned-file.ts';

const fileOf = (dir: string) => join(dir, 'scan.json');

/** The latest CIS scan of the cluster; undefined before the first. @throws {ProblemError} `workspace.*` */
export const readScan = (dir: string): Promise<Scan | undefined> => readOwnedJson(fileOf(dir), scan);

export const saveScan = (dir: string, result: Scan): Promise<void> =>
  writeDurably(fileOf(dir), `${JSON.stringify(result, undefined, 2)}\n`, 0o600);
