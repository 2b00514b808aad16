import type { Areas, Variants } from '../round.ts';
import { access } from './access.ts';
import { addOns } from './add-ons/add-ons.ts';
import { addWorkers } from './add-workers.ts';
import { adoptScenarios } from './adopt/adopt.ts';
import { allHostsLost } from './all-hosts-lost.ts';
import { applications } from './applications.ts';
import { autoRenewal, autoRenewalStacked } from './auto-renewal.ts';
import { bastion, bastionLogins } from './bastion.ts';
import { bundle } from './bundle/bundle.ts';
import { extendCa, rotateCa } from './ca-change.ts';
import { classic } from './classic/classic.ts';
import { clusterStates } from './cluster-states.ts';
import { companyCa } from './company-ca.ts';
import { conformanceUpgraded } from './conformance/conformance.ts';
import { dataGuards } from './data-guards.ts';
import { deployEqualsRelease } from './deploy-equals-release.ts';
import { distribute } from './distribute.ts';
import { drillDefects, drillKilled, drills } from './drill/drill.ts';
import { endpoints } from './endpoints/endpoints.ts';
import { withLvs } from './endpoints/lvs.ts';
import { etcdFull } from './etcd-full.ts';
import { firewall, firewallStacked } from './firewall.ts';
import { hardening } from './hardening/hardening.ts';
import { healthApply, healthFaults, healthLvs, healthPredictions, healthReleased } from './health/health.ts';
import { hostile } from './hostile.ts';
import { applyGuards } from './in-use/apply-guards.ts';
import { joinInterrupted } from './join-interrupted.ts';
import { killed } from './killed.ts';
import { kubeletFails } from './kubelet-fails.ts';
import { largeBackup } from './large-backup.ts';
import { lifeScenarios } from './life/life.ts';
import { pairs } from './life/pairs.ts';
import { manifests } from './manifests/manifests.ts';
import { matrix } from './matrix/matrix.ts';
import { members, membersStacked } from './members/members.ts';
import { neighbours } from './neighbours.ts';
import { nodeLocal } from './node-local.ts';
import { oldRelease } from './old-release.ts';
import { onSite } from './on-site.ts';
import { calico, canal } from './pod-network/calico.ts';
import { cilium, ciliumOperations } from './pod-network/cilium.ts';
import { dualStackE2e, dualStackScenarios } from './pod-network/dual-stack.ts';
import { firewallReload } from './pod-network/firewall-reload.ts';
import { dualStackAddOns } from './pod-network/dual-stack-add-ons.ts';
import { dualStackPreflight } from './pod-network/dual-stack-preflight.ts';
import { ownNetwork } from './own-network.ts';
import { plantedFaults } from './planted-faults.ts';
import { power } from './power.ts';
import { preflightNetwork } from './preflight-network.ts';
import { readmeCluster } from './readme/cluster.ts';
import { reconfigure } from './reconfigure/reconfigure.ts';
import { reconnect } from './reconnect.ts';
import { recover } from './recover.ts';
import { refusals } from './refusals.ts';
import { registry } from './registry.ts';
import { removeWorker } from './remove-worker.ts';
import { renew, renewStacked } from './renew.ts';
import { reset } from './reset.ts';
import { restore, restoreStacked } from './restore.ts';
import { resumeRelease } from './resume-release.ts';
import { scheduledBackup } from './scheduled-backup.ts';
import { secrets } from './secrets.ts';
import type { SharingScenario } from './shared-cluster.ts';
import { move, moveStacked } from './move.ts';
import { moveEndpoint } from './move-rolling.ts';
import { patch, patchVm } from './patch.ts';
import { siteAddOns } from './add-ons/site-add-ons.ts';
import { shutdown } from './shutdown.ts';
import { smoke } from './smoke.ts';
import { stacked } from './stacked.ts';
import { tenYears } from './ten-years.ts';
import { rebootVm, upgrade, upgradeEqualsNew, upgradeFirstRelease, upgradeOldEtcd, upgradeStacked } from './upgrade/upgrade.ts';
import { versions } from './versions.ts';
import { mixedSystems } from './vm/mixed-systems.ts';
import { readme, selinux } from './vm/vm.ts';
import { windows } from './windows/windows.ts';
import { diagnostics } from './wizard/diagnostics.ts';
import { wizard } from './wizard/wizard.ts';

