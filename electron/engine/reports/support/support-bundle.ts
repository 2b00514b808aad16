import { stat } from 'node:fs/promises';
import { arch, platform, release } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import type { Problem } from '../../../../shared/problems/problem.ts';
import { statusOf } from '../../cluster/status.ts';
import { writeOut } from '../export/write-out.ts';
import { openPlain } from '../../util/own-file.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { type Mask, maskGrowing } from '../../workspace/journal/mask.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { Redactor } from './redact.ts';
import { addressMask, redactSecretLike } from './conceal.ts';
import { type Part, zipWithin } from './fit.ts';
import { partsFromHosts } from './from-hosts.ts';

/** What is in a support bundle, for whoever gets it. */
const supportReadme = (hideAddresses: boolean): string =>
  `This is a support bundle of Barque.

runs/          the latest runs: how each was ordered, and what happened, one event per line
cluster.yaml   the specification of the cluster; draft.json is what is entered in the window
status.json    the state of the cluster when this file was made
hosts/         the facts of each host and the logs of its services and of its system pods
kubernetes/    nodes, pods and events, as the API server lists them
not-reached.json  hosts that did not answer, and why

Secrets were replaced by ********: everything in the vault, and whatever looks like a password, a key or a token.
So were all values of charts and of merge. Comments were removed, and a file that could not be parsed was left out.
${
  hideAddresses
    ? 'Addresses were replaced by numbers: the same address always has the same number.\n'
    : 'Addresses and host names are in it.\n'
}Read it before you give it away.

本文件由 Barque 生成，供技术支持人员使用。密码、私钥、令牌以及 Chart values 和 merge 中的全部取值已替换为 ********${hideAddresses ? '，地址已替换为编号' : '；其中包含地址和主机名'}。发送前请先查看内容。
`;

export interface SupportRequest {
  /** The path of the file; by default in the workspace's exports. */
  readonly to?: string | undefined;
  /** Whether addresses are replaced by numbers. */
  readonly hideAddresses: boolean;
  /** Barque's own. */
  readonly version: string;
}

export interface SupportBundle {
  readonly path: string;
  readonly size: number;
  /** Why hosts are not in it. */
  readonly unreachable: readonly Problem[];
}

/** The limit of most mail servers and ticket systems, in bytes. */
const largest = 20_000_000;
/** The latest runs; the end of each journal, in bytes. */
const runs = 5;
const longestJournal = 16_000_000;

/**
 * Writes one file with all that somebody needs who helps: the latest runs, the spec, the state of the cluster, and the facts and
 * logs of the hosts. Everything in the vault, the free-form parts of the spec and whatever looks like a secret are replaced.
 * @param fleet the hosts that answer; without one only what the workspace has
 * @throws {ProblemError} `vault.locked`, since unknown secrets could not be replaced; `export.unwritable`
 */
export async function writeSupportBundle(
  workspace: Workspace,
  spec: ClusterSpec | undefined,
  fleet: Fleet | undefined,
  { to, hideAddresses, version }: SupportRequest,
  signal: AbortSignal,
): Promise<SupportBundle> {
  const { vault, cluster, exports } = workspace;
  const secrets = Object.values(await vault.getAll(await vault.names()));
  const stored = await fromWorkspace(workspace);
  const hide = maskFor([...secrets, ...stored.blanked], hideAddresses);
  const about = {
    barque: version,
    node: process.version,
    system: `${platform()} ${release()} ${arch()}`,
    at: new Date().toISOString(),
  };
  const found = [
    jsonPart('barque.json', { ...about, cluster: cluster.name, practice: cluster.practice === true }),
    ...stored.parts,
    ...(spec === undefined || fleet === undefined ? [] : await fromCluster(workspace, spec, fleet, signal)),
  ];
  const parts: Part[] = [];
  for (const part of found) parts.push({ ...part, path: hide(part.path), text: await hideIn(part, hide, signal) });
  const readme = { path: 'README.txt', text: supportReadme(hideAddresses), isLog: false };
  const zip = await zipWithin([readme, ...parts.sort((a, b) => (a.path < b.path ? -1 : 1))], largest, signal);
  const path = await writeOut(to, join(exports, `${cluster.name}-support.zip`), zip);
  return { path, size: (await stat(path)).size, unreachable: fleet?.unreachable ?? [] };
}

