import { dictionary } from '../../locales/dictionary.ts';

export const backupMessages = dictionary({
  en: {
    /** @param isTested whether it passed a test restore; undefined if that is not recorded */
    saved: (size: string, isTested: boolean | undefined): string =>
      `${size}, encrypted${isTested === undefined ? '' : isTested ? ', passed a test restore' : ', not tested'}. Saved in`,
  },
  zh: {
    saved: (size, isTested) =>
      `${size}，已加密${isTested === undefined ? '' : isTested ? '，已通过恢复测试' : '，未做恢复测试'}。保存位置：`,
  },
});
