import { writeFile } from 'node:fs/promises';
import { defaultVersion } from '../../shared/catalog/releases.ts';
import type { Draft, NodeDraft } from '../../shared/spec/draft/draft.ts';
import { newDraft, withoutImpossibleRenewal } from '../../shared/spec/draft/new-draft.ts';
import type { Place } from '../../shared/spec/draft/place.ts';
import { specOf } from '../../shared/spec/draft/spec.ts';
import { importText } from '../../shared/spec/import/nodes.ts';
import { type Imported, named } from '../../shared/spec/import/rows.ts';
import { withSettings } from '../../shared/spec/import/with-settings.ts';
import type { Problem } from '../../shared/problems/problem.ts';
import { throwAll } from '../../shared/problems/problem.ts';
import { readHostList } from '../engine/use-cases/drafts.ts';
import { tableOf } from './columns.ts';
import type { Console } from './console.ts';
import { warnOfEndOfLife } from './end-of-life.ts';
import { importSummary } from './host-list.ts';
import { usualAddress } from '../../shared/spec/draft/document.ts';

const words = {
  en: {
    lead: 'A few questions, and the spec is written to a file. An empty answer means what is in brackets.',
    nodes: 'The hosts, one per line: ADDRESS NAME ROLE, such as 10.0.0.11 m1 master. An empty line ends the list.',
    masters: 'No host is named as a master, so the first ones are:',
    secrets: 'Passwords and keys in the list were not taken. You will be asked for them.',
    name: 'Name of the cluster',
    version: 'Kubernetes version',
    user: 'SSH user',
    auth: 'Log in with password, key or agent',
    key: 'Keys do not fit into a terminal: give them with --secrets FILE, by the names in the spec.',
    address: "A free address of the masters' network for the API",
    file: 'File for the spec',
    exists: 'This file exists already.',
    written: (path: string) => `The spec is in ${path}`,
  },
  zh: {
    lead: '回答几个问题后，配置会写入文件。直接回车即采用方括号中的值。',
    nodes: '主机，每行一台：地址 名称 角色，例如 10.0.0.11 m1 master。以空行结束。',
    masters: '没有主机标明为 master，因此取前几台：',
    secrets: '列表中的密码与密钥未被保存，需要时会询问。',
    name: '集群名称',
    version: 'Kubernetes 版本',
    user: 'SSH 用户',
    auth: '登录方式：password（密码）、key（密钥）、agent（代理）',
    key: '密钥无法在终端中输入：请用 --secrets 文件 提供，名称与配置中一致。',
    address: 'master 所在网段中的空闲 IP，用于访问 API',
    file: '配置文件',
    exists: '该文件已存在。',
    written: (path: string) => `配置已写入 ${path}`,
  },
};

/** A question about a field of the draft. An answer that `put` cannot use is asked for again. */
interface Question {
  readonly field: string;
  readonly asks: string;
  readonly usual: (draft: Draft) => string;
  readonly put: (draft: Draft, answer: string) => Draft | undefined;
}

type Known = { readonly list?: string | undefined; readonly kubernetes?: string | undefined };

/**
 * Asks a person for what a spec needs, and writes it to a new file. Each answer is checked at once. Returns the path of the file.
 * @param known a file with hosts in any format that the window imports, and the version of the bundle
 * @throws {ProblemError} `import.*`, `spec.*` if the file with hosts cannot be used
 */
export async function askForSpec(console: Console, known: Known, signal: AbortSignal): Promise<string> {
  const say = words[console.language];
  const ask = async (question: string, usual: string): Promise<string> =>
    (await console.line(`${question}${usual && ` [${usual}]`}: `, signal)).trim() || usual;
  console.note(say.lead);
  const hosts = known.list === undefined ? await typedHosts(console, signal) : await listedHosts(known.list, console, signal);
  let draft = known.kubernetes === undefined ? hosts : { ...hosts, kubernetes: known.kubernetes };
  for (const { field, asks, usual, put } of questionsFor(draft, known, say))
    for (let isAnswered = false; !isAnswered;) {
      const next = put(draft, await ask(asks, usual(draft)));
      const wrong = next ? problemsAt(next, (place) => place.node === undefined && place.field === field) : [];
      console.problems(wrong);
      isAnswered = next !== undefined && wrong.length === 0;
      if (next && isAnswered) draft = next;
    }
  draft = withoutImpossibleRenewal(draft);
  warnOfEndOfLife(console, draft.kubernetes);
  if (draft.access.auth === 'key') console.note(say.key);
  throwAll(problemsAt(draft, () => true));
  for (;;) {
    const path = await ask(say.file, `${draft.name}.yaml`);
    if (await isWritten(path, draft)) {
      console.note(say.written(path));
      return path;
    }
    console.note(say.exists);
  }
}

