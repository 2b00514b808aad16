import { app, Menu, type MenuItemConstructorOptions } from 'electron';
import { systemLanguage, desktopMessages } from './messages.ts';

/** The application's menu, with only the usual entries of the operating system. */
export function setApplicationMenu(): void {
  const msg = desktopMessages[systemLanguage()];
  const first: MenuItemConstructorOptions[] = process.platform === 'darwin' ? [{ role: 'appMenu' }] : [];
  const template: MenuItemConstructorOptions[] = [
    ...first,
    { label: msg.edit, role: 'editMenu' },
    {
      label: msg.view,
      submenu: [
        { role: 'reload' },
        { type: 'separator' },
        { role: 'resetZoom' },
        { role: 'zoomIn' },
        { role: 'zoomOut' },
        { type: 'separator' },
        { role: 'togglefullscreen' },
        ...(app.isPackaged ? [] : [{ role: 'toggleDevTools' } satisfies MenuItemConstructorOptions]),
      ],
    },
    { label: msg.window, role: 'windowMenu' },
  ];
  Menu.setApplicationMenu(Menu.buildFromTemplate(template));
}