const each = (...distinct: SharingScenario[]): Variants<SharingScenario>[] => distinct.map((one) => [one]);

/** The areas of behaviour. An inner list has variants of one behaviour. */
const listed: Areas<SharingScenario> = {
  deployment: each(smoke),
  'versions and combinations': [[stacked, ...versions], ...each(...matrix, ownNetwork, manifests, deployEqualsRelease)],
  'pod network': [
    dualStackScenarios,
    ...each(calico, canal, cilium, ciliumOperations, firewallReload, dualStackPreflight, dualStackAddOns, dualStackE2e),
  ],
  'preflight and access': each(refusals, plantedFaults, preflightNetwork, access, bastion, bastionLogins, onSite, windows),
  'bundles and applications': each(bundle, registry, applications, addOns, siteAddOns),
  'interrupted deployments': each(killed, joinInterrupted, distribute, reconnect, kubeletFails, resumeRelease),
  UI: each(wizard),
  certificates: [[renew, renewStacked], [autoRenewal, autoRenewalStacked], extendCa, rotateCa, ...each(companyCa, tenYears)],
  'backup and restore': [
    [restore, restoreStacked],
    adoptScenarios,
    ...each(scheduledBackup, allHostsLost, etcdFull, largeBackup, dataGuards, recover),
  ],
  failover: [drills, endpoints, ...each(drillDefects, drillKilled, nodeLocal)],
  'health and repair': [healthFaults, ...each(diagnostics, healthPredictions, healthApply, healthReleased)],
  security: [[firewall, firewallStacked], ...each(secrets, hostile, hardening)],
  'adding and removing nodes': [[members, membersStacked], ...each(addWorkers, removeWorker, reset, neighbours)],
  'changing a cluster': each(reconfigure, applyGuards, clusterStates),
  'power and shutdown': each(power, shutdown),
  'new addresses': [[move, moveStacked], ...each(moveEndpoint)],
  upgrade: each(patch, upgrade, upgradeStacked, upgradeFirstRelease, upgradeOldEtcd, upgradeEqualsNew, oldRelease),
  'a year of operation': [lifeScenarios],
};

/** The scenarios that a round chooses from. A scenario with parts is replaced by them, as variants. */
export const areas: Areas<SharingScenario> = Object.fromEntries(
  Object.entries(listed).map(([area, behaviours]) => [
    area,
    behaviours.map((variants) => variants.flatMap((one) => one.parts ?? [one])),
  ]),
);

/** Every scenario that comes up in rounds, `smoke` first. */
export const rotating: readonly SharingScenario[] = Object.values(areas).flat(2);

/** Scenarios that run only for a release: virtual machines, conformance, pairs of operations and the frozen classic procedure. */
export const forRelease: readonly SharingScenario[] = [
  readme,
  readmeCluster,
  mixedSystems,
  selinux,
  rebootVm,
  patchVm,
  ...withLvs,
  healthLvs,
  conformanceUpgraded,
  pairs,
  classic,
];

/** All scenarios and their parts. */
export const scenarios: readonly SharingScenario[] = [...Object.values(listed).flat(2), ...forRelease].flatMap((one) => [
  one,
  ...(one.parts ?? []),
]);

/**
 * Finds scenarios by name. Without an exact match, a name is a prefix: `matrix` selects `matrix-nginx` and the other `matrix-*`,
 * without their parts.
 * @throws TypeError for a name that matches none
 */
export function findScenarios(names: readonly string[]): SharingScenario[] {
  const wanted = names.flatMap((name) => {
    const exact = scenarios.filter((one) => one.name === name);
    const found =
      exact.length > 0 ? exact : scenarios.filter((one) => one.name.startsWith(`${name}-`) && !one.name.includes('/'));
    if (found.length === 0) throw new TypeError(`no scenario '${name}'`);
    return found;
  });
  return scenarios.filter((one) => wanted.includes(one));
}
