import { layout } from '../../../model/layout.ts';
import type { Site, SiteNode } from '../../../cluster/site.ts';
import type { StepId } from '../../../plan/plan.ts';
import type { CommandResource } from '../../../plan/resources/command.ts';
import * as kinds from '../../../plan/steps/settings.ts';
import { stepId } from '../../../plan/step-draft.ts';
import { kubeletDocument, patchDirectory } from '../../../templates/kubeadm.ts';
import { yaml } from '../../../model/text/yaml.ts';
import { changesHardening } from '../hardening.ts';
import { kubeletFiles, kubeletHealthProbe } from '../kubelet.ts';
import { leafCertificateFiles } from '../leaf-files.ts';
import { kernelSettings } from '../prepare.ts';
import { apiServerUrl, nodeCertificates, healthCheck } from '../restart.ts';
import type { StepDraft } from '../step.ts';
import { certificatesToReissue } from './reissued-certificates.ts';
import { systemWorkloads } from '../verify.ts';

/** The settings from which the kubelet's configuration was last generated. */
const settingsPath = `${layout.config}/kubelet.yaml`;

/** Has kubeadm regenerate the kubelet's config file from the cluster's ConfigMap, unless the file is newer than `triggerPath`. */
export function writeKubeletConfig({ master }: SiteNode, triggerPath: string): CommandResource {
  // a master's kubelet uses the local API server, which may be down; admin.conf is used instead
  const access = master ? ['--kubeconfig', layout.adminConf] : [];
  return {
    kind: 'command',
    unit: 'settings-kubelet',
    argv: [`${layout.bin}/kubeadm`, 'upgrade', 'node', 'phase', 'kubelet-config', ...access, '--patches', patchDirectory],
    done: ['find', layout.kubeletConfig, '-newer', triggerPath],
    donePrints: layout.kubeletConfig,
    watch: [triggerPath],
    timeoutSeconds: 60,
    undo: 'none-needed',
  };
}

/**
 * Applies changed settings to the kubelets, one node at a time. kubeadm generates each configuration from the cluster's ConfigMap
 * (`kubeletConfigMap`). Pods keep running while their kubelet restarts.
 * @param nodes the existing nodes, in update order
 */
export function changeKubelets(site: Site, nodes: readonly SiteNode[], needs: readonly StepId[]): StepDraft[] {
  const { spec } = site;
  const probe = kubeletHealthProbe(spec, layout);
  const reissued = certificatesToReissue(site);
  return nodes.map((node, i) => {
    const certificate = nodeCertificates(reissued, node, 'kubelet').flatMap(leafCertificateFiles);
    const previous = nodes[i - 1];
    return {
      phase: node.master ? 'control-plane' : 'workers',
      kind: kinds.changeKubelet,
      node,
      needs: previous === undefined ? needs : [stepId(kinds.changeKubelet, previous)],
      resources: [
        ...(changesHardening(site) ? kernelSettings(site, node) : []),
        ...certificate,
        // these may be missing on a node deployed by an earlier Barque version
        ...kubeletFiles(spec, node),
        { kind: 'file', path: settingsPath, mode: 0o644, content: yaml(kubeletDocument(spec)) },
        writeKubeletConfig(node, settingsPath),
        {
          kind: 'service',
          unit: layout.kubeletUnit,
          started: true,
          watch: [settingsPath, layout.kubeletConfig, ...certificate.map(({ path }) => path)],
          ...(probe && { readinessProbe: probe }),
        },
        // reserved memory may leave too little for a master's pods; the update must then stop before the next master
        ...(node.master
          ? [
              healthCheck({ name: 'api-servers-ready', servers: [apiServerUrl(site, node)] }, 120),
              // only this node's pods: the change may be meant to fix another node
              healthCheck(
                {
                  name: 'system-pods-ready',
                  namespaces: ['kube-system'],
                  // the nodes whose pods are ignored
                  unreachableNodes: otherHostnames(site, node),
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

const otherHostnames = ({ nodes, unreachable }: Site, node: SiteNode): string[] =>
  [...nodes, ...unreachable].filter((one) => one !== node).map(({ hostname }) => hostname);
