import { kind, list } from '../../problems/define.ts';
import { describeReason } from '../../problems/failure-reasons.ts';

const mebibytes = (bytes: number): string => `${(bytes / 1024 ** 2).toFixed(1)} MiB`;
const valuesFile = (chart: string): string => `${chart.replace(/\.(tgz|tar\.gz)$/, '')}.values.yaml`;

const addImages = {
  en: [
    {
      cli: 'Rebuild the bundle with --image NAME:TAG for each image that you need',
      ui: 'Add each image that you need under “Additional images”',
    },
    'If the manifest or chart does not reference an image by that exact name, also list the image in the application’s `images` in the spec',
  ],
  zh: [
    { cli: '用 --image 名称:标签 指定需要的镜像，重新制作', ui: '把需要的镜像填入“更多镜像”，重新制作' },
    '如果清单或 chart 中没有完全相同的名称，还要写在配置中该应用的 `images` 里',
  ],
};

/** Problems with the manifests and charts that go into a bundle. The first four fail the build; the others are warnings. */
export const bundleApplicationProblems = {
  'build.manifest-invalid': kind<{ path: string; line: number; reason: string }>({
    retry: false,
    en: (p) => ({
      what: 'A manifest cannot be read',
      found: `${p.path}, line ${p.line}: ${describeReason(p.reason, 'en')}`,
      expected: 'YAML or JSON that kubectl can apply',
      remedies: [
        'Correct the file at or near this line',
        'To bundle the manifest as a plain file, give it another extension, such as .txt',
      ],
    }),
    zh: (p) => ({
      what: '清单无法读取',
      found: `${p.path} 第 ${p.line} 行：${describeReason(p.reason, 'zh')}`,
      expected: 'kubectl 可以应用的 YAML 或 JSON',
      remedies: ['更正该行或其附近的内容', '如果只需携带而无需读取，请改用其他扩展名，例如 .txt'],
    }),
  }),
  'build.manifest-too-large': kind<{ path: string; size: number; most: number }>({
    retry: false,
    en: ({ path, size, most: maxSize }) => ({
      what: 'The size of one manifest, or of all manifests combined, exceeds the limit',
      found: `${path}: ${mebibytes(size)}`,
      expected: `at most ${mebibytes(maxSize)}`,
      remedies: [
        'Split a single large file at a --- line, or bundle the application as a Helm chart',
        'To bundle a manifest as a plain file, give it another extension, such as .txt',
      ],
    }),
    zh: ({ path, size, most: maxSize }) => ({
      what: '单个清单或全部清单的总量过大',
      found: `${path}：${mebibytes(size)}`,
      expected: `不超过 ${mebibytes(maxSize)}`,
      remedies: ['单个文件过大时，请在 --- 处拆分；也可以改用 Helm chart', '如果只需携带而无需读取，请改用其他扩展名，例如 .txt'],
    }),
  }),
  'build.chart-invalid': kind<{ path: string; where: string; reason: string }>({
    retry: false,
    en: ({ path, where: errorLocation, reason }) => ({
      what: 'A Helm chart cannot be rendered, so its images cannot be determined',
      found: `${path} (${errorLocation}): ${describeReason(reason, 'en')}`,
      expected: 'a chart that Helm renders to Kubernetes objects',
      remedies: [
        `If the chart needs values, put them in ${valuesFile(path)}. That file is not bundled, and you can use placeholders for passwords`,
        'Otherwise fix the chart, or use a newer version of Helm',
      ],
    }),
    zh: ({ path, where: errorLocation, reason }) => ({
      what: 'Chart 无法渲染，因此无法识别其镜像',
      found: `${path}（${errorLocation}）：${describeReason(reason, 'zh')}`,
      expected: 'Helm 能渲染为 Kubernetes 对象的 chart',
      remedies: [
        `如果它需要 values，请写入 ${valuesFile(path)}。该文件不会放入离线包，密码可以用占位值`,
        '否则请更正 chart，或使用更新的 Helm',
      ],
    }),
  }),
  'build.same-name': kind<{ name: string }>({
    retry: false,
    en: (p) => ({
      what: 'Two different manifests or charts have the same name',
      found: p.name,
      expected: 'unique names, because the spec refers to manifests and charts by name',
      remedies: ['Rename one of the files', 'Include only one version of each chart'],
    }),
    zh: (p) => ({
      what: '两个不同的清单或 chart 同名',
      found: p.name,
      expected: '名称互不相同，因为配置按名称引用它们',
      remedies: ['重命名其中一个文件', '同一个 chart 只提供一个版本'],
    }),
  }),
  // a manifest or chart (`source`) mentions images outside its pod specs
  'build.image-candidates': kind<{ source: string; images: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Images that an application may use are missing from the bundle',
      found: `${p.source} mentions ${list(p.images)}`,
      expected: 'every image that the application needs at runtime',
      remedies: ["Compare these images with the vendor's list of images", ...addImages.en],
    }),
    zh: (p) => ({
      what: '应用可能启动的镜像不在离线包中',
      found: `${p.source} 中提到 ${list(p.images, '、')}`,
      expected: '应用在现场会启动的全部镜像',
      remedies: ['与厂商的镜像列表核对', ...addImages.zh],
    }),
  }),
  'build.operator-images': kind<{ source: string; kinds: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'An operator may use images that are not listed in its manifest or chart',
      found: `${p.source} defines ${list(p.kinds)} with an image field, but no image is set`,
      expected: 'every image that the application needs at runtime',
      remedies: ["Look up the default images in the vendor's documentation", ...addImages.en],
    }),
    zh: (p) => ({
      what: 'Operator 可能启动其清单或 chart 中没有写出的镜像',
      found: `${p.source} 中的 ${list(p.kinds, '、')} 带有与镜像有关的字段，但没有给出镜像`,
      expected: '应用在现场会启动的全部镜像',
      remedies: ['在厂商文档中查找默认镜像', ...addImages.zh],
    }),
  }),
  'build.helm-missing': kind<{ chart: string }>({
    retry: false,
    en: (p) => ({
      what: 'A chart’s images were not added to the bundle, because Helm is not installed on this machine',
      found: `the chart ${p.chart} was not rendered`,
      expected: 'helm in the PATH',
      remedies: [
        'Install Helm and rebuild the bundle',
        { cli: 'Or list the chart’s images with --image', ui: 'Or add the chart’s images under “Additional images”' },
        'If you add images manually, also list them in the chart’s `images` in the spec',
      ],
    }),
    zh: (p) => ({
      what: '本机没有 Helm，chart 的镜像未放入离线包',
      found: `未能渲染 chart ${p.chart}`,
      expected: 'PATH 中有 helm',
      remedies: [
        '安装 Helm 后重新制作',
        { cli: '或用 --image 指定其镜像', ui: '或把其镜像填入“更多镜像”' },
        '自行添加的镜像还要写在配置中该 chart 的 `images` 里',
      ],
    }),
  }),
  'build.chart-digests': kind<{ chart: string; images: readonly string[]; values: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'A chart references images by digest, which nodes cannot resolve without a registry',
      found: `${p.chart}: ${list(p.images)}`,
      expected: 'images with a tag and no digest',
      remedies: [
        `Clear the digests in the chart’s values in the spec${p.values.length > 0 ? `: ${list(p.values)}` : ''}`,
        'To verify that no digests remain, save the same values in a file next to the chart (NAME.values.yaml for NAME.tgz) and rebuild the bundle',
      ],
    }),
    zh: (p) => ({
      what: 'Chart 按摘要引用镜像，没有镜像仓库时节点找不到它们',
      found: `${p.chart}：${list(p.images, '、')}`,
      expected: '只带标签、不带摘要的镜像',
      remedies: [
        `在配置中该 chart 的 values 里清空摘要${p.values.length > 0 ? `：${list(p.values, '、')}` : ''}`,
        '把同样的 values 放在 chart 旁（名称.tgz 对应 名称.values.yaml），重新制作以确认',
      ],
    }),
  }),
  // a chart's pods have imagePullPolicy: Always
  'build.chart-pulls': kind<{ chart: string; images: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'A chart’s pods use imagePullPolicy: Always, which fails without a registry',
      found: `${p.chart}: ${list(p.images)}`,
      expected: 'imagePullPolicy: IfNotPresent',
      remedies: ['Set the pull policy to IfNotPresent in the chart’s values in the spec'],
    }),
    zh: (p) => ({
      what: 'Chart 的 Pod 总是拉取镜像，没有镜像仓库时会失败',
      found: `${p.chart}：${list(p.images, '、')}`,
      expected: 'imagePullPolicy: IfNotPresent',
      remedies: ['在配置中该 chart 的 values 里把拉取策略设为 IfNotPresent'],
    }),
  }),
  // custom resources or ConfigMaps set imagePullPolicy: Always for an operator's pods
  'build.resource-pulls': kind<{ source: string; objects: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Pods created by an operator use imagePullPolicy: Always, which fails without a registry',
      found: `${p.source}: ${list(p.objects)}`,
      expected: 'imagePullPolicy: IfNotPresent',
      remedies: ['Set the pull policy to IfNotPresent in the manifest, or in the chart’s values in the spec'],
    }),
    zh: (p) => ({
      what: 'Operator 创建的 Pod 总是拉取镜像，没有镜像仓库时会失败',
      found: `${p.source}：${list(p.objects, '、')}`,
      expected: 'imagePullPolicy: IfNotPresent',
      remedies: ['在清单中，或在配置中该 chart 的 values 里，把拉取策略设为 IfNotPresent'],
    }),
  }),
  'build.chart-namespace': kind<{ chart: string; namespace: string }>({
    retry: false,
    en: (p) => ({
      what: 'A chart cannot be installed in the default namespace',
      found: `${p.chart} was rendered in the namespace ${p.namespace} to find its images`,
      expected: 'a namespace other than default when the chart is installed',
      remedies: [`Set \`namespace: ${p.namespace}\` for the chart in the spec`],
    }),
    zh: (p) => ({
      what: 'Chart 无法安装到 default 命名空间',
      found: `为查找镜像，${p.chart} 改在 ${p.namespace} 中渲染`,
      expected: '在现场为它指定其他命名空间',
      remedies: [`在配置中为该 chart 设置 \`namespace: ${p.namespace}\``],
    }),
  }),
  'build.manifest-digests': kind<{ file: string; images: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'A manifest passes images to an operator by digest, which nodes cannot resolve without a registry',
      found: `${p.file}: ${list(p.images)}`,
      expected: 'images with a tag and no digest',
      remedies: ['Reference these images by tag, without @sha256:…, and rebuild the bundle'],
    }),
    zh: (p) => ({
      what: '清单按摘要向 Operator 指定镜像，没有镜像仓库时节点找不到它们',
      found: `${p.file}：${list(p.images, '、')}`,
      expected: '只带标签、不带摘要的镜像',
      remedies: ['为这些镜像写上标签并去掉 @sha256:…，重新制作'],
    }),
  }),
  'build.manifest-encoding': kind<{ file: string; encoding: string }>({
    retry: false,
    en: (p) => ({
      what: 'A manifest is not valid UTF-8, so non-ASCII characters may be garbled',
      found: `${p.file} was read as ${p.encoding}`,
      expected: 'UTF-8',
      remedies: ['Save the file as UTF-8 and rebuild the bundle'],
    }),
    zh: (p) => ({
      what: '清单不是有效的 UTF-8，非 ASCII 字符可能有误',
      found: `${p.file} 按 ${p.encoding} 读取`,
      expected: 'UTF-8',
      remedies: ['把文件另存为 UTF-8，重新制作'],
    }),
  }),
  // not treated as a manifest; `why` is `name` if only the file extension is wrong
  'build.plain-file': kind<{ file: string; why: string }>({
    retry: false,
    en: ({ why: mismatch, file }) => ({
      what: 'A file was not recognised as a manifest: it is bundled as is, without images, and cannot be deployed as an application',
      found:
        mismatch === 'name'
          ? `${file} looks like a manifest, but its extension is not .yaml, .yml or .json`
          : `${file} has no Kubernetes objects`,
      expected: 'for a manifest: objects with apiVersion, kind and metadata, in a .yaml, .yml or .json file',
      remedies: [
        `If the file is meant to be a manifest, ${mismatch === 'name' ? 'rename it' : 'check its content'} and rebuild the bundle`,
      ],
    }),
    zh: ({ why: mismatch, file }) => ({
      what: '文件仅作为普通文件放入离线包：不能用作应用，也未为它添加镜像',
      found: mismatch === 'name' ? `${file} 看起来是清单，但扩展名不符` : `${file} 中没有 Kubernetes 对象`,
      expected: '清单应为 .yaml、.yml 或 .json 文件，其中的对象带有 apiVersion、kind 和 metadata',
      remedies: [`如果它应当是清单，请${mismatch === 'name' ? '重命名' : '检查其内容'}后重新制作`],
    }),
  }),
};
