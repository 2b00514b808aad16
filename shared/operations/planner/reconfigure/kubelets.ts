import { layout } from '../../../model/layout.ts';
import type { Site, SiteNode } from '../../../cluster/site.ts';
import type { StepId } from '../../../plan/plan.ts';
import type { CommandResource } from '../../../plan/resources/command.ts';
import * as kinds from '../../../plan/steps/settings.ts';
import { stepId } from '../../../plan/step-draft.ts';
import { kubeletDocument, patchDirectory } from '../../../templates/kubeadm.ts';
import { yaml } from '../../../model/text/yaml.ts';
import { changesHardening } from '../hardening.ts';
import { kubeletFiles, kubeletServing } from '../kubelet.ts';
import { filesOf } from '../leaf-files.ts';
import { kernelSettings } from '../prepare.ts';
import { api, of, healthCheck } from '../restart.ts';
import type { StepDraft } from '../step.ts';
import { renamedLeaves } from './renamed-leaves.ts';
import { systemWorkloads } from '../verify.ts';

/** The settings that the kubelet's configuration was last made from. */
const settings = `${layout.config}/kubelet.yaml`;

/** kubeadm makes a kubelet's configuration from what the cluster stores, unless it is newer than the file `since`. */
export function kubeletConfigWritten({ master }: SiteNode, since: string): CommandResource {
  // a master's own API server, which its kubelet uses, may be what is to be fixed
  const access = master ? ['--kubeconfig', layout.adminConf] : [];
  return {
    kind: 'command',
    unit: 'settings-kubelet',
    argv: [`${layout.bin}/kubeadm`, 'upgrade', 'node', 'phase', 'kubelet-config', ...access, '--patches', patchDirectory],
    done: ['find', layout.kubeletConfig, '-newer', since],
    donePrints: layout.kubeletConfig,
    watch: [since],
    timeoutSeconds: 60,
    undo: 'none-needed',
  };
}

/**
 * Applies changed settings to the kubelets, one node after the other. kubeadm makes the configuration of each from what the cluster stores
 * (`kubeletSettings`). Pods go on running while their kubelet restarts.
 * @param nodes those that are part of the cluster already, in the order of their turns
 */
export function changeKubelets(site: Site, nodes: readonly SiteNode[], needs: readonly StepId[]): StepDraft[] {
  const { spec } = site;
  const serves = kubeletServing(spec, layout);
  const leaves = renamedLeaves(site);
  return nodes.map((node, i) => {
    const certificate = of(leaves, node, 'kubelet').flatMap(filesOf);
    const before = nodes[i - 1];
    return {
      phase: node.master ? 'control-plane' : 'workers',
      kind: kinds.changeKubelet,
      node,
      needs: before === undefined ? needs : [stepId(kinds.changeKubelet, before)],
      resources: [
        ...(changesHardening(site) ? kernelSettings(site, node) : []),
        ...certificate,
        // a node that an earlier Barque deployed may have none
        ...kubeletFiles(spec, node),
        { kind: 'file', path: settings, mode: 0o644, content: yaml(kubeletDocument(spec)) },
        kubeletConfigWritten(node, settings),
        {
          kind: 'service',
          unit: layout.kubeletUnit,
          started: true,
          watch: [settings, layout.kubeletConfig, ...certificate.map(({ path }) => path)],
          ...(serves && { serves }),
        },
        // reserved memory may leave too little for the pods of a master: the next one must not follow then
        ...(node.master
          ? [
              healthCheck({ name: 'api-servers-ready', servers: [api(site, node)] }, 120),
              // its own pods only: another node may be what this change is to fixed
              healthCheck(
                {
                  name: 'system-pods-ready',
                  namespaces: ['kube-system'],
                  away: othersThan(site, node),
                  only: systemWorkloads(spec),
                },
                240,
              ),
            ]
          : []),
      ],
    };
  });
}

const othersThan = ({ nodes, away }: Site, node: SiteNode): string[] =>
  [...nodes, ...away].filter((one) => one !== node).map(({ hostname }) => hostname);
