import type { Language } from '../model/language.ts';

/** Error codes of the operating system, of connections and of TLS. */
const errorCodes: ReadonlyMap<string, Readonly<Record<Language, string>>> = new Map([
  ['ENOENT', { en: 'it does not exist', zh: '不存在' }],
  ['ENOTDIR', { en: 'a part of the path is not a folder', zh: '路径中有一段不是文件夹' }],
  ['EISDIR', { en: 'it is a folder', zh: '是文件夹' }],
  ['EEXIST', { en: 'it already exists', zh: '已存在' }],
  ['EACCES', { en: 'permission denied', zh: '当前用户没有权限' }],
  ['EPERM', { en: 'permission denied', zh: '当前用户没有权限' }],
  ['EROFS', { en: 'read-only file system', zh: '存储介质为只读' }],
  ['ENOSPC', { en: 'no space left on device', zh: '空间不足' }],
  ['EFBIG', { en: 'the file is too large for the file system', zh: '文件系统不支持这么大的文件' }],
  ['EIO', { en: 'I/O error', zh: '存储介质读写出错' }],
  ['ENOTFOUND', { en: 'the name cannot be resolved', zh: '无法解析该名称' }],
  ['EAI_AGAIN', { en: 'the DNS server did not respond', zh: 'DNS 服务器无应答' }],
  ['ECONNREFUSED', { en: 'connection refused', zh: '连接被拒绝' }],
  ['ECONNRESET', { en: 'the connection was reset', zh: '连接被中断' }],
  ['ETIMEDOUT', { en: 'the connection timed out', zh: '没有应答' }],
  ['EHOSTUNREACH', { en: 'no route to host', zh: '没有到达该地址的路由' }],
  ['ENETUNREACH', { en: 'no route to host', zh: '没有到达该地址的路由' }],
  ['CERT_HAS_EXPIRED', { en: 'its certificate has expired', zh: '其证书已过期' }],
  ['DEPTH_ZERO_SELF_SIGNED_CERT', { en: 'its certificate is self-signed', zh: '其证书为自签名' }],
  ['SELF_SIGNED_CERT_IN_CHAIN', { en: 'this machine does not trust its CA', zh: '本机不信任其 CA' }],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', { en: 'this machine does not trust its CA', zh: '本机不信任其 CA' }],
  ['missing', { en: 'it is missing', zh: '文件缺失' }],
  ['not JSON', { en: 'it is not JSON', zh: '内容不是 JSON' }],
  ['not a certificate', { en: 'it is not a certificate', zh: '内容不是证书' }],
]);

