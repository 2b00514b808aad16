import { secret } from '../../model/content.ts';
import { unitPath, layout } from '../../model/layout.ts';
import { pkiNames } from '../../model/pki-names.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { nodesReady } from '../../plan/steps/health-checks.ts';
import { renewalTimer as kind } from '../../plan/steps/renewal.ts';
import { stepId } from '../../plan/step-draft.ts';
import { autoRenewal, renewalDocuments, renewalScript, renewalService, renewalTimer } from '../../templates/auto-renewal.ts';
import { etcdClientPki } from './etcd.ts';
import type { StepDraft } from './step.ts';
import { hasEtcdRole, isControlPlane } from '../../spec/roles.ts';

const { directory, script, kubeadmConfig, etcdAuthorityKey, service, timer } = autoRenewal;

/** The configuration with which a master renews. It follows the master's kubeadm, which refuses that of an older version. */
export const renewalKubeadmConfig = ({ spec }: Site, node: SiteNode): Resource[] =>
  isControlPlane(node) && spec.certificates.autoRenew === true
    ? [
        { kind: 'directory', path: directory, mode: 0o700 },
        { kind: 'file', path: kubeadmConfig, mode: 0o600, content: renewalDocuments(spec, node) },
      ]
    : [];

export const renewalScriptFile = (site: Pick<Site, 'spec' | 'nodes'>, node: SiteNode): Resource => ({
  kind: 'file',
  path: script,
  mode: 0o600,
  content: renewalScript(site, node, etcdClientPki(site.spec, layout)),
});

/** Installs the timer that renews the certificates of each master and etcd host, if the spec enables `autoRenew`. */
export function renewalTimers(site: Site): StepDraft[] {
  const { spec, nodes, first: firstMaster } = site;
  if (spec.certificates.autoRenew !== true) return [];
  const etcdCaKeyResources: Resource[] = [
    { kind: 'directory', path: `${directory}/pki`, mode: 0o700 },
    { kind: 'file', path: etcdAuthorityKey, mode: 0o600, content: [secret(pkiNames.etcdAuthority.key)] },
  ];
  return nodes.filter(isControlPlane).map((node) => ({
    phase: 'add-ons',
    kind,
    node,
    needs: [stepId(nodesReady, firstMaster)],
    resources: [
      ...renewalKubeadmConfig(site, node),
      ...(spec.etcd.topology === 'external' ? etcdCaKeyResources : []),
      renewalScriptFile(site, node),
      { kind: 'file', path: unitPath(service), mode: 0o644, content: renewalService },
      { kind: 'file', path: unitPath(timer), mode: 0o644, content: renewalTimer(spec) },
      { kind: 'service', unit: timer, started: true, watch: [unitPath(service), unitPath(timer)] },
    ],
    // the first etcd host changes how the script finds the masters
    ...(hasEtcdRole(spec) && { membership: { dependsOn: 'masters', resources: [renewalScriptFile(site, node)] } }),
  }));
}

/** Removes the renewal timer from a master, if a previous spec enabled it and this one does not. */
export const removeRenewalTimer = ({ spec, previousSpecs }: Site): Resource[] =>
  spec.certificates.autoRenew !== true && previousSpecs.some(({ certificates }) => certificates.autoRenew === true)
    ? [
        { kind: 'no-service', unit: timer },
        { kind: 'no-service', unit: service },
        ...[etcdAuthorityKey, script, kubeadmConfig, autoRenewal.inProgressMarker].map(
          (path) => ({ kind: 'absent', path }) as const,
        ),
      ]
    : [];
