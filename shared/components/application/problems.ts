import { kind, list, type SamplesOf } from '../../problems/define.ts';

const gpuParts = {
  driver: {
    en: ['NVIDIA’s driver is not loaded', 'Install NVIDIA’s driver, and check it with `nvidia-smi`. Barque installs no drivers'],
    zh: ['未加载 NVIDIA 驱动', '安装 NVIDIA 驱动，并用 `nvidia-smi` 检查。Barque 不安装驱动'],
  },
  toolkit: {
    en: ['NVIDIA’s container toolkit is missing', 'Install the package nvidia-container-toolkit-base'],
    zh: ['缺少 NVIDIA Container Toolkit', '安装软件包 nvidia-container-toolkit-base'],
  },
  cdi: {
    en: ['No CDI file describes the GPUs', 'Run `nvidia-ctk cdi generate --output=/etc/cdi/nvidia.yaml`'],
    zh: ['没有描述 GPU 的 CDI 文件', '执行 `nvidia-ctk cdi generate --output=/etc/cdi/nvidia.yaml`'],
  },
} as const;

/** What add-ons find wrong with their secrets and their nodes. */
export const addOnProblems = {
  'add-on.secret-invalid': kind<{ name: string; form: 'url' | 'line' }>({
    retry: false,
    en: (p) => ({
      what: `The secret ${p.name} cannot be used`,
      found: 'another value (not shown)',
      expected: `${p.form === 'url' ? 'an address that begins with http:// or https://' : 'one line of text'}, of at most 2,000 characters`,
      remedies: [
        { cli: `Pass the right value of ${p.name} with \`--secrets FILE\``, ui: 'Enter it again in the add-on’s settings' },
      ],
    }),
    zh: (p) => ({
      what: `凭据 ${p.name} 无法使用`,
      found: '其他内容（不显示）',
      expected: `${p.form === 'url' ? '以 http:// 或 https:// 开头的地址' : '一行文本'}，最多 2000 个字符`,
      remedies: [{ cli: `用 \`--secrets 文件\` 提供 ${p.name} 的正确值`, ui: '在附加组件的设置中重新填写' }],
    }),
  }),
  'add-on.kubelet-directories': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Velero needs the same kubelet directory on every node',
      found: list(p.paths),
      expected: 'one directory: Velero reads the volumes of pods below it',
      remedies: ['Give all nodes the same `storage`, or leave out the add-on'],
    }),
    zh: (p) => ({
      what: 'Velero 要求所有节点的 kubelet 目录相同',
      found: list(p.paths, '、'),
      expected: '同一个目录：Velero 从中读取 Pod 的存储卷',
      remedies: ['为所有节点设置相同的 `storage`，或不启用该附加组件'],
    }),
  }),
  'add-on.no-gpu-node': kind<{ label: string }>({
    retry: false,
    en: (p) => ({
      what: 'No node is labelled as having a GPU',
      found: `no node with the label ${p.label}`,
      expected: 'that label on each node with a GPU: the device plugin runs only there',
      remedies: [`Add ${p.label} to the \`labels\` of these nodes`],
    }),
    zh: (p) => ({
      what: '没有节点带有 GPU 标签',
      found: `没有节点带有标签 ${p.label}`,
      expected: '每个带 GPU 的节点都有该标签：设备插件只在这些节点上运行',
      remedies: [`在这些节点的 \`labels\` 中添加 ${p.label}`],
    }),
  }),
  'add-on.gpu-not-ready': kind<{ part: keyof typeof gpuParts; paths: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: gpuParts[p.part].en[0],
      found: `no ${list(p.paths, ' or ')}`,
      expected: 'the driver, the container toolkit and a CDI file on each node with a GPU',
      remedies: [gpuParts[p.part].en[1]],
    }),
    zh: (p) => ({
      what: gpuParts[p.part].zh[0],
      found: `没有 ${list(p.paths, ' 或 ')}`,
      expected: '每个带 GPU 的节点都有驱动、Container Toolkit 和 CDI 文件',
      remedies: [gpuParts[p.part].zh[1]],
    }),
  }),
};

export const addOnSamples: SamplesOf<typeof addOnProblems> = {
  'add-on.secret-invalid': [
    { name: 'alerts.webhook', form: 'url' },
    { name: 'velero.secret-key', form: 'line' },
  ],
  'add-on.kubelet-directories': [{ paths: ['/var/lib/kubelet', '/data/kubelet'] }],
  'add-on.no-gpu-node': [{ label: 'nvidia.com/gpu.present=true' }],
  'add-on.gpu-not-ready': [
    { part: 'driver', paths: ['/proc/driver/nvidia/version'] },
    { part: 'toolkit', paths: ['/usr/bin/nvidia-ctk'] },
    { part: 'cdi', paths: ['/etc/cdi/nvidia.yaml', '/var/run/cdi/nvidia.yaml'] },
  ],
};
