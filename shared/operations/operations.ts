// All operations, each exported under the stored name in its request's `operation` field. `deploy` is an apply, `leave` removes
// nodes, and `move` and `move-nodes` change IP addresses.
export { backUpOperation as 'back-up' } from './backup/definition.ts';
export { changeEndpointOperation as 'change-endpoint' } from './move/rolling/definition.ts';
export { defragOperation as defrag } from './defrag/definition.ts';
export { applyOperation as deploy } from './apply/definition.ts';
export { drillOperation as drill } from './drill/definition.ts';
export { extendCaOperation as 'extend-ca' } from './ca-change/definition.ts';
export { removeNodeOperation as leave } from './remove-node/definition.ts';
export { moveOperation as move } from './move/definition.ts';
export { moveNodesOperation as 'move-nodes' } from './move/rolling/definition.ts';
export { maintenanceOperation as 'node-maintenance' } from './node-maintenance/definition.ts';
export { patchOperation as patch } from './patch/definition.ts';
export { rebootOperation as reboot } from './reboot/definition.ts';
export { releaseOperation as release } from './adopted/definition.ts';
export { renewOperation as renew } from './renew/definition.ts';
export { repairOperation as repair } from './repair/definition.ts';
export { resetOperation as reset } from './reset/definition.ts';
export { restoreOperation as restore } from './restore/definition.ts';
export { rotateCaOperation as 'rotate-ca' } from './ca-change/definition.ts';
export { scheduleBackupOperation as 'schedule-backup' } from './adopted/definition.ts';
export { shutDownOperation as 'shut-down' } from './shutdown/definition.ts';
export { stageUpgradeOperation as 'stage-upgrade' } from './upgrade/definition.ts';
export { startOperation as start } from './start/definition.ts';
export { undoRestoreOperation as 'undo-restore' } from './adopted/definition.ts';
export { unstageUpgradeOperation as 'unstage-upgrade' } from './upgrade/definition.ts';
export { upgradeOperation as upgrade } from './upgrade/definition.ts';
export { verifyOperation as verify } from './verify/definition.ts';
