import { dictionary } from './dictionary.ts';

/** The page with the handbook. Its chapters are in docs/handbook. */
export const handbookMessages = dictionary({
  en: {
    title: 'Handbook',
    lead: 'From the first visit to a site to the operation of its clusters.',
    search: 'Search all chapters',
    chapters: 'Chapters',
    found: 'Sections',
    none: 'No section has all of these words. Try fewer.',
  },
  zh: {
    title: '手册',
    lead: '从第一次到现场，到集群的日常运维。',
    search: '搜索全部章节',
    chapters: '章节',
    found: '找到的章节',
    none: '没有同时包含这些词的章节。请减少关键词。',
  },
});
