import { defaultAdoptedName, loginFor } from '../../../shared/adopt/stored.ts';
import type { adopt as contract } from '../../../shared/contract/adopt.ts';
import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import { readAssessment } from '../adopt/store.ts';
import { openConnectionContext } from '../hosts/connection-context.ts';
import { adopt, inNewWorkspace, requireAdopted } from '../use-cases/adopt.ts';
import { createAdoptedWorkspace } from '../use-cases/drafts.ts';
import { requireVault } from '../use-cases/vault.ts';
import { saveRecord } from '../workspace/record.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { createUiConnectionInputs } from './operator.ts';

export function adoptCalls(engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof contract> {
  const { clusters, file, home } = engine;
  const open = async (dir: string) => requireAdopted(await clusters.reopenAny(dir));
  return {
    'adopt.start': ({ dir, name, hosts, user, login, sudo, passphrase, declinesPassphrase }, signal) =>
      progressStream<Output<'adopt.start'>>(async (emit, abort) => {
        const newName = name.trim() || defaultAdoptedName(hosts[0]?.address ?? '');
        const workspace = await (dir === undefined ? createAdoptedWorkspace(home, newName, false) : open(dir));
        const access = loginFor({ user, login: login.kind, hasSudoPassword: sudo !== '' });
        const secrets = { [`ssh.${login.kind}`]: login.secret, ...(sudo !== '' && { 'ssh.become': sudo }) };
        const adoptAndSave = async () => {
          if (dir === undefined && passphrase !== '') await workspace.vault.protect(passphrase);
          if (declinesPassphrase === true) await workspace.vault.createPlain();
          await requireVault(workspace);
          await engine.practiceHosts.ensureRunning(workspace);
          const operator = createUiConnectionInputs(engine.questions, abort, {
            show: (question) => emit({ type: 'question', question }),
          });
          const context = await openConnectionContext(workspace, { ...operator, given: new Map(Object.entries(secrets)) }, abort);
          const result = await adopt({ workspace, ...context }, { hosts, access }, abort);
          // only a login that works replaces the stored one
          await workspace.vault.setAll(secrets);
          return result;
        };
        const { assessment, problems } = await (dir === undefined ? inNewWorkspace(workspace, adoptAndSave) : adoptAndSave());
        clusters.add(workspace);
        await file.remember(workspace.dir);
        emit({ type: 'assessed', dir: workspace.dir, assessment, problems: [...problems] });
      }, signal),
    'adopt.practice': async (_, signal) => {
      const workspace = await createAdoptedWorkspace(home, 'practice-adopted', true);
      const hosts = await engine.practiceHosts.start(workspace, { masters: 3, workers: 2, speed: 10 }, signal);
      await hosts.installForeignCluster();
      await workspace.vault.set(hosts.credentials.secret, hosts.credentials.password);
      const first = hosts.all.slice(0, 1).map(({ name, address, port }) => ({ name, address, port, addresses: [], roles: [] }));
      await saveRecord(workspace.dir, { access: hosts.spec.access, hosts: first });
      clusters.add(workspace);
      await file.remember(workspace.dir);
      return { dir: workspace.dir, name: workspace.cluster.name, practice: true };
    },
    'adopt.assessment': async ({ dir }) => ({ latest: await readAssessment(await open(dir)) }),
  };
}
