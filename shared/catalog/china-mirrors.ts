const aliyun = 'mirrors.aliyun.com';
const byDaoCloud = [
  'dl.k8s.io',
  'github.com',
  'raw.githubusercontent.com',
  'get.helm.sh',
  'snapshot.debian.org',
  'yum.oracle.com',
];
const byAliyun = ['deb.debian.org', 'security.debian.org', 'archive.ubuntu.com', 'ports.ubuntu.com', 'repo.almalinux.org'];

/** DaoCloud's public mirrors (DaoCloud/public-image-mirror, DaoCloud/public-binary-files-mirror), and Aliyun's of OS packages. */
const rules = [
  'registry.k8s.io=k8s.m.daocloud.io',
  ...['docker', 'ghcr', 'quay'].map((name) => `${name}.io=${name}.m.daocloud.io`),
  ...byDaoCloud.map((host) => `${host}=files.m.daocloud.io/${host}`),
  ...byAliyun.map((host) => `${host}=${aliyun}`),
  `archive.debian.org=${aliyun}/debian-archive`,
  `download.rockylinux.org/pub/rocky=${aliyun}/rockylinux`,
  `vault.centos.org=${aliyun}/centos-vault`,
  `mirror.stream.centos.org=${aliyun}/centos-stream`,
  `repo.openeuler.org=${aliyun}/openeuler`,
];

const sourceOf = (rule: string): string => `${rule.replace(/\/?=.*/, '')}/`;

/** The user's own mirror rules, and one for mainland China for each source that they do not cover. */
export const withChinaMirrors = (own: readonly string[]): string[] => [
  ...own,
  ...rules.filter((rule) => !own.some((other) => sourceOf(rule).startsWith(sourceOf(other)))),
];
