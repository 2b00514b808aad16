import { practiceLabels } from '../bundle/practice/labels.ts';
import type { Language } from '../model/language.ts';
import { markdownCell } from '../model/text/markdown.ts';

export interface ReadmeContent {
  readonly cluster: string;
  /** Whether the cluster is simulated. */
  readonly practice?: boolean | undefined;
  readonly endpoint: string;
  /** Whether the export contains private keys. */
  readonly keys: boolean;
  /** Whether the export contains the admin key as a PKCS#12 file, which needs a passphrase. */
  readonly pkcs12: boolean;
  /** Whether the export also contains etcd's certificates under cfssl-style names (`ca.pem`, `peer.pem`). */
  readonly classic: boolean;
}

/** The README of an export, in Markdown: its files, their purpose, and the risk of private keys. */
export function readmeText(content: ReadmeContent, language: Language): string {
  const { title, intro, list, keys, check } = messages[language];
  return `${[
    `# ${title(markdownCell(content.cluster))}`,
    ...(content.practice === true ? [`**${practiceLabels[language].note}**`] : []),
    intro(content.endpoint),
    list(content)
      .map((line) => `- ${line}`)
      .join('\n'),
    content.keys ? keys.with : keys.without,
    check,
  ].join('\n\n')}\n`;
}

const messages = {
  en: {
    title: (cluster: string) => `Export of the cluster ${cluster}`,
    intro: (endpoint: string) => `Written by Barque. The Kubernetes API of this cluster answers at ${endpoint}.`,
    list: ({ keys, pkcs12, classic }: ReadmeContent) => [
      '`report.en.html`, `report.zh.html`: the report on the cluster, its certificates and its runs; the same as Markdown in `report.en.md` and `report.zh.md`',
      '`topology.en.svg`, `topology.zh.svg`: a diagram of the cluster topology',
      '`shutdown.en.docx`, `shutdown.zh.docx`, also as `.md`: printable instructions for shutting down and starting the cluster',
      '`cluster.yaml`: the specification that the cluster was built from',
      '`kubeadm/NODE/etc/kubernetes`: the certificates of each master, in the directory layout of kubeadm',
      ...(classic
        ? [
            '`etcd-pem/NODE/etc/kubernetes/pki/etcd`: the certificates of etcd as `ca.pem`, `client.pem`, `server.pem` and `peer.pem`',
          ]
        : []),
      ...(keys
        ? [
            "`kubeconfig/admin.conf`: the administrator's kubeconfig",
            '`values`: the certificates and keys that a plan reads if it was exported as a shell script before the deployment',
          ]
        : []),
      ...(pkcs12
        ? ["`kubeconfig/admin.p12`: the administrator's certificate and key as PKCS#12, opened by the passphrase of this export"]
        : []),
      '`hosts/NODE`: the configuration files that were written to each node, by their paths there',
      '`journals`: what happened in each run, one event per line (JSON)',
      '`SHA256SUMS`: the checksum of every other file',
    ],
    keys: {
      with: '**This export holds private keys.** With the key of a CA anybody can make certificates that the cluster trusts, and be its administrator, until every node has new CAs. Keep it encrypted, where only administrators can read it.',
      without: 'This export holds no private key and no password. It gives no access to the cluster.',
    },
    check: 'To check the files: `sha256sum --check SHA256SUMS`.',
  },
  zh: {
    title: (cluster: string) => `集群 ${cluster} 的导出内容`,
    intro: (endpoint: string) => `由 Barque 生成。此集群的 Kubernetes API 地址为 ${endpoint}。`,
    list: ({ keys, pkcs12, classic }: ReadmeContent) => [
      '`report.zh.html`、`report.en.html`：关于集群、证书与执行记录的报告；Markdown 版本为 `report.zh.md`、`report.en.md`',
      '`topology.zh.svg`、`topology.en.svg`：集群拓扑图',
      '`shutdown.zh.docx`、`shutdown.en.docx`（另有 `.md`）：集群停机与启动的步骤，可打印后张贴在机柜上',
      '`cluster.yaml`：建成集群所用的配置',
      '`kubeadm/节点/etc/kubernetes`：按 kubeadm 命名的证书，目录与各 master 上一致',
      ...(classic
        ? ['`etcd-pem/节点/etc/kubernetes/pki/etcd`：etcd 的证书，命名为 `ca.pem`、`client.pem`、`server.pem`、`peer.pem`']
        : []),
      ...(keys ? ['`kubeconfig/admin.conf`：管理员的 kubeconfig', '`values`：证书与私钥，供部署前导出的计划脚本按名称读取'] : []),
      ...(pkcs12 ? ['`kubeconfig/admin.p12`：管理员的证书与私钥（PKCS#12），用本次导出的口令打开'] : []),
      '`hosts/节点`：写入各节点的配置文件，按其在节点上的路径存放',
      '`journals`：每次执行的过程，每行一个事件（JSON）',
      '`SHA256SUMS`：其他所有文件的校验和',
    ],
    keys: {
      with: '**本次导出包含私钥。** 持有 CA 私钥的人可以签发集群信任的证书，从而成为集群管理员，直到所有节点都更换 CA 为止。请加密保存，并只交给可以拥有此权限的人。',
      without: '本次导出不含任何私钥或密码，仅凭这些内容无法操作集群。',
    },
    check: '校验文件：`sha256sum --check SHA256SUMS`。',
  },
} as const;
