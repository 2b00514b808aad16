import type { Language } from '../model/language.ts';

/** Error codes of the operating system, of connections and of TLS. */
const codes: ReadonlyMap<string, Readonly<Record<Language, string>>> = new Map([
  ['ENOENT', { en: 'it does not exist', zh: '不存在' }],
  ['ENOTDIR', { en: 'a part of the path is no folder', zh: '路径中有一段不是文件夹' }],
  ['EISDIR', { en: 'it is a folder', zh: '是文件夹' }],
  ['EEXIST', { en: 'it is there already', zh: '已存在' }],
  ['EACCES', { en: 'this user may not', zh: '当前用户没有权限' }],
  ['EPERM', { en: 'this user may not', zh: '当前用户没有权限' }],
  ['EROFS', { en: 'the medium is read-only', zh: '存储介质为只读' }],
  ['ENOSPC', { en: 'no space is left', zh: '空间不足' }],
  ['EFBIG', { en: 'the file system takes no file of this size', zh: '文件系统不支持这么大的文件' }],
  ['EIO', { en: 'the medium fails', zh: '存储介质读写出错' }],
  ['ENOTFOUND', { en: 'the name is not known', zh: '无法解析该名称' }],
  ['EAI_AGAIN', { en: 'no DNS server answers', zh: 'DNS 服务器无应答' }],
  ['ECONNREFUSED', { en: 'the connection is refused', zh: '连接被拒绝' }],
  ['ECONNRESET', { en: 'the connection was cut off', zh: '连接被中断' }],
  ['ETIMEDOUT', { en: 'nothing answers', zh: '没有应答' }],
  ['EHOSTUNREACH', { en: 'there is no route to it', zh: '没有到达该地址的路由' }],
  ['ENETUNREACH', { en: 'there is no route to it', zh: '没有到达该地址的路由' }],
  ['CERT_HAS_EXPIRED', { en: 'its certificate has expired', zh: '其证书已过期' }],
  ['DEPTH_ZERO_SELF_SIGNED_CERT', { en: 'its certificate is self-signed', zh: '其证书为自签名' }],
  ['SELF_SIGNED_CERT_IN_CHAIN', { en: 'this machine does not trust its CA', zh: '本机不信任其 CA' }],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', { en: 'this machine does not trust its CA', zh: '本机不信任其 CA' }],
  ['missing', { en: 'it is missing', zh: '文件缺失' }],
  ['not JSON', { en: 'it is not JSON', zh: '内容不是 JSON' }],
  ['not a certificate', { en: 'it is not a certificate', zh: '内容不是证书' }],
]);

