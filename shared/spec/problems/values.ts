import { kind, list } from '../../problems/define.ts';
import { fileKinds, type FileKind } from '../../problems/file-kinds.ts';

const unusableDirectoryReasons = {
  volatile: {
    en: 'is temporary storage and does not survive a reboot',
    zh: '最迟在主机下次启动时清空',
  },
  system: { en: 'belongs to the operating system', zh: '属于操作系统' },
  shared: { en: 'overlaps another data directory of the cluster', zh: '与集群的其他数据目录相同或互相嵌套' },
} as const;

/**
 * Problems with spec values that are well-formed but unusable. `path` is the setting's path, such as `storage.etcd`. A text may
 * have one variant for the CLI and another for the UI.
 */
export const specValueProblems = {
  'spec.address-reserved': kind<{ path: string; address: string }>({
    retry: false,
    en: (p) => ({
      what: 'This address cannot be assigned to a host',
      found: `${p.path}: ${p.address}`,
      expected: 'a unicast address: not in 0.0.0.0/8 or 127.0.0.0/8, and below 224.0.0.0',
      remedies: [`Correct ${p.path}`],
    }),
    zh: (p) => ({
      what: '该地址不能分配给主机',
      found: `${p.path}：${p.address}`,
      expected: '网络中的普通地址，不属于 0.0.0.0/8、127.0.0.0/8 以及 224.0.0.0 以上',
      remedies: [`更正 ${p.path}`],
    }),
  }),
  'spec.port-taken': kind<{ path: string; port: number; component: string }>({
    retry: false,
    en: (p) => ({
      what: 'Two components need the same port',
      found: `${p.path}: ${p.port}, which ${p.component} listens on`,
      expected: 'a port that no other component of the cluster uses',
      remedies: [`Choose another ${p.path}`],
    }),
    zh: (p) => ({
      what: '端口冲突',
      found: `${p.path}：${p.port}，已由 ${p.component} 使用`,
      expected: '集群其他组件未使用的端口',
      remedies: [`为 ${p.path} 选用其他端口`],
    }),
  }),
  // a data directory is volatile, a system directory, or overlaps another one
  'spec.directory-unfit': kind<{ path: string; directory: string; why: keyof typeof unusableDirectoryReasons }>({
    retry: false,
    en: (p) => ({
      what: 'This directory cannot be used for data',
      found: `${p.path}: ${p.directory}, which ${unusableDirectoryReasons[p.why].en}`,
      expected: 'a separate, persistent directory, such as /data/etcd',
      remedies: [`Choose another ${p.path}`],
    }),
    zh: (p) => ({
      what: '该目录不能用于存放数据',
      found: `${p.path}：${p.directory}，${unusableDirectoryReasons[p.why].zh}`,
      expected: '独立且持久的目录，例如 /data/etcd',
      remedies: [`为 ${p.path} 另选目录`],
    }),
  }),
  'spec.empty': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'A field in the spec has no value',
      found: `${p.path}: (empty)`,
      expected: 'a value, or the field omitted so that the default applies',
      remedies: [`Remove the line \`${p.path}:\`, or give it a value`],
    }),
    zh: (p) => ({
      what: '配置中有一项没有内容',
      found: `${p.path}：（空）`,
      expected: '填写内容，或删除该行以使用默认值',
      remedies: [`删除 \`${p.path}:\` 一行，或填写其内容`],
    }),
  }),
  // the file has another format, such as an Ansible inventory
  'spec.other-tool': kind<{ kind: FileKind }>({
    retry: false,
    en: ({ kind }) => ({
      what: 'This file is not a Barque cluster spec',
      found: fileKinds[kind].name.en,
      expected: { cli: 'a Barque spec: `barque spec example` prints an example', ui: 'a Barque spec' },
      remedies: [
        fileKinds[kind].remedy === undefined
          ? { cli: 'Generate a spec from this file: barque spec new FILE', ui: 'On the “Nodes” page, click “Import”' }
          : 'Use the cluster’s spec file',
      ],
    }),
    zh: ({ kind }) => ({
      what: '该文件不是 Barque 的集群配置',
      found: fileKinds[kind].name.zh,
      expected: { cli: '集群配置：`barque spec example` 可打印一份示例', ui: 'Barque 的集群配置' },
      remedies: [
        fileKinds[kind].remedy === undefined
          ? { cli: '用其中的主机生成配置：barque spec new 文件', ui: '在“节点”页面选择“导入”' }
          : '请使用集群的配置文件',
      ],
    }),
  }),
  'spec.version-unknown': kind<{ version: string; known: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Barque does not support this version of Kubernetes',
      found: `kubernetes.version: ${p.version}`,
      expected: `a version that a bundle can be built for: ${p.known.join(' to ')}`,
      remedies: ['Choose another version (`kubernetes.version`)'],
    }),
    zh: (p) => ({
      what: 'Barque 不支持该 Kubernetes 版本',
      found: `kubernetes.version：${p.version}`,
      expected: `可制作离线包的版本：${p.known.join(' 至 ')}`,
      remedies: ['选择其他版本（`kubernetes.version`）'],
    }),
  }),
  'spec.end-of-life': kind<{ version: string; ended: string; supported?: string }>({
    retry: false,
    en: (p) => ({
      what: `Kubernetes ${p.version} is out of upstream support and gets no more security fixes`,
      found: `end of life on ${p.ended}`,
      expected: 'a supported version',
      remedies: [p.supported ? `For a new cluster, choose ${p.supported}` : 'For a new cluster, use a newer release of Barque'],
    }),
    zh: (p) => ({
      what: `Kubernetes ${p.version} 已停止上游维护，不再有安全修复`,
      found: `维护已于 ${p.ended} 结束`,
      expected: '仍在维护的版本',
      remedies: [p.supported ? `新建集群请选择 ${p.supported}` : '新建集群请使用更新版本的 Barque'],
    }),
  }),
  // an override in `merge` contradicts the spec's own `settings`
  'spec.merge-differs': kind<{ path: string; settings: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'A configuration override conflicts with another field of the spec',
      found: `${p.path} conflicts with ${list(p.settings)}`,
      expected:
        'the value set only in the spec’s dedicated field, because other components read that field and ignore the override',
      remedies: [`Remove ${p.path}, and change ${list(p.settings.map((one) => `\`${one}\``))} instead`],
    }),
    zh: (p) => ({
      what: 'merge 中的设置与配置的其他字段冲突',
      found: `${p.path} 与 ${list(p.settings, '、')} 不一致`,
      expected: '每项内容只写一次：集群的其他部分以配置自身的设置为准',
      remedies: [
        `删除 ${p.path}，改为修改 ${list(
          p.settings.map((one) => `\`${one}\``),
          '、',
        )}`,
      ],
    }),
  }),
};
