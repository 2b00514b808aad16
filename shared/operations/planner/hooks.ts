// The site's own scripts, run as root around the preparation and the join of each new node.
import type { Site, SiteNode } from '../../cluster/site.ts';
import { type HookName, hookNames } from '../../spec/hooks.ts';
import { findHookScript } from '../../needs/hooks.ts';
import { layout } from '../../model/layout.ts';
import { hashRevision } from '../../model/text/revision.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { stepId } from '../../plan/step-draft.ts';
import * as core from '../../plan/steps/core.ts';
import { nodesReady } from '../../plan/steps/health-checks.ts';
import { hooks as hookKinds } from '../../plan/steps/hooks.ts';
import type { StepDraft } from './step.ts';

const directory = `${layout.state}/hooks`;
const timeoutSeconds = 1800;

/** The script is passed to its interpreter, because /var may be mounted noexec. */
function interpreterOf(script: string): string[] {
  const [, program = '/bin/sh', argument] = /^#![ \t]*(\/\S+)(?:[ \t]+(\S.*?))?[ \t]*(?:\n|$)/.exec(script) ?? [];
  return argument === undefined ? [program] : [program, argument];
}

/** A script runs until it has succeeded once; a corrected one is another script. */
function runHook(site: Site, node: SiteNode, hook: HookName, script: string): Resource[] {
  const path = `${directory}/${hook}`;
  const marker = `${path}.${hashRevision(`${site.cluster}\n${script}`)}.done`;
  const variables = {
    BARQUE_HOOK: hook,
    BARQUE_CLUSTER: site.spec.name,
    BARQUE_NODE: node.hostname,
    BARQUE_NODE_ADDRESS: node.nodeAddress,
    BARQUE_ROLE: node.master ? 'master' : 'worker',
  };
  const environment = Object.entries(variables).map(([name, value]) => `${name}=${value}`);
  return [
    { kind: 'directory', path: directory, mode: 0o700 },
    { kind: 'file', path, mode: 0o600, content: script },
    {
      kind: 'command',
      unit: `hook-${hook.toLowerCase()}`,
      argv: ['sh', '-c', '"$@" && touch "$0"', marker, 'env', ...environment, ...interpreterOf(script), path],
      done: ['test', '-f', marker],
      timeoutSeconds,
      undo: 'none-needed',
    },
  ];
}

const idOf = ({ kind, node, target = node }: StepDraft): string => stepId(kind, target);
const isJoin = ({ kind }: StepDraft): boolean => kind === core.init || kind === core.join;

/** Inserts the hooks into a deployment's steps. Nodes that are in the cluster lose theirs with their other steps. */
export function withHooks(site: Site, drafts: readonly StepDraft[]): readonly StepDraft[] {
  const { spec, bundle, nodes, first } = site;
  if (spec.hooks === undefined) return drafts;
  const ownSteps = new Map(nodes.map((node) => [node, new Array<StepDraft>()]));
  for (const draft of drafts) if (draft.target === undefined) ownSteps.get(draft.node)?.push(draft);
  const ready = drafts.filter((draft) => idOf(draft) === stepId(nodesReady, first));
  const hooksBefore = new Map<StepDraft, string[]>();

  const hooks = [...ownSteps].flatMap(([node, own]) => {
    const preparing = own.filter(({ phase }) => phase === 'prepare');
    const joins = own.filter(isJoin);
    const phase = node.master ? 'control-plane' : 'workers';
    const places: Record<HookName, { phase: StepDraft['phase']; needs: readonly string[]; before: readonly StepDraft[] }> = {
      beforePrepare: { phase: 'prepare', needs: [], before: own.filter(({ kind }) => kind === core.prepare) },
      afterPrepare: { phase: 'prepare', needs: preparing.map(idOf), before: own.filter((one) => !preparing.includes(one)) },
      beforeJoin: { phase, needs: joins.flatMap(({ needs = [] }) => needs), before: joins },
      // the run must not count as finished before
      afterJoin: { phase, needs: joins.map(idOf), before: ready },
    };
    return hookNames.flatMap((hook): StepDraft[] => {
      const script = findHookScript(bundle, spec.hooks?.[hook]);
      if (script === undefined) return [];
      const { before, ...place } = places[hook];
      const draft = { ...place, kind: hookKinds[hook], node, resources: runHook(site, node, hook, script) };
      for (const later of before) hooksBefore.set(later, [...(hooksBefore.get(later) ?? []), idOf(draft)]);
      return [draft];
    });
  });
  return [...drafts.map((draft) => ({ ...draft, needs: [...(draft.needs ?? []), ...(hooksBefore.get(draft) ?? [])] })), ...hooks];
}
