import writeWorkbook from 'write-excel-file/node';
import { columns, type TemplateColumn } from '../../../../shared/spec/import/table/columns.ts';
import type { Language } from '../../../../shared/model/language.ts';
import { onePageWide } from './workbook.ts';

interface ColumnHelp {
  readonly title: string;
  readonly description: string;
  readonly example: string;
}

const columnHelp: Readonly<Record<TemplateColumn, Readonly<Record<Language, ColumnHelp>>>> = {
  name: {
    en: { title: 'Name', description: 'The node name: lower-case letters, digits and -', example: 'master01' },
    zh: { title: '名称', description: '节点名称：小写字母、数字和 -', example: 'master01' },
  },
  address: {
    en: {
      title: 'Address',
      description: 'The IPv4 address for SSH; a range such as 10.0.0.11-13 stands for several nodes',
      example: '10.0.0.11',
    },
    zh: { title: '地址', description: 'SSH 可达的 IPv4 地址；10.0.0.11-13 这样的范围代表多个节点', example: '10.0.0.11' },
  },
  port: {
    en: { title: 'Port', description: 'The SSH port; defaults to 22', example: '22' },
    zh: { title: '端口', description: 'SSH 端口；留空为 22', example: '22' },
  },
  roles: {
    en: {
      title: 'Role',
      description:
        'master, worker, etcd, or several: master,worker. If no node has etcd, the masters run it; three tolerate the loss of one',
      example: 'master',
    },
    zh: {
      title: '角色',
      description: 'master、worker、etcd，或其中多个：master,worker。没有 etcd 节点时由 master 运行 etcd；三台可容忍一台故障',
      example: 'master',
    },
  },
  user: {
    en: { title: 'User', description: 'The SSH user; defaults to the user that is set for all nodes', example: 'root' },
    zh: { title: '用户名', description: '登录用户；留空则所有节点相同', example: 'root' },
  },
  password: {
    en: {
      title: 'Password',
      description: 'The SSH password. Anyone who has this file can read it, so it is safer to enter it later in Barque',
      example: '',
    },
    zh: { title: '密码', description: '建议留空、之后再输入：拿到本文件的人都能看到', example: '' },
  },
  becomePassword: {
    en: { title: 'Sudo password', description: 'Only needed if it differs from the SSH password', example: '' },
    zh: { title: 'sudo 密码', description: '仅在与登录密码不同时填写', example: '' },
  },
  nodeAddress: {
    en: {
      title: 'Node IP',
      description: 'The address that the cluster uses, if it differs from the SSH address (a second NIC, NAT)',
      example: '',
    },
    zh: { title: '节点 IP', description: '集群内部使用的地址，仅在不同时填写（第二块网卡、NAT）', example: '' },
  },
  interface: {
    en: { title: 'NIC', description: 'The NIC that has the node IP; detected if empty', example: 'eth0' },
    zh: { title: '网卡', description: '该地址所在的网卡；留空则自动识别', example: 'eth0' },
  },
  hostname: {
    en: { title: 'Hostname', description: 'The host name to set; unchanged if empty', example: '' },
    zh: { title: '主机名', description: '要设置的主机名；留空则保留原主机名', example: '' },
  },
  labels: {
    en: { title: 'Labels', description: 'key=value, separated by commas', example: 'disk=ssd' },
    zh: { title: '标签', description: 'key=value，以逗号分隔', example: 'disk=ssd' },
  },
  taints: {
    en: { title: 'Taints', description: 'key=value:effect, separated by commas', example: '' },
    zh: { title: '污点', description: 'key=value:effect，以逗号分隔', example: '' },
  },
  storageRoot: {
    en: {
      title: 'Data directory',
      description: 'Where the cluster keeps its data on this node; under /var/lib by default',
      example: '/data',
    },
    zh: { title: '数据目录', description: '集群在该节点上存放数据的目录；留空为 /var/lib 下', example: '/data' },
  },
};

const sheets = {
  en: { nodes: 'Nodes', about: 'About', head: ['Column', 'Meaning', 'Example'], file: 'barque-nodes.xlsx' },
  zh: { nodes: '节点', about: '说明', head: ['列', '含义', '示例'], file: 'barque-nodes.xlsx' },
} as const;

/** A column heading of the template, which the import recognises in the filled-in file. */
export const columnTitle = (column: TemplateColumn, language: Language): string => columnHelp[column][language].title;

/** A workbook for a customer to fill in: one sheet for the nodes, and one that explains the columns. */
export async function nodeTemplate(language: Language): Promise<{ name: string; content: Buffer }> {
  const { nodes, about, head, file } = sheets[language];
  const bold = (value: string) => ({ value, fontWeight: 'bold', backgroundColor: '#e8eef4' }) as const;
  const content = await writeWorkbook(
    [
      {
        sheet: nodes,
        data: [columns.map((column) => bold(columnTitle(column, language)))],
        columns: columns.map((column) => ({
          width: column === 'address' || column === 'labels' || column === 'taints' ? 24 : 16,
        })),
        stickyRowsCount: 1,
      },
      {
        sheet: about,
        data: [
          head.map(bold),
          ...columns.map((column) => {
            const { title, description, example } = columnHelp[column][language];
            return [title, description, example];
          }),
        ],
        columns: [{ width: 18 }, { width: 90 }, { width: 18 }],
      },
    ],
    onePageWide,
  ).toBuffer();
  return { name: file, content };
}
