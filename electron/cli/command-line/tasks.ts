import type { Words } from '../../../shared/model/language.ts';
import { operationDefinitions } from './operation-definitions.ts';

/** The headings of `barque --help`, each with the first words of its commands, in the order in which they are needed. */
export const tasks: readonly { readonly heading: Words; readonly commands: readonly string[] }[] = [
  {
    heading: { en: 'Prepare:', zh: '准备：' },
    commands: ['practice', 'spec', 'bundle', 'probe', 'doctor', 'ports', 'allowlist', 'images'],
  },
  { heading: { en: 'Deploy and change:', zh: '部署与变更：' }, commands: ['plan', 'apply', 'resume', 'verify', 'export'] },
  {
    heading: { en: 'Operate:', zh: '日常运维：' },
    commands: ['status', ...new Set(operationDefinitions.map(({ words }) => words.replace(/ .*/, '')))],
  },
  {
    heading: { en: 'Security and access:', zh: '安全与访问：' },
    commands: ['certs', 'kubeconfig', 'join-command', 'tokens', 'scan', 'vault', 'known-hosts'],
  },
  { heading: { en: 'Other:', zh: '其他：' }, commands: ['web', 'workspace', 'support', 'classic', 'completion'] },
];

const apply = 'barque apply -f cluster.yaml -b site.barque';
const deploying: Words = { en: `To deploy a cluster: ${apply}`, zh: `部署集群：${apply}` };
const adding: Words = {
  en: `To add a node, add it to the spec, then: ${apply}`,
  zh: `添加节点：先将其写入配置，再执行 ${apply}`,
};
const removing: Words = { en: 'To remove a node: barque node remove', zh: '移除节点：barque node remove' };
const deleting: Words = { en: 'To delete a cluster: barque reset --all', zh: '卸载集群：barque reset --all' };

/** What to do instead of a command that other installers have. */
export const hints: ReadonlyMap<string, Words> = new Map([
  ...['install', 'deploy', 'create', 'init'].map((words) => [words, deploying] as const),
  ...['node add', 'node join', 'add', 'join', 'scale'].map((words) => [words, adding] as const),
  ...['uninstall', 'delete', 'destroy'].map((words) => [words, deleting] as const),
  ['node delete', removing],
]);