/** Chinese translations of the English reasons that Barque and its YAML parser report; * stands for a name or a number. */
const chineseReasons: Readonly<Record<string, string>> = {
  'the file is truncated': '内容不完整',
  'the archive is truncated': '内容不完整',
  'the image is truncated: it has * bytes, but refers to offset *': '内容不完整：共 * 字节，但有内容位于 *',
  'the file was truncated while being read': '读取期间文件变短',
  'it is no ISO 9660 image': '不是 ISO 9660 映像',
  'no volume descriptor': '其中没有卷',
  'it is not a file': '不是文件',
  'the block size is * bytes, expected *': '块大小为 * 字节，而不是 *',
  'a directory is too large (* bytes)': '其中一个目录过大（* 字节）',
  'a directory entry is truncated': '其中一个目录的条目不完整',
  'interleaved files are not supported': '其中有交错存放的文件',
  'a Rock Ridge name is too long': '其中有过长的 Rock Ridge 名称',
  'not a file': '不是文件',
  'not an event': '不是运行事件',
  'unexpected format': '与写入的格式不符',
  '*: unexpected format': '*：与写入的格式不符',
  'the checksum does not match': '校验和不符',
  'more than * bytes': '超过 * 字节',
  'locked by process * on *': '被进程 *（位于 *）锁定',
  'another process has replaced or deleted the unfinished file': '未写完的文件已被另一个进程替换或删除',
  'the name is reserved for cluster keys': '该名称保留给集群的密钥',
  'not a Word document (.docx)': '不是 Word 文档（.docx）',
  'not an Excel workbook (.xlsx)': '不是 Excel 工作簿（.xlsx）',
  'not an Office document (.xlsx, .docx), or damaged': '不是 Office 文档（.xlsx、.docx），或已损坏',
  'The tag "*" is unclosed': '标记“*”没有闭合',
  // downloads and packages
  'the proxy * returned *': '代理 * 返回 *',
  'the proxy * did not respond': '代理 * 没有应答',
  'the proxy * closed the connection': '代理 * 关闭了连接',
  'the proxy * cannot be reached (*)': '无法连接代理 *（*）',
  'the proxy * does not support SOCKS5': '代理 * 不支持 SOCKS5',
  'the proxy * rejected the credentials': '代理 * 拒绝登录',
  'the proxy * cannot reach the target (SOCKS5 reply *)': '代理 * 无法连接该地址（SOCKS5 应答 *）',
  'the response has no token': '其中没有令牌',
  'no SHA-256 checksum for *': '其中没有 * 的 SHA-256',
  'no SHA-256 checksums found': '其中没有 SHA-256 校验值',
  'not a list of SHA-256 sums': '不是 SHA-256 校验值列表',
  'it lacks *': '缺少 *',
  'the Release file does not list *': '其中没有列出 *',
  'no primary.xml with a SHA-256 checksum is listed': '其中没有带 SHA-256 的 primary.xml',
  'unsupported layer type *': '不支持类型为 * 的层',
  'the manifest is too large (* bytes)': '清单过大（* 字节）',
  'its manifest is not JSON': '其清单不是 JSON',
  'blob * (* bytes) is missing from the blob list of the image': '需要 *（* 字节），但离线包没有为它列出',
  'not a manifest': '不是镜像清单',
  'not XML': '不是 XML',
  'not gzip, or damaged': '不是 gzip 格式，或已损坏',
  'not xz, or damaged': '不是 xz 格式，或已损坏',
  'not zstd, or damaged': '不是 zstd 格式，或已损坏',
  'no Chart.yaml with a name and a version': '其中没有带名称和版本的 Chart.yaml',
  'not a Debian package with data.tar.xz': '不是带有 data.tar.xz 的 Debian 软件包',
  'an archive entry has an invalid size': '其中一个文件的大小不合理',
  'an archive entry name is too long': '其中有过长的名称',
  'invalid package name': '其中一个软件包的名称不合理',
  'no OpenPGP keys found': '其中没有 OpenPGP 密钥',
  'no valid signature from the supplied keys': '没有所给密钥的有效签名',
  'no signature': '没有签名',
  'it has no signature, but had one in an earlier build': '没有签名，但以前制作时有签名',
  'its signature uses SHA-1 or MD5': '其签名使用 SHA-1 或 MD5',
  'its signature does not cover its content': '其签名未覆盖其内容',
  'not an rpm package': '不是 rpm 软件包',
  'it is not the package *': '不是软件包 *',
  'more than * packages': '软件包超过 * 个',
  'the Release file is for a different suite': '属于其他发行版',
  'the metadata expired on *': '已于 * 过期',
  'the metadata is dated *, but an earlier build saw *': '日期为 *，但以前见过 * 的版本',
  'the file name has invalid characters': '文件名中有不允许的字符',
  // keys and secrets
  'not a key': '不是密钥',
  'not a private key': '不是私钥',
  'unsupported key type: *': '不支持的密钥类型：*',
  'the first line is empty': '第一行为空',
  'not YAML or JSON': '不是 YAML 或 JSON',
  'line * is not YAML or JSON': '第 * 行不是 YAML 或 JSON',
  'it is empty': '内容为空',
  'line * has no space after its colon': '第 * 行的冒号后缺少空格',
  'the value in line * begins with a character that YAML reserves': '第 * 行的值以 YAML 的保留字符开头',
  'not a credentials file': '不是登录信息文件',
  'not a mapping of names to strings': '不是名称到文本的映射',
  'not a mapping of hosts to {user, password} or {token}': '不是主机到 {user, password} 或 {token} 的映射',
  'the value of * is not a string': '* 的值不是文本',
  'the value of * is empty': '* 的值为空',
  'a name must be at most 63 characters of a-z, 0-9, "." and "-"': '名称只能包含 a-z、0-9、“.”和“-”，最多 63 个字符',
  // manifests and charts
  'it is not text': '不是文本',
  'it is not a Kubernetes object': '不是 Kubernetes 对象',
  'it has no Kubernetes objects': '其中没有 Kubernetes 对象',
  'it is a folder; pack a chart with helm package': '是文件夹；请用 helm package 打包 chart',
  '* must be quoted': '* 的值必须加引号',
  '* must be a string': '* 必须是字符串',
  '* must be a list': '* 必须是列表',
  '* must be a mapping': '* 必须是映射',
  'a quote or a bracket is not closed': '引号或括号没有闭合',
  'its aliases expand to too much data': '别名展开后的数据过多',
  'unidentified alias "*"': '别名“*”未定义',
  'deficient indentation': '缩进不足',
  'unexpected Markdown code fence': '含有 Markdown 代码块标记',
  'a no-break or full-width space': '含有不间断空格或全角空格',
  'a full-width colon': '含有全角冒号',
  'unrendered template': '含有未渲染的模板',
  // YAML
  'bad indentation of a mapping entry': '映射条目的缩进有误',
  'bad indentation of a sequence entry': '列表条目的缩进有误',
  'duplicated mapping key': '映射中有重复的键',
  'end of the stream or a document separator is expected': '此处应为文档结尾',
  'can not read a block mapping entry; a multiline key may not be an implicit key': '无法识别此处的映射条目：可能缺少冒号',
  'can not read an implicit mapping pair; a colon is missed': '缺少冒号',
  'tab characters must not be used in indentation': '缩进不能使用制表符',
  'missed comma between flow collection entries': '条目之间缺少逗号',
  'unexpected end of the stream within a flow collection': '括号没有闭合',
  'unexpected end of the stream within a double quoted scalar': '双引号没有闭合',
  'unexpected end of the stream within a single quoted scalar': '单引号没有闭合',
  // earlier wordings, which the journal of a failed run may contain
  'a manifest of * bytes': '清单有 * 字节',
  'it needs * of * bytes, which the bundle does not list for it': '需要 *（* 字节），但离线包没有为它列出',
  // last, because the first matching pattern wins
  '* bytes': '* 字节',
};

const escapeRegExp = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
/** The reasons that contain placeholders, as regular expressions. */
const reasonPatterns = Object.entries(chineseReasons).flatMap(([reason, chinese]) =>
  reason.includes('*') ? [{ reason: new RegExp(`^${reason.split('*').map(escapeRegExp).join('(.{1,300}?)')}$`), chinese }] : [],
);

function translateToChinese(reason: string): string | undefined {
  if (Object.hasOwn(chineseReasons, reason)) return chineseReasons[reason];
  for (const { reason: expression, chinese } of reasonPatterns) {
    const names = expression.exec(reason)?.slice(1);
    if (names) return chinese.replace(/\*/g, () => names.shift() ?? '');
  }
  return undefined;
}

/** Localises a reason: an error code, or a defect that Barque found in some content. An unknown reason is returned unchanged. */
export const describeReason = (reason: string, language: Language): string =>
  errorCodes.get(reason)?.[language] ?? (language === 'zh' ? translateToChinese(reason) : undefined) ?? reason;
