import type { FileTree } from '../machine/file-tree.ts';
import { type MemberData, memberData } from '../machine/machine.ts';

/** The data directory of a simulated etcd member has this file, which records its cluster and ID, and an empty `wal`. */
const dataFile = (dataDir: string): string => `${dataDir}/member/snap/db`;

/** The content of a data directory; `none` if it has no member's data, `damaged` if the data are unreadable. */
export function readData(files: FileTree, dataDir: string): MemberData | 'none' | 'damaged' {
  const text = files.text(dataFile(dataDir));
  if (text === undefined) return 'none';
  try {
    return memberData.parse(JSON.parse(text));
  } catch {
    return 'damaged';
  }
}

export function makeWalDirectory(files: FileTree, dataDir: string): void {
  files.makeDirectories(`${dataDir}/member/wal`, 0o700);
}

export function writeData(files: FileTree, dataDir: string, data: MemberData): void {
  files.write(dataFile(dataDir), 0o600, `${JSON.stringify(data)}\n`, 0o700);
  makeWalDirectory(files, dataDir);
}