function maskFor(secrets: readonly string[], hideAddresses: boolean): Mask {
  // most files are JSON
  const known = maskGrowing(new Set(secrets.flatMap((secret) => [secret, JSON.stringify(secret).slice(1, -1)])));
  const addresses = hideAddresses ? addressMask() : (text: string) => text;
  return (text) => addresses(redactSecretLike(known(text)));
}

/** Masks a part piece by piece: tens of megabytes at once would keep everything else in this process waiting. */
async function hideIn({ path, text }: Part, hide: Mask, signal: AbortSignal): Promise<string> {
  const masked: string[] = [];
  // a secret can span several lines of a text, but not of a journal, where each line is JSON
  const longest = path.endsWith('.jsonl') ? 500_000 : text.length;
  for (let from = 0; from < text.length;) {
    const line = text.indexOf('\n', from + longest);
    const to = line < 0 ? text.length : line + 1;
    masked.push(hide(text.slice(from, to)));
    from = to;
    await setImmediate(undefined, { signal });
  }
  return masked.join('');
}

const jsonPart = (path: string, content: object): Part => ({
  path,
  text: `${JSON.stringify(content, undefined, 2)}\n`,
  isLog: false,
});

/** The files of the workspace, and the values that were blanked in them. */
async function fromWorkspace(workspace: Workspace): Promise<{ parts: Part[]; blanked: string[] }> {
  const blanker = new Redactor();
  const latest = (await workspace.runs()).slice(-runs);
  const files = [
    { path: 'cluster.yaml', from: join(workspace.dir, 'cluster.yaml'), kind: 'spec' as const },
    { path: 'draft.json', from: join(workspace.dir, 'draft.json'), kind: 'draft' as const },
    ...latest.flatMap((run) => [
      { path: `runs/${run}/journal.jsonl`, from: workspace.journalOf(run), kind: 'log' as const },
      { path: `runs/${run}/order.json`, from: join(workspace.journalOf(run), '..', 'order.json'), kind: 'order' as const },
    ]),
  ];
  const read = files.map(async ({ path, from, kind }): Promise<Part[]> => {
    const text = await endOfFile(from);
    return text === undefined ? [] : [{ path, text: kind === 'log' ? text : blanker[kind](text), isLog: kind === 'log' }];
  });
  const parts = (await Promise.all(read)).flat();
  // a value that the spec shows anyway, such as the name of a node, is no secret
  const shown = parts.find(({ path }) => path === 'cluster.yaml')?.text ?? '';
  return { parts, blanked: [...blanker.values].filter((value) => !shown.includes(value)) };
}

async function fromCluster(workspace: Workspace, spec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<Part[]> {
  const unreachable = fleet.unreachable.length === 0 ? [] : [jsonPart('not-reached.json', fleet.unreachable)];
  if (fleet.nodes.size === 0) return unreachable;
  const status = await statusOf(workspace, spec, fleet, signal);
  return [jsonPart('status.json', status), ...unreachable, ...(await partsFromHosts(spec, fleet, signal))];
}

/** The end of a file, from the beginning of a line; undefined if there is none. */
async function endOfFile(path: string): Promise<string | undefined> {
  const file = await openPlain(path);
  if (file === undefined) return undefined;
  try {
    const { size } = await file.stat();
    const from = Math.max(0, size - longestJournal);
    const bytes = Buffer.alloc(size - from);
    await file.read(bytes, 0, bytes.length, from);
    return from === 0 ? bytes.toString('utf8') : bytes.toString('utf8', bytes.indexOf('\n') + 1);
  } finally {
    await file.close();
  }
}
