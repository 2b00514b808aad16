import { archOf, binaryResources } from '../../../bundle/resources.ts';
import { layout } from '../../../model/layout.ts';
import { nodesReady } from '../../../plan/steps/health-checks.ts';
import { stepId } from '../../../plan/step-draft.ts';
import type { StepKind } from '../../../plan/step-kind.ts';
import type { AddOn } from '../add-on.ts';

const install: StepKind = {
  title: 'helm',
  label: { en: 'Helm', zh: 'Helm' },
  typicalMs: 3_500,
  skipWarning: {
    en: 'Helm will not be installed on this master. The cluster does not need it, and it can be installed later.',
    zh: '此 master 上没有 Helm。集群本身不需要，可以之后再安装。',
  },
};

/** Completions are loaded on first use, so that no login waits for them. Exit status 124 makes bash retry the completion. */
const completion = `_barque_load_completion() {
  local script
  script=$("$1" completion bash) && eval "$script" && return 124
}
complete -F _barque_load_completion helm kubectl
`;

/** Phase 13: Helm on the masters, after the nodes are Ready. */
export const helm: AddOn = {
  id: 'helm',
  name: { en: 'Helm', zh: 'Helm' },
  programs: ['helm'],
  step: install,
  plan: ({ masters, first, bundle }) =>
    masters.map((node) => ({
      phase: 'add-ons',
      kind: install,
      node,
      // no step depends on Helm, so it is installed late and stays off the critical path
      needs: [stepId(nodesReady, first)],
      resources: [
        ...binaryResources(bundle, archOf(node), ['helm']),
        { kind: 'link', path: '/usr/local/bin/helm', to: `${layout.bin}/helm`, unlessPresent: true },
        { kind: 'file', path: '/etc/bash_completion.d/barque', mode: 0o644, content: completion },
      ],
    })),
};
