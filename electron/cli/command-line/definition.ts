import type { LocalizedText } from '../../../shared/model/language.ts';
import type { Console } from '../console.ts';
import type { Exit } from '../exit.ts';
import type { JsonLineType } from '../json-lines.ts';
import { type OptionDefinition, type OptionName, options } from './options.ts';

/** The raw arguments of an invocation: operands in order, and options by their long names. */
export interface RawArguments {
  readonly operands: readonly string[];
  readonly values: Readonly<Record<string, unknown>>;
  readonly passed?: readonly string[];
}

/**
 * What a command does with the only workspace that it finds, if it has neither `-f` nor `-w`.
 * - `read-only`: uses it.
 * - `confirms`: uses it on a terminal without `--yes`, because the command's own question names the cluster.
 * - `ask`: the same, but only after a question that names the cluster.
 * - `never`: does not look for one.
 */
export type Inference = 'read-only' | 'confirms' | 'ask' | 'never';

/** A command: its name, its options and its help. */
export interface CommandDefinition {
  /** The command's name, such as `certs renew`. */
  readonly commandName: string;
  readonly about: LocalizedText;
  readonly operand?: { readonly name: LocalizedText | string; readonly completes?: OptionDefinition['completes'] };
  /** Whether the operand may be left out, because it has a default or an option can replace it. */
  readonly operandOptional?: true;
  /** Whether all words after Barque's own options are for another program. */
  readonly passesArguments?: true;
  /** At least one of these options is required, unless the workspace is inferred. */
  readonly oneOf?: readonly OptionName[];
  /** By default `confirms` for a command that starts a run, and `ask` for any other. */
  readonly inference?: Inference;
  /** Whether the command prompts on a terminal if no option of `oneOf` is passed. */
  readonly promptsIfMissing?: true;
  /** All of these options are required. */
  readonly required?: readonly OptionName[];
  readonly options: readonly (OptionName | NamedOption)[];
  /** Present if it also works on an adopted cluster: its options that have an effect there, besides those for connecting. */
  readonly adopted?: readonly OptionName[] | 'all';
  /**
   * The line types that it prints with `--json`, besides problems and warnings; absent if it has no `--json`. `run` stands for
   * the events of a run.
   */
  readonly json?: readonly (JsonLineType | 'run')[];
  /** Two example invocations, without `barque`. */
  readonly examples: readonly [string, string];
  /** An additional explanation below the options. */
  readonly helpFooter?: LocalizedText;
  readonly run: (args: RawArguments, console: Console, signal: AbortSignal) => Promise<Exit>;
}

export function inferenceOf({ oneOf, inference, json }: Pick<CommandDefinition, 'oneOf' | 'inference' | 'json'>): Inference {
  if (!oneOf?.includes('workspace')) return 'never';
  return inference ?? (json?.includes('run') ? 'confirms' : 'ask');
}

export type NamedOption = OptionDefinition & { readonly name: string };

/** The options of a command with their names, in the order of the help. */
export const listCommandOptions = ({ options: accepted, json }: CommandDefinition): readonly NamedOption[] =>
  [...accepted, ...(json ? ['json' as const] : []), 'lang' as const].map((one) =>
    typeof one === 'string' ? { ...options[one], name: one } : one,
  );

/** Commands with the same first word. */
export interface CommandGroup {
  readonly word: string;
  readonly about: LocalizedText;
}

export const groups: readonly CommandGroup[] = [
  { word: 'spec', about: { en: 'create, print or validate a cluster spec', zh: '集群配置：新建、示例、检查' } },
  { word: 'app', about: { en: 'pack, install, update and roll back applications', zh: '打包、安装、更新和回滚应用' } },
  { word: 'node', about: { en: 'remove, replace, cordon, drain or uncordon nodes', zh: '移除、替换、停止调度、排空或恢复节点' } },
  { word: 'etcd', about: { en: 'defragment etcd, or move it off the masters', zh: '整理 etcd 碎片，或将其迁出 master' } },
  { word: 'certs', about: { en: 'list and renew certificates; extend or rotate the CAs', zh: '列出、续期证书；延期或轮换 CA' } },
  {
    word: 'tokens',
    about: { en: 'list or delete the bootstrap tokens for joining nodes', zh: '列出或删除节点加入集群所用的令牌' },
  },
  {
    word: 'workspace',
    about: { en: 'import, recover or sync a cluster’s workspace folder', zh: '导入、重建或同步集群的工作区' },
  },
  {
    word: 'vault',
    about: { en: 'encrypt, hand over or erase the stored passwords and private keys', zh: '密码与私钥：加密、移交、擦除' },
  },
  { word: 'known-hosts', about: { en: 'manage the trusted SSH host keys', zh: '管理已信任的 SSH 主机密钥' } },
  { word: 'images', about: { en: 'push images to your own registry', zh: '将镜像推送到自有镜像仓库' } },
  {
    word: 'bundle',
    about: {
      en: 'build, verify and sign bundles: one file with everything that an air-gapped site needs',
      zh: '制作、检查和签名离线包：用一个文件带入没有互联网的现场所需的全部内容',
    },
  },
];
