import { app } from 'electron';
import type { Language } from '../../shared/model/language.ts';

/**
 * The language of the operating system. It is used for the application's menus, and for its dialogs until the user has chosen a
 * language.
 */
export const systemLanguage = (): Language => (app.getLocale().toLowerCase().startsWith('zh') ? 'zh' : 'en');

export const desktopMessages = {
  en: {
    running: 'A run is in progress',
    consequence: 'The run can continue in the background. You can also stop it and resume later; completed steps are kept.',
    background: 'Close the window and keep running',
    stop: 'Stop the run and quit',
    stay: 'Cancel',
    edit: 'Edit',
    view: 'View',
    window: 'Window',
  },
  zh: {
    running: '运行尚未结束',
    consequence: '可以关闭窗口，让它在后台继续；也可以停止，稍后再继续执行。已完成的更改不会撤销。',
    background: '关闭窗口，继续运行',
    stop: '停止并退出',
    stay: '取消',
    edit: '编辑',
    view: '视图',
    window: '窗口',
  },
} as const;
