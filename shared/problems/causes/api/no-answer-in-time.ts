import type { KnownCause } from '../known-cause.ts';

/** Something did not answer in time. Another line may say what. etcd-io/etcd#12368. */
export const noAnswerInTime: KnownCause = {
  id: 'no-answer-in-time',
  of: 'TCP',
  line: /context deadline exceeded|Client\.Timeout exceeded/,
  words: {
    en: () => ({
      what: 'An answer did not come in time',
      todo: ['Look in the lines before it for what was asked, and whether that runs and is reached'],
    }),
    zh: () => ({ what: '未能及时收到应答', todo: ['在其之前的输出中查看请求的对象，以及它是否在运行、能否访问'] }),
  },
};
