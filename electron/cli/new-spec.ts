import { writeFile } from 'node:fs/promises';
import { defaultVersion } from '../../shared/catalog/releases.ts';
import type { Draft, NodeDraft } from '../../shared/spec/draft/draft.ts';
import { newDraft, withoutImpossibleRenewal } from '../../shared/spec/draft/new-draft.ts';
import type { FieldLocation } from '../../shared/spec/draft/field-location.ts';
import { draftToSpec } from '../../shared/spec/draft/to-spec.ts';
import { importText } from '../../shared/spec/import/nodes.ts';
import { type ImportedHostList, withGeneratedNames } from '../../shared/spec/import/rows.ts';
import { applyImportedSettings } from '../../shared/spec/import/with-settings.ts';
import type { Problem } from '../../shared/problems/problem.ts';
import { throwAll } from '../../shared/problems/problem.ts';
import { readHostList } from '../engine/use-cases/drafts.ts';
import { formatTable } from './columns.ts';
import type { Console } from './console.ts';
import { warnIfEndOfLife } from './warnings.ts';
import { importSummary } from './host-list.ts';
import { defaultEndpointAddress } from '../../shared/spec/draft/document.ts';
import { hasRole } from '../../shared/spec/draft/row-roles.ts';

const messages = {
  en: {
    intro: 'Answer a few questions to create a spec file. Press Enter to accept the default in brackets.',
    nodes:
      'Enter the hosts, one per line: ADDRESS NAME ROLE, such as 10.0.0.11 m1 master. Roles: master, worker, etcd. An empty line ends the list.',
    masters: 'No host has the master role, so these hosts will be the masters:',
    secrets: 'Passwords and keys in the list were not imported. You will be asked for them.',
    name: 'Cluster name',
    version: 'Kubernetes version',
    user: 'SSH user',
    auth: 'Login method (password, key or agent)',
    key: 'Private keys cannot be entered at a prompt: pass them with --secrets FILE, using the secret names from the spec.',
    address: 'Virtual IP for the API (a free IP in the masters’ subnet)',
    file: 'Spec file name',
    exists: 'This file already exists.',
    written: (path: string) => `The spec was written to ${path}`,
  },
  zh: {
    intro: '回答几个问题后，配置会写入文件。直接回车即采用方括号中的值。',
    nodes: '主机，每行一台：地址 名称 角色，例如 10.0.0.11 m1 master。角色：master、worker、etcd。以空行结束。',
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

/** A prompt for a field of the draft. It is repeated if `apply` rejects the answer. */
interface Question {
  readonly field: string;
  readonly prompt: string;
  readonly defaultValue: (draft: Draft) => string;
  readonly apply: (draft: Draft, answer: string) => Draft | undefined;
}

type KnownInputs = { readonly list?: string | undefined; readonly kubernetes?: string | undefined };

/**
 * Prompts for the settings of a spec, validating each answer, and writes it to a new file. Returns the file's path.
 * @param known a host list in any format that the UI imports, and the bundle's Kubernetes version
 * @throws {ProblemError} `import.*`, `spec.*` if the host list is invalid
 */
export async function promptForSpec(console: Console, known: KnownInputs, signal: AbortSignal): Promise<string> {
  const msg = messages[console.language];
  const ask = async (question: string, defaultValue: string): Promise<string> =>
    (await console.line(`${question}${defaultValue && ` [${defaultValue}]`}: `, signal)).trim() || defaultValue;
  console.note(msg.intro);
  const hosts =
    known.list === undefined ? await promptForHosts(console, signal) : await readHostsFile(known.list, console, signal);
  let draft = known.kubernetes === undefined ? hosts : { ...hosts, kubernetes: known.kubernetes };
  for (const { field, prompt, defaultValue, apply } of buildQuestions(draft, known, msg))
    for (let isAnswered = false; !isAnswered;) {
      const next = apply(draft, await ask(prompt, defaultValue(draft)));
      const problems = next ? findProblemsAt(next, (location) => location.node === undefined && location.field === field) : [];
      console.problems(problems);
      isAnswered = next !== undefined && problems.length === 0;
      if (next && isAnswered) draft = next;
    }
  draft = withoutImpossibleRenewal(draft);
  warnIfEndOfLife(console, draft.kubernetes);
  if (draft.access.auth === 'key') console.note(msg.key);
  throwAll(findProblemsAt(draft, () => true));
  for (;;) {
    const path = await ask(msg.file, `${draft.name}.yaml`);
    if (await writeNewSpec(path, draft)) {
      console.note(msg.written(path));
      return path;
    }
    console.note(msg.exists);
  }
}

/** The prompts for the settings that the host list does not provide. */
function buildQuestions({ endpoint }: Draft, { kubernetes }: KnownInputs, msg: (typeof messages)['en']): readonly Question[] {
  return [
    { field: 'name', prompt: msg.name, defaultValue: ({ name }) => name, apply: (draft, name) => ({ ...draft, name }) },
    ...(kubernetes === undefined
      ? [
          {
            field: 'kubernetes',
            prompt: msg.version,
            defaultValue: (draft: Draft) => draft.kubernetes || defaultVersion,
            apply: (draft: Draft, version: string) => ({ ...draft, kubernetes: version }),
          },
        ]
      : []),
    {
      field: 'access.user',
      prompt: msg.user,
      defaultValue: ({ access }) => access.user,
      apply: ({ access, ...draft }, user) => {
        const become = user === 'root' ? 'none' : access.become === 'none' ? 'sudo' : access.become;
        return { ...draft, access: { ...access, user, become } };
      },
    },
    {
      field: 'access.auth',
      prompt: msg.auth,
      defaultValue: ({ access }) => access.auth,
      apply: ({ access, ...draft }, auth) =>
        auth === 'password' || auth === 'key' || auth === 'agent' ? { ...draft, access: { ...access, auth } } : undefined,
    },
    ...(defaultEndpointAddress(endpoint.kind) !== ''
      ? []
      : [
          {
            field: 'endpoint.address',
            prompt: msg.address,
            defaultValue: (draft: Draft) => draft.endpoint.address,
            apply: (draft: Draft, address: string) => ({ ...draft, endpoint: { ...draft.endpoint, address } }),
          },
        ]),
  ];
}

/** Prompts for the hosts until the list is valid. */
async function promptForHosts(console: Console, signal: AbortSignal): Promise<Draft> {
  const msg = messages[console.language];
  for (;;) {
    console.note(msg.nodes);
    const imported = importText((await console.lines('> ', signal)).join('\n'));
    const draft = buildDraft(imported, console);
    const problems = findHostProblems(imported, draft);
    console.problems(problems);
    if (problems.length === 0) return draft;
  }
}

/** Imports the hosts from a file. @throws {ProblemError} `import.*`, `spec.*` */
async function readHostsFile(path: string, console: Console, signal: AbortSignal): Promise<Draft> {
  const imported = await readHostList(path, signal);
  const draft = buildDraft(imported, console);
  throwAll(findHostProblems(imported, draft));
  return draft;
}

/** Builds a draft from an imported list. If it names no master, the first three workers (or the first one) become masters. */
function buildDraft(imported: ImportedHostList, console: Console): Draft {
  const { nodes, access, bastion, settings, secrets } = imported;
  const msg = messages[console.language];
  const workers = nodes.filter(({ roles }) => roles === 'worker');
  const promotedRows = nodes.some((node) => hasRole(node, 'master')) ? [] : workers.slice(0, workers.length < 3 ? 1 : 3);
  const promoted = new Set(promotedRows.map(({ name }) => name));
  const isPromoted = ({ key }: NodeDraft) => promotedRows.some((row) => row.key === key);
  // the names that the import generated all say "worker"
  const generatedNames = new Set(
    imported.assumed.flatMap(({ why: reason, nodes: names }) => (reason === 'name' && promoted.size > 0 ? names : [])),
  );
  const finalNodes = withGeneratedNames(
    nodes.map((node): NodeDraft => ({
      ...node,
      ...(isPromoted(node) && { roles: 'master' }),
      ...(generatedNames.has(node.name) && { name: '' }),
    })),
  );
  const renamed = new Map(nodes.map(({ name }, i) => [name, finalNodes[i]?.name ?? name]));
  // a host that becomes a master is no longer reported as an assumed worker
  const assumed = imported.assumed
    .map(({ why: reason, nodes: names }) => ({
      why: reason,
      nodes: names.filter((name) => reason !== 'worker' || !promoted.has(name)).map((name) => renamed.get(name) ?? name),
    }))
    .filter(({ nodes: names }) => names.length > 0);
  for (const line of importSummary({ ...imported, nodes: finalNodes, assumed }, console.language)) console.note(line);
  if (secrets.length > 0) console.note(msg.secrets);
  if (promoted.size > 0) {
    console.note(msg.masters);
    console.note(formatTable(finalNodes.filter(isPromoted).map(({ name, address }) => [name, address])).trimEnd());
  }
  return {
    ...applyImportedSettings(newDraft('prod'), settings),
    nodes: finalNodes,
    ...(access && { access }),
    ...(bastion && { bastion }),
  };
}

/** The problems of a host list: import errors if there are any, otherwise node errors in the resulting spec. */
const findHostProblems = ({ problems }: ImportedHostList, draft: Draft): readonly Problem[] =>
  problems.length > 0 ? problems : findProblemsAt(draft, ({ node }) => node !== undefined);

function findProblemsAt(draft: Draft, matches: (location: FieldLocation) => boolean): readonly Problem[] {
  const result = draftToSpec(draft);
  return 'problems' in result
    ? result.problems.flatMap(({ problem, locations }) => (locations.some(matches) ? [problem] : []))
    : [];
}

/** Writes the spec of a valid draft; returns false if the file exists. */
async function writeNewSpec(path: string, draft: Draft): Promise<boolean> {
  const result = draftToSpec(draft);
  if ('problems' in result) return false;
  try {
    await writeFile(path, result.text, { flag: 'wx' });
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EEXIST') return false;
    throw error;
  }
}
