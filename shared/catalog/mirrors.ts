const aliyun = 'mirrors.aliyun.com';
const daoCloudHosts = [
  'dl.k8s.io',
  'github.com',
  'raw.githubusercontent.com',
  'get.helm.sh',
  'snapshot.debian.org',
  'yum.oracle.com',
];
const aliyunHosts = ['deb.debian.org', 'security.debian.org', 'archive.ubuntu.com', 'ports.ubuntu.com', 'repo.almalinux.org'];

/** DaoCloud's public mirrors (DaoCloud/public-image-mirror, DaoCloud/public-binary-files-mirror), and Aliyun's of OS packages. */
const rules = [
  'registry.k8s.io=k8s.m.daocloud.io',
  ...['docker', 'ghcr', 'nvcr', 'quay'].map((name) => `${name}.io=${name}.m.daocloud.io`),
  ...daoCloudHosts.map((host) => `${host}=files.m.daocloud.io/${host}`),
  ...aliyunHosts.map((host) => `${host}=${aliyun}`),
  `archive.debian.org=${aliyun}/debian-archive`,
  `download.rockylinux.org/pub/rocky=${aliyun}/rockylinux`,
  `vault.centos.org=${aliyun}/centos-vault`,
  `mirror.stream.centos.org=${aliyun}/centos-stream`,
  `repo.openeuler.org=${aliyun}/openeuler`,
];

const ruleSource = (rule: string): string => `${rule.replace(/\/?=.*/, '')}/`;

/** Returns the user's mirror rules, plus a mainland China mirror for each source that they do not cover. */
export const withChinaMirrors = (userRules: readonly string[]): string[] => [
  ...userRules,
  ...rules.filter((rule) => !userRules.some((other) => ruleSource(rule).startsWith(ruleSource(other)))),
];

const hostAndPath = '([A-Za-z0-9.-]+(?::\\d{1,5})?(?:/[A-Za-z0-9._-]+)*)/?';

/** Matches a mirror rule such as `registry.k8s.io=http://127.0.0.1:5000/k8s`. Groups: source, scheme, mirror. */
export const mirrorRule = new RegExp(`^${hostAndPath}=(?:(http|https)://)?${hostAndPath}$`);
