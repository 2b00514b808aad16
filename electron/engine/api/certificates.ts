import type { certificates } from '../../../shared/contract/certificates.ts';
import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import type { InventoryEntry } from '../../../shared/cluster/certificates/inventory.ts';
import { findCaChange, issuedCertificates, listCertificates } from '../use-cases/certificates.ts';
import { readCurrentSpec } from '../workspace/current-spec.ts';
import { beginRun } from './begin-run.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { openClusterAccess } from './operator.ts';

type ListItem = Output<'certificates.list'>;

/** The engine's API handlers that list and renew certificates. */
export const certificateCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof certificates> => {
  const { clusters } = engine;
  return {
    'certificates.list': ({ dir }, signal) =>
      progressStream<ListItem>(async (emit, streamSignal) => {
        // checked first: before the first deployment the spec is missing too, and that error would be less helpful
        await issuedCertificates(await clusters.get(dir));
        const list = await listCertificates(await openClusterAccess(engine, dir, emit, streamSignal), streamSignal);
        emit({
          type: 'certificates',
          ...list,
          certificates: list.certificates.map(toContractEntry),
          unreachable: [...list.unreachable],
        });
      }, signal),
    'certificates.caChange': async ({ dir }) => {
      const change = await findCaChange(await clusters.get(dir));
      return change ? { change } : {};
    },
    'certificates.renew': async ({ dir, groups, nodes }) => {
      const workspace = await clusters.get(dir);
      const selection = { ...(groups && { groups }), ...(nodes && { nodes }) };
      return beginRun(engine, workspace, {
        operation: 'renew',
        spec: await readCurrentSpec(workspace),
        skipped: [],
        ...selection,
      });
    },
  };
};

const toContractEntry = ({ host, path, name, group, match, certificate }: InventoryEntry) => ({
  ...(host === undefined ? {} : { host }),
  path,
  ...(name === undefined ? {} : { name }),
  group,
  match,
  ...(certificate && { certificate: { ...certificate, names: [...certificate.names] } }),
});
