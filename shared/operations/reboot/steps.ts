import type { StepKind } from '../../plan/step-kind.ts';

export const runCommand: StepKind = {
  title: 'run-command',
  heading: { en: 'Command', zh: '执行命令' },
  label: { en: 'run the custom command', zh: '执行指定的命令' },
};

export const prepareReboot: StepKind = {
  title: 'prepare-reboot',
  heading: { en: 'Prepare the reboot', zh: '准备重启' },
  isRolling: true,
  label: { en: 'prepare the reboot', zh: '准备重启' },
  typicalMs: 2_000,
};

export const reboot: StepKind = {
  title: 'reboot',
  heading: { en: 'Reboot', zh: '重启' },
  label: { en: 'reboot the host', zh: '重启主机' },
  typicalMs: 60_000,
};

export const clearProgress: StepKind = {
  title: 'clear-reboot-progress',
  label: { en: 'delete progress markers', zh: '删除进度标记' },
  typicalMs: 100,
};