/** Reasons that Barque and its YAML reader give in English, and what they are in Chinese; * stands for a name or a number. */
const reasons: Readonly<Record<string, string>> = {
  'it ends too early': '内容不完整',
  'it is cut short': '内容不完整',
  'it is cut short: it has * bytes, and something of it lies at *': '内容不完整：共 * 字节，但有内容位于 *',
  'it became shorter while it was read': '读取期间文件变短',
  'it is no ISO 9660 image': '不是 ISO 9660 映像',
  'it has no volume': '其中没有卷',
  'it is not a file': '不是文件',
  'its blocks have * bytes, not *': '块大小为 * 字节，而不是 *',
  'a directory of it has * bytes': '其中一个目录有 * 字节',
  'a directory has an entry that is cut short': '其中一个目录的条目不完整',
  'a file of it is interleaved': '其中有交错存放的文件',
  'a name of it has no end': '其中有不完整的名称',
  'not a file': '不是文件',
  'not an event': '不是运行事件',
  'not as it is written': '与写入的格式不符',
  '*: not as it is written': '*：与写入的格式不符',
  'the checksum does not match': '校验和不符',
  '* bytes': '* 字节',
  'more than * bytes': '超过 * 字节',
  'locked by process * on *': '被进程 *（位于 *）锁定',
  'a key of the cluster': '集群的密钥',
  'not a Word document (.docx)': '不是 Word 文档（.docx）',
  'not an Excel workbook (.xlsx)': '不是 Excel 工作簿（.xlsx）',
  'not an Office document (.xlsx, .docx), or damaged': '不是 Office 文档（.xlsx、.docx），或已损坏',
  'The tag "*" is unclosed': '标记“*”没有闭合',
  // downloads and packages
  'the proxy * answers *': '代理 * 返回 *',
  'the proxy * does not answer': '代理 * 没有应答',
  'the proxy * closes the connection': '代理 * 关闭了连接',
  'the proxy * cannot be reached (*)': '无法连接代理 *（*）',
  'the proxy * does not speak SOCKS5': '代理 * 不支持 SOCKS5',
  'the proxy * refuses the login': '代理 * 拒绝登录',
  'the proxy * cannot connect to it (SOCKS5 reply *)': '代理 * 无法连接该地址（SOCKS5 应答 *）',
  'no token in it': '其中没有令牌',
  'no SHA-256 of *': '其中没有 * 的 SHA-256',
  'no SHA-256 sums in it': '其中没有 SHA-256 校验值',
  'not a list of SHA-256 sums': '不是 SHA-256 校验值列表',
  'it lacks *': '缺少 *',
  'it does not name *': '其中没有列出 *',
  'it names no primary.xml with a SHA-256': '其中没有带 SHA-256 的 primary.xml',
  'a layer of the type *': '含有类型为 * 的层',
  'a manifest of * bytes': '清单有 * 字节',
  'its manifest is not JSON': '其清单不是 JSON',
  'it needs * of * bytes, which the bundle does not list for it': '需要 *（* 字节），但离线包没有为它列出',
  'not a manifest': '不是镜像清单',
  'not XML': '不是 XML',
  'not gzip, or damaged': '不是 gzip 格式，或已损坏',
  'not xz, or damaged': '不是 xz 格式，或已损坏',
  'not zstd, or damaged': '不是 zstd 格式，或已损坏',
  'no Chart.yaml with a name and a version': '其中没有带名称和版本的 Chart.yaml',
  'no Debian package with data.tar.xz': '不是带有 data.tar.xz 的 Debian 软件包',
  'a member of an impossible size': '其中一个文件的大小不合理',
  'a name that is too long': '其中有过长的名称',
  'a package of an impossible name': '其中一个软件包的名称不合理',
  'no OpenPGP keys in it': '其中没有 OpenPGP 密钥',
  'no valid signature of a key that is given': '没有所给密钥的有效签名',
  'no signature': '没有签名',
  'its name has characters that a part cannot have': '文件名中有不允许的字符',
  // keys and secrets
  'not a key': '不是密钥',
  'not a private key': '不是私钥',
  'a key of *': '密钥类型为 *',
  'the first line is empty': '第一行为空',
  'not YAML or JSON': '不是 YAML 或 JSON',
  'line * is not YAML or JSON': '第 * 行不是 YAML 或 JSON',
  'not a file of logins': '不是登录信息文件',
  'not a map from names to texts': '不是名称到文本的映射',
  'not a map from hosts to {user, password} or {token}': '不是主机到 {user, password} 或 {token} 的映射',
  'the value of * is not a text': '* 的值不是文本',
  'the value of * is empty': '* 的值为空',
  'a name may have a-z, 0-9, "." and "-" only, up to 63 of them': '名称只能包含 a-z、0-9、“.”和“-”，最多 63 个字符',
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
  'a code fence of Markdown': '含有 Markdown 代码块标记',
  'a no-break or full-width space': '含有不间断空格或全角空格',
  'a full-width colon': '含有全角冒号',
  'a template that was not rendered': '含有未渲染的模板',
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
};

const escaped = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
/** Those with names in them, as expressions. */
const named = Object.entries(reasons).flatMap(([reason, chinese]) =>
  reason.includes('*') ? [{ reason: new RegExp(`^${reason.split('*').map(escaped).join('(.{1,300}?)')}$`), chinese }] : [],
);

function inChinese(reason: string): string | undefined {
  if (Object.hasOwn(reasons, reason)) return reasons[reason];
  for (const { reason: expression, chinese } of named) {
    const names = expression.exec(reason)?.slice(1);
    if (names) return chinese.replace(/\*/g, () => names.shift() ?? '');
  }
  return undefined;
}

/** The reason in words: an error code, or what Barque found wrong with a content. An unknown one is shown unchanged. */
export const because = (reason: string, language: Language): string =>
  codes.get(reason)?.[language] ?? (language === 'zh' ? inChinese(reason) : undefined) ?? reason;
