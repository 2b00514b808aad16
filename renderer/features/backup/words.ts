import { dictionary } from '../../locales/dictionary.ts';

export const backupMessages = dictionary({
  en: {
    saved: (size: string, isTested: boolean): string =>
      `${size}, encrypted, ${isTested ? 'passed a test restore' : 'not tested'}. Saved in`,
  },
  zh: { saved: (size, isTested) => `${size}，已加密，${isTested ? '已通过恢复测试' : '未做恢复测试'}。保存位置：` },
});
