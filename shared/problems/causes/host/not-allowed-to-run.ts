import type { KnownCause } from '../known-cause.ts';

/**
 * The system does not allow a program to start: SELinux, fapolicyd, or a file system mounted with noexec.
 * containerd/containerd#11814, kubernetes/minikube#5660.
 */
export const notAllowedToRun: KnownCause = {
  id: 'not-allowed-to-run',
  of: 'systemd',
  line: /(?:Failed at step EXEC spawning|Failed to locate executable) ([\w.\/-]{1,200}): Permission denied|fork\/exec ([\w.\/-]{1,200}): permission denied/,
  words: {
    en: (path = '') => ({
      what: `The host forbids starting ${path}`,
      todo: [
        'See whether SELinux or fapolicyd denied it, and allow it there',
        'See whether the file system is mounted with `noexec`, and mount it without',
      ],
    }),
    zh: (path = '') => ({
      what: `主机不允许运行 ${path}`,
      todo: ['检查是否被 SELinux 或 fapolicyd 拒绝，并在其中放行', '检查文件系统是否以 `noexec` 挂载，并去掉该选项'],
    }),
  },
  commands: () => ['ausearch -m avc,fanotify -ts recent', 'findmnt --options noexec'],
};
