import type { Format } from '../../model/format.ts';
import { kind, list } from '../../problems/define.ts';
import { describeReason } from '../../problems/failure-reasons.ts';
import { fileKinds, type FileKind } from '../../problems/file-kinds.ts';
import { formatsEn, formatsZh } from '../../problems/formats.ts';

/** A place in an imported file: a line number, a cell (`B7`), or a path (`spec.hosts[2]`). */
const at = (place: string) => (/^\d+$/.test(place) ? `line ${place}` : /^[A-Z]{1,3}\d+$/.test(place) ? `cell ${place}` : place);
const atZh = (place: string) =>
  /^\d+$/.test(place) ? `第 ${place} 行` : /^[A-Z]{1,3}\d+$/.test(place) ? `单元格 ${place}` : place;

/** Problems with an imported list of nodes. Values that may be secrets are never shown. */
export const importProblems = {
  'import.too-large': kind<{ size: number; limit: number; what: 'text' | 'file' | 'nodes' | 'columns' }>({
    retry: false,
    en: (p) => ({
      what: 'The node list is too large',
      found: { text: `${p.size} characters`, file: `${p.size} bytes`, nodes: `${p.size} nodes`, columns: `${p.size} columns` }[
        p.what
      ],
      expected: `at most ${p.limit}`,
      remedies: ['Check that this is the right file', 'Remove rows that are not nodes'],
    }),
    zh: (p) => ({
      what: '列表过大',
      found: { text: `${p.size} 个字符`, file: `${p.size} 字节`, nodes: `${p.size} 个节点`, columns: `${p.size} 列` }[p.what],
      expected: `最多 ${p.limit}`,
      remedies: ['检查是否选对了文件', '删除与节点无关的内容'],
    }),
  }),
  'import.unreadable': kind<{ at: string; reason: string }>({
    retry: false,
    en: (p) => ({
      what: 'The node list cannot be read',
      found: p.at === '' ? describeReason(p.reason, 'en') : `${at(p.at)}: ${describeReason(p.reason, 'en')}`,
      expected: 'a table, a workbook (.xlsx), an Ansible inventory, or the configuration of another installer',
      remedies: ['Check the file, or paste the nodes as a table: name, address, role'],
    }),
    zh: (p) => ({
      what: '无法读取节点列表',
      found: p.at === '' ? describeReason(p.reason, 'zh') : `${atZh(p.at)}：${describeReason(p.reason, 'zh')}`,
      expected: '表格、工作簿（.xlsx）、Ansible 清单或其他安装工具的配置',
      remedies: ['检查文件，或以表格形式粘贴节点：名称、地址、角色'],
    }),
  }),
  'import.no-nodes': kind<{ rows: number }>({
    retry: false,
    en: (p) => ({
      what: 'There are no nodes in the list',
      found: `${p.rows} rows with an address`,
      expected: 'at least one node, such as: master01 10.0.0.11 master',
      remedies: ['Check the pasted text; try adding a header row with the columns name, address and role'],
    }),
    zh: (p) => ({
      what: '列表中没有节点',
      found: `${p.rows} 行包含地址`,
      expected: '至少一个节点，例如：master01 10.0.0.11 master',
      remedies: ['检查复制的内容；带有 名称、地址、角色 的表头有助于识别'],
    }),
  }),
  'import.value': kind<{ at: string; found: string; format: Format }>({
    retry: false,
    en: (p) => ({
      what: 'Invalid value in the node list',
      found: `${at(p.at)}: ${p.found}`,
      expected: formatsEn[p.format],
      remedies: [`Correct ${at(p.at)}`],
    }),
    zh: (p) => ({
      what: '列表中的值不符合要求',
      found: `${atZh(p.at)}：${p.found}`,
      expected: formatsZh[p.format],
      remedies: [`更正${atZh(p.at)}`],
    }),
  }),
  'import.role': kind<{ at: string; found: string }>({
    retry: false,
    en: (p) => ({
      what: 'Unknown role in the node list',
      found: `${at(p.at)}: ${p.found}`,
      expected: 'master, worker, etcd, or several (master,worker)',
      remedies: ['Correct the role; until then the node is treated as a worker'],
    }),
    zh: (p) => ({
      what: '列表中有无法识别的角色',
      found: `${atZh(p.at)}：${p.found}`,
      expected: 'master、worker、etcd，或其中多个（master,worker）',
      remedies: ['请更正；在此之前该节点按 worker 处理'],
    }),
  }),
  // `why`: the range is malformed (`form`), too long (`many`), or differs in length from another in its row (`counts`)
  'import.range': kind<{ at: string; found: string; why: 'form' | 'many' | 'counts'; limit: number }>({
    retry: false,
    en: (p) => ({
      what: 'A range in the list cannot be expanded',
      found: `${at(p.at)}: ${p.found}`,
      expected: {
        form: 'a range such as 10.0.0.11-13 or node[01-20], the smaller number first',
        many: `at most ${p.limit} nodes`,
        counts: 'as many names as addresses in one row',
      }[p.why],
      remedies: ['Correct the range, or write one row for each node'],
    }),
    zh: (p) => ({
      what: '列表中的范围无法展开',
      found: `${atZh(p.at)}：${p.found}`,
      expected: {
        form: '形如 10.0.0.11-13 或 node[01-20] 的范围，较小的数在前',
        many: `最多 ${p.limit} 个节点`,
        counts: '同一行中名称与地址的数量相同',
      }[p.why],
      remedies: ['更正范围，或每个节点写一行'],
    }),
  }),
  'import.not-understood': kind<{ at: string }>({
    retry: false,
    en: (p) => ({
      what: 'Part of the node list could not be parsed and was ignored',
      found: `${at(p.at)} (not shown: it may be a secret)`,
      expected: 'a header that names the columns: name, address, port, role, user, password',
      remedies: ['Add a header row, or type missing values into the table'],
    }),
    zh: (p) => ({
      what: '列表中有无法识别的内容，已忽略',
      found: `${atZh(p.at)}（不显示内容：可能是机密）`,
      expected: '标明各列的表头：名称、地址、端口、角色、用户名、密码',
      remedies: ['添加表头，或在表格中补充缺少的内容'],
    }),
  }),
  'import.column-unknown': kind<{ at: string; found: string }>({
    retry: false,
    en: (p) => ({
      what: 'An unknown column in the node list was ignored',
      found: `${at(p.at)}: ${p.found}`,
      expected: 'columns such as name, address, port, role, user, password, labels',
      remedies: ['If the column is needed, rename it to one of the expected names'],
    }),
    zh: (p) => ({
      what: '列表中有无法识别的列，已忽略',
      found: `${atZh(p.at)}：${p.found}`,
      expected: '名称、地址、端口、角色、用户名、密码、标签等列',
      remedies: ['如需要该列，请修改列名'],
    }),
  }),
  'import.key-file': kind<{ at: string; path: string }>({
    retry: false,
    en: (p) => ({
      what: 'The private key is in a separate file',
      found: `${at(p.at)}: ${p.path}`,
      expected: "the key in this cluster's vault",
      remedies: [`Paste the contents of ${p.path} as the SSH private key`],
    }),
    zh: (p) => ({
      what: '私钥在单独的文件中',
      found: `${atZh(p.at)}：${p.path}`,
      expected: '私钥保存在本集群的凭据库中',
      remedies: [`将 ${p.path} 的内容填入登录私钥`],
    }),
  }),
  'import.encrypted': kind<{ at: string }>({
    retry: false,
    en: (p) => ({
      what: 'A value that is encrypted or templated by Ansible was ignored',
      found: at(p.at),
      expected: 'a plain value',
      remedies: ['Enter the value manually; passwords are stored directly in the vault'],
    }),
    zh: (p) => ({
      what: '有一个值由 Ansible 加密或计算得出，已忽略',
      found: atZh(p.at),
      expected: '普通的值',
      remedies: ['请手动输入：密码会直接存入凭据库'],
    }),
  }),
  'import.refused': kind<{ kind: FileKind }>({
    retry: false,
    en: ({ kind }) => ({
      what: 'This is not a list of nodes',
      found: fileKinds[kind].name.en,
      expected: 'a table, a workbook (.xlsx), an Ansible inventory, or the configuration of another installer',
      remedies: [fileKinds[kind].remedy?.en ?? 'Paste the nodes as a table: name, address, role'],
    }),
    zh: ({ kind }) => ({
      what: '这不是节点清单',
      found: fileKinds[kind].name.zh,
      expected: '表格、工作簿（.xlsx）、Ansible 清单或其他安装工具的配置',
      remedies: [fileKinds[kind].remedy?.zh ?? '以表格形式粘贴节点：名称、地址、角色'],
    }),
  }),
  'import.address-columns': kind<{ columns: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Several columns could have the nodes’ addresses',
      found: list(p.columns),
      expected: 'one column with the addresses for SSH',
      remedies: [
        { ui: 'Choose the column with the SSH addresses', cli: 'Name that column “SSH address”, and delete the others' },
      ],
    }),
    zh: (p) => ({
      what: '有多列都可能是节点的地址',
      found: list(p.columns, '、'),
      expected: '只有一列是 SSH 地址',
      remedies: [{ ui: '请选择 SSH 地址所在的列', cli: '请将该列命名为“SSH地址”，并删除其余各列' }],
    }),
  }),
  'import.no-address': kind<{ nodes: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Some nodes have no address',
      found: list(p.nodes),
      expected: 'an IPv4 address for each node; host names are not resolved',
      remedies: ['Type the addresses into the table'],
    }),
    zh: (p) => ({
      what: '部分节点没有地址',
      found: list(p.nodes, '、'),
      expected: '每个节点一个 IPv4 地址：不解析主机名',
      remedies: ['在表格中填入地址'],
    }),
  }),
  'import.open-quote': kind<{ line: number }>({
    retry: false,
    en: (p) => ({
      what: 'A quote in the node list is not closed',
      found: `in line ${p.line}, a cell begins with a quote and does not end with one`,
      expected: 'a closing quote at the end of the cell',
      remedies: ['If the quote belongs to the value, double it and put the value in quotes: "abc becomes """abc"'],
    }),
    zh: (p) => ({
      what: '节点清单中有引号未闭合',
      found: `第 ${p.line} 行有单元格以引号开头，但未以引号结尾`,
      expected: '单元格末尾的闭合引号',
      remedies: ['如果引号是值的一部分，请将其写两次，并给整个值加上引号："abc 写作 """abc"'],
    }),
  }),
  'import.encoding': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'Some characters in the node list are garbled',
      found: 'the text was read with the wrong encoding',
      expected: 'UTF-8, UTF-16 or GB18030',
      remedies: ['Open the file itself instead of pasting it, or save it as CSV UTF-8'],
    }),
    zh: () => ({
      what: '清单中的部分文字已丢失',
      found: '文本以错误的编码读取',
      expected: 'UTF-8、UTF-16 或 GB18030',
      remedies: ['直接打开文件而不是粘贴，或另存为“CSV UTF-8”'],
    }),
  }),
};
