import { exportPassphraseLength, type PassphraseError } from '../model/passphrase.ts';
import { kind } from './define.ts';
import { describeReason } from './failure-reasons.ts';

const { shortest, longest } = exportPassphraseLength;

/** Problems with exports and with documents that are made from templates. */
export const documentProblems = {
  'document.template': kind<{ path: string; reasons: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The document template is invalid',
      found: `${p.path === '' ? 'built-in template' : p.path}: ${p.reasons.map((reason) => describeReason(reason, 'en')).join('; ')}`,
      expected: 'a Word document (.docx) whose tags, such as {cluster} and {#nodes} … {/nodes}, are all closed properly',
      remedies: ['Correct the template, using the built-in one as a reference', 'Omit the template to use the built-in one'],
    }),
    zh: (p) => ({
      what: '文档模板无法使用',
      found: `${p.path === '' ? 'Barque 自带模板' : p.path}：${p.reasons.map((reason) => describeReason(reason, 'zh')).join('；')}`,
      expected: 'Word 文档（.docx），其中的标记（如 {cluster}、{#nodes} … {/nodes}）成对且完整',
      remedies: ['以 Barque 自带模板为基础更正模板', '不指定模板，使用 Barque 自带模板'],
    }),
  }),
  'document.no-host': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'No host is reachable',
      found: 'no SSH login succeeded',
      expected: 'SSH access, to run the health check whose result goes on the document’s first page',
      remedies: ['Create the document again from a machine that can log in to the hosts'],
    }),
    zh: () => ({
      what: '未能连接任何主机',
      found: '没有一次 SSH 登录成功',
      expected: '为文档首页执行健康检查',
      remedies: ['在能连接主机的位置备好登录信息，重新生成文档'],
    }),
  }),
  'document.not-deployed': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'The deployment has not finished',
      found: 'the workspace has no record of a completed deployment',
      expected: 'a fully deployed cluster, since the document reports its health',
      remedies: ['Finish the deployment, and create the document again'],
    }),
    zh: () => ({
      what: '部署尚未完成',
      found: '没有部署完成的记录',
      expected: '已部署的集群，以便文档说明其健康状况',
      remedies: ['完成部署后重新生成文档'],
    }),
  }),
  'document.check-timeout': kind<{ seconds: number }>({
    retry: true,
    en: (p) => ({
      what: 'The health check timed out',
      found: `no result after ${p.seconds} s`,
      expected: 'a completed health check, whose result goes on the document’s first page',
      remedies: ['Check the network connection to the hosts and the load on the hosts, then create the document again'],
    }),
    zh: (p) => ({
      what: '健康检查超时',
      found: `${p.seconds} 秒后仍无结果`,
      expected: '为文档首页执行健康检查',
      remedies: ['检查到各主机的网络及其负载，然后重新生成文档'],
    }),
  }),
  'export.unwritable': kind<{ path: string; reason: string }>({
    retry: true,
    en: (p) => ({
      what: 'The file cannot be written',
      found: `${p.path}: ${describeReason(p.reason, 'en')}`,
      expected: 'a file path in an existing, writable directory with free space',
      remedies: [
        'Give the path of a file, not of a folder, or create the folder first',
        { cli: 'Choose another path (on the command line: --to)', ui: 'Choose another path' },
      ],
    }),
    zh: (p) => ({
      what: '无法将文件写到该位置',
      found: `${p.path}：${describeReason(p.reason, 'zh')}`,
      expected: '文件的路径，其所在文件夹已存在、有剩余空间，且当前用户可写',
      remedies: ['指定文件而不是文件夹，或先创建所在的文件夹', { cli: '选择其他位置（命令行中为 --to）', ui: '选择其他位置' }],
    }),
  }),
  'export.not-empty': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'The folder is not empty',
      found: `${p.path} already contains files`,
      expected: 'a new or an empty folder, so that no file is replaced',
      remedies: ['Choose another folder'],
    }),
    zh: (p) => ({
      what: '目标文件夹不为空',
      found: `${p.path} 中已有文件`,
      expected: '新建或空的文件夹，以免覆盖文件',
      remedies: ['选择其他文件夹'],
    }),
  }),
  'export.passphrase': kind<{ fault: PassphraseError }>({
    retry: false,
    en: ({ fault }) => ({
      what: 'This passphrase cannot be used for an export',
      found: {
        short: `fewer than ${shortest} characters`,
        long: `more than ${longest} characters, which 7-Zip does not accept`,
        characters: 'non-ASCII characters, which 7-Zip on Windows does not support in a passphrase',
      }[fault],
      expected: `${shortest} to ${longest} ASCII letters, digits, spaces or symbols`,
      remedies: ['Use several words (pinyin works too): such a passphrase is easier to remember and harder to guess'],
    }),
    zh: ({ fault }) => ({
      what: '此口令不能用于导出',
      found: {
        short: `少于 ${shortest} 个字符`,
        long: `超过 ${longest} 个字符，7-Zip 不支持`,
        characters: '含有 ASCII 以外的字符（如中文）：Windows 上的 7-Zip 用它打不开文件',
      }[fault],
      expected: `${shortest} 到 ${longest} 个英文字母、数字、空格或英文符号`,
      remedies: ['选用几个词语，例如用拼音书写：更容易记住，也更难猜到'],
    }),
  }),
};
