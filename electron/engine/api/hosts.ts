import type { EngineApi } from '../../../shared/contract/engine-api.ts';
import type { hosts, SurveyEvent } from '../../../shared/contract/hosts.ts';
import type { SurveyProgressEvent } from '../cluster/survey/survey.ts';
import { hostKeyLines, importHostKeys, listHostKeys, removeHostKey } from '../use-cases/host-keys.ts';
import { surveyHosts } from '../use-cases/probe.ts';
import { readSurveyedHosts } from '../workspace/seen-hosts.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { prepareConnections } from './operator.ts';

/** The engine's API handlers for hosts: gathering facts (a "survey"), answering login prompts, and the trusted SSH host keys. */
export const hostCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof hosts> => ({
  // connects to the hosts and gathers their facts
  'hosts.survey': ({ dir, spec, hosts: hostNames }, signal) =>
    progressStream<SurveyEvent>(async (emit, abort) => {
      const workspace = await engine.clusters.get(dir);
      const access = { workspace, ...(await prepareConnections(engine, workspace, emit, abort)) };
      await surveyHosts(access, { spec, hosts: hostNames }, (event) => emit(toContractEvent(event)), abort);
    }, signal),
  // the facts saved by the latest survey
  'hosts.seen': async ({ dir }) => readSurveyedHosts((await engine.clusters.get(dir)).dir),
  'questions.answer': ({ id, answers }) => {
    engine.questions.answer(id, answers);
    return Promise.resolve({});
  },
  'hosts.keys': async ({ dir }) => {
    const workspace = await engine.clusters.getAny(dir);
    return { keys: [...(await listHostKeys(workspace))], lines: [...(await hostKeyLines(workspace))] };
  },
  'hosts.importKeys': async ({ dir, path }) => {
    const result = await importHostKeys(await engine.clusters.getAny(dir), path);
    return { ...result, conflicts: [...result.conflicts] };
  },
  'hosts.forgetKey': async ({ dir, address, port }) => {
    await removeHostKey(await engine.clusters.getAny(dir), { address, port });
    return {};
  },
});

const toContractEvent = (event: SurveyProgressEvent): SurveyEvent =>
  event.type === 'problem' ? { ...event, problems: [...event.problems] } : event;
