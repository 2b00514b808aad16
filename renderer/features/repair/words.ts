import { dictionary } from '../../locales/dictionary.ts';

export const repairDialogMessages = dictionary({
  en: {
    again: 'Repair again…',
    title: 'Repair the cluster',
    lead: 'Restores missing or empty files and starts stopped or disabled services, then checks the cluster’s health. The repair does not need the API server.',
    discard: 'Discard manual edits',
    discardLead: 'Edited files are reverted, and the components that use them are restarted.',
    findings: 'Findings',
    kept: 'Manual edits that are kept',
    discarded: 'Manual edits that will be discarded',
    noDiff: 'No diff is available for this file.',
    nothing: 'There is nothing to repair.',
    needsManualFix: 'A repair would change nothing. The “Overview” page explains how to resolve each finding.',
    confirm: 'Repair',
    confirmDiscard: 'Repair and discard the edits',
  },
  zh: {
    again: '再次修复…',
    title: '修复集群',
    lead: '恢复缺失、被清空、已停止或被禁用的内容，逐台处理 master，然后重新检查健康状况。API server 不可用时也能执行。',
    discard: '放弃手工修改',
    discardLead: '被修改的文件恢复为 Barque 写入的内容，并重启使用它们的组件。',
    findings: '发现的问题',
    kept: '将保留的手工修改',
    discarded: '将放弃的手工修改',
    noDiff: '无法显示此文件的差异。',
    nothing: '没有需要修复的内容。',
    needsManualFix: '修复不会做任何更改。各问题的处理方法见“概览”页面。',
    confirm: '修复',
    confirmDiscard: '修复并放弃手工修改',
  },
});