/** The questions that the hosts leave open. */
function questionsFor({ endpoint }: Draft, { kubernetes }: Known, say: (typeof words)['en']): readonly Question[] {
  return [
    { field: 'name', asks: say.name, usual: ({ name }) => name, put: (draft, name) => ({ ...draft, name }) },
    ...(kubernetes === undefined
      ? [
          {
            field: 'kubernetes',
            asks: say.version,
            usual: (draft: Draft) => draft.kubernetes || defaultVersion,
            put: (draft: Draft, version: string) => ({ ...draft, kubernetes: version }),
          },
        ]
      : []),
    {
      field: 'access.user',
      asks: say.user,
      usual: ({ access }) => access.user,
      put: ({ access, ...draft }, user) => {
        const become = user === 'root' ? 'none' : access.become === 'none' ? 'sudo' : access.become;
        return { ...draft, access: { ...access, user, become } };
      },
    },
    {
      field: 'access.auth',
      asks: say.auth,
      usual: ({ access }) => access.auth,
      put: ({ access, ...draft }, auth) =>
        auth === 'password' || auth === 'key' || auth === 'agent' ? { ...draft, access: { ...access, auth } } : undefined,
    },
    ...(usualAddress(endpoint.kind) !== ''
      ? []
      : [
          {
            field: 'endpoint.address',
            asks: say.address,
            usual: (draft: Draft) => draft.endpoint.address,
            put: (draft: Draft, address: string) => ({ ...draft, endpoint: { ...draft.endpoint, address } }),
          },
        ]),
  ];
}

/** Asks for the hosts until they can be used. */
async function typedHosts(console: Console, signal: AbortSignal): Promise<Draft> {
  const say = words[console.language];
  for (;;) {
    console.note(say.nodes);
    const imported = importText((await console.lines('> ', signal)).join('\n'));
    const draft = draftOf(imported, console);
    const wrong = problemsOf(imported, draft);
    console.problems(wrong);
    if (wrong.length === 0) return draft;
  }
}

/** The hosts of a file. @throws {ProblemError} `import.*`, `spec.*` */
async function listedHosts(path: string, console: Console, signal: AbortSignal): Promise<Draft> {
  const imported = await readHostList(path, signal);
  const draft = draftOf(imported, console);
  throwAll(problemsOf(imported, draft));
  return draft;
}

/** A draft with what a list says. Without a master in it, the first hosts are masters: three, or one. */
function draftOf(imported: Imported, console: Console): Draft {
  const { nodes, access, bastion, settings, secrets } = imported;
  const say = words[console.language];
  const masters = nodes.some(({ roles }) => roles !== 'worker') ? 0 : nodes.length < 3 ? 1 : 3;
  // the names that the import made up say "worker"
  const madeUp = new Set(imported.assumed.flatMap(({ why, nodes: names }) => (why === 'name' && masters > 0 ? names : [])));
  const chosen = named(
    nodes.map((node, i): NodeDraft => ({
      ...node,
      ...(i < masters && { roles: 'master' }),
      ...(madeUp.has(node.name) && { name: '' }),
    })),
  );
  const renamed = new Map(nodes.map(({ name }, i) => [name, chosen[i]?.name ?? name]));
  const promoted = new Set(nodes.slice(0, masters).map(({ name }) => name));
  const assumed = imported.assumed
    .map(({ why, nodes: names }) => ({
      why,
      nodes: names.filter((name) => why !== 'worker' || !promoted.has(name)).map((name) => renamed.get(name) ?? name),
    }))
    .filter(({ nodes: names }) => names.length > 0);
  for (const line of importSummary({ ...imported, nodes: chosen, assumed }, console.language)) console.note(line);
  if (secrets.length > 0) console.note(say.secrets);
  if (masters > 0 && nodes.length > 0) {
    console.note(say.masters);
    console.note(tableOf(chosen.slice(0, masters).map(({ name, address }) => [name, address])).trimEnd());
  }
  return {
    ...withSettings(newDraft('prod'), settings),
    nodes: chosen,
    ...(access && { access }),
    ...(bastion && { bastion }),
  };
}

/** What is wrong with a list of hosts: as it was written, or else in the spec. */
const problemsOf = ({ problems }: Imported, draft: Draft): readonly Problem[] =>
  problems.length > 0 ? problems : problemsAt(draft, ({ node }) => node !== undefined);

function problemsAt(draft: Draft, isMeant: (place: Place) => boolean): readonly Problem[] {
  const made = specOf(draft);
  return 'problems' in made ? made.problems.flatMap(({ problem, places }) => (places.some(isMeant) ? [problem] : [])) : [];
}

/** Writes the spec of a draft without problems; false if the file exists. */
async function isWritten(path: string, draft: Draft): Promise<boolean> {
  const made = specOf(draft);
  if ('problems' in made) return false;
  try {
    await writeFile(path, made.text, { flag: 'wx' });
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EEXIST') return false;
    throw error;
  }
}
