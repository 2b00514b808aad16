import type { EngineApi } from '../../../shared/contract/engine-api.ts';
import type { handOver } from '../../../shared/contract/hand-over.ts';
import { exportArchive, exportDeliveryDocument } from '../use-cases/export.ts';
import { storedCluster } from '../use-cases/workspaces.ts';
import { handOverSummary, readExport } from '../operations/hand-over.ts';
import type { EngineState } from './engine-state.ts';
import { saveOwner } from '../workspace/owner.ts';
import { saveProject } from '../workspace/project.ts';

export const handOverCalls = ({ clusters }: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof handOver> => ({
  'handOver.summary': async ({ dir, language = 'en' }, signal) => {
    const { workspace, spec } = await storedCluster(await clusters.of(dir));
    return handOverSummary(workspace, spec, language, signal);
  },
  'handOver.setOwner': async ({ dir, owner }) => {
    await saveOwner((await clusters.of(dir)).dir, owner);
    return {};
  },
  'handOver.setProject': async ({ dir, ...project }) => {
    await saveProject((await clusters.of(dir)).dir, project);
    return {};
  },
  'handOver.read': async function* ({ dir, file }, signal) {
    for await (const bytes of readExport(await clusters.of(dir), file, signal)) yield { content: bytes.toString('base64') };
  },
  'handOver.export': async ({ dir, to, keys, passphrase }, signal) =>
    exportArchive(await storedCluster(await clusters.of(dir)), { to, keys, passphrase }, signal),
  'handOver.document': async ({ dir, to, template, language }, signal) =>
    exportDeliveryDocument(await storedCluster(await clusters.of(dir)), { to, template, language }, signal),
});
