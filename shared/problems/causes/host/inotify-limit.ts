import type { KnownCause } from '../known-cause.ts';

/** The kernel allows too few inotify instances or watches. apecloud/kubeblocks#8460, kubermatic/kubermatic#7490. */
export const inotifyLimit: KnownCause = {
  id: 'inotify-limit',
  of: 'Linux',
  line: /(?:inotify_init1?|fsnotify watcher): too many open files|inotify_add_watch .{1,500}: no space left on device/,
  words: {
    en: () => ({
      what: 'The host has used up its inotify watchers',
      todo: ['Raise `fs.inotify.max_user_instances` and `fs.inotify.max_user_watches`'],
    }),
    zh: () => ({
      what: '主机的 inotify 监视数量已用尽',
      todo: ['调大 `fs.inotify.max_user_instances` 和 `fs.inotify.max_user_watches`'],
    }),
  },
  commands: () => ['sysctl -w fs.inotify.max_user_instances=8192 fs.inotify.max_user_watches=1048576'],
};
