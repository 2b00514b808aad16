import { dictionary } from './dictionary.ts';

/** The page that explains messages. */
export const troubleshootingMessages = dictionary({
  en: {
    title: 'Troubleshooting',
    lead: 'What a message means, and what to do. Nothing that you paste here leaves this computer.',
    ask: 'Symptom, error message, error code or log lines',
    recognised: 'Recognised in these lines',
    known: 'Barque’s errors and warnings',
    causes: 'Known causes in Kubernetes and Linux',
    example: (found: string, expected: string) => `Example. Found: ${found}. Expected: ${expected}.`,
    none: 'No results. Try fewer words, or paste the log line with the first error.',
  },
  zh: {
    title: '故障排查',
    lead: '解释报错的含义和处理办法。粘贴的内容不会离开本机。',
    ask: '故障现象、报错文字、错误代码或几行日志',
    recognised: '从日志中识别出的原因',
    known: 'Barque 的提示',
    causes: 'Kubernetes 与 Linux 的已知故障原因',
    example: (found: string, expected: string) => `示例。实际：${found}。应为：${expected}。`,
    none: '没有找到相关说明。请减少关键词，或粘贴最早出现错误的那一行。',
  },
});
