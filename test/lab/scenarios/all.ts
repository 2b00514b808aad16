import type { Areas, Variants } from '../round.ts';
import { access } from './access.ts';
import { addOns } from './add-ons/add-ons.ts';
import { addWorkers } from './add-workers.ts';
import { adoptScenarios, releasedAdopted } from './adopt/adopt.ts';
import { allHostsLost } from './all-hosts-lost.ts';
import { adopted as adoptedApp } from './app/adopted.ts';
import { life as appLife } from './app/life.ts';
import { supplied } from './app/supplied.ts';
import { throughUi } from './app/ui.ts';
import { applications } from './applications.ts';
import { autoRenewal, autoRenewalStacked } from './auto-renewal.ts';
import { bastion, bastionLogins } from './bastion.ts';
import { clients } from './clients.ts';
import { bundle } from './bundle/bundle.ts';
import { extendCa, rotateCa } from './ca-change.ts';
import { classic } from './classic/classic.ts';
import { companyCa } from './company-ca.ts';
import { conformanceUpgraded } from './conformance/conformance.ts';
import { dataGuards } from './data-guards.ts';
import { distribute } from './distribute.ts';
import { drillDefects, drillKilled, drills } from './drill/drill.ts';
import { endpoints } from './endpoints/endpoints.ts';
import { withLvs } from './endpoints/lvs.ts';
import { etcdFull } from './etcd-full.ts';
import { firewall } from './firewall.ts';
import { hardening } from './hardening/hardening.ts';
import { healthApply, healthFaults, healthPredictions } from './health/health.ts';
import { hostile } from './hostile.ts';
import { applyGuards } from './in-use/apply-guards.ts';
import { joinInterrupted } from './join-interrupted.ts';
import { killed } from './killed.ts';
import { kubeletFails } from './kubelet-fails.ts';
import { largeBackup } from './large-backup.ts';
import { lifeStacked } from './life/life.ts';
import { pairs } from './life/pairs.ts';
import { manifests } from './manifests/manifests.ts';
import { matrix } from './matrix.ts';
import { members } from './members/members.ts';
import { neighbours } from './neighbours.ts';
import { nodeLocal } from './node-local.ts';
import { onSite } from './on-site.ts';
import { calico, canal } from './pod-network/calico.ts';
import { cilium, ciliumOperations } from './pod-network/cilium.ts';
import { dualStackE2e, dualStackFlannel, dualStackOperations } from './pod-network/dual-stack.ts';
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
import { handOver } from './hand-over.ts';
import { recover } from './recover.ts';
import { refusals } from './refusals.ts';
import { registry } from './registry.ts';
import { newestRelease } from './released/newest.ts';
import { oldestRelease } from './released/oldest.ts';
import { resumeRelease } from './released/resume.ts';
import { removeWorker } from './remove-worker.ts';
import { renew } from './renew.ts';
import { reset } from './reset.ts';
import { restore } from './restore.ts';
import { scheduledBackup } from './scheduled-backup.ts';
import { survivor } from './survivor.ts';
import { secrets } from './secrets.ts';
import type { SharingScenario } from './shared-cluster.ts';
import { moves } from './move.ts';
import { moveEndpoint } from './move-rolling.ts';
import { patch, patchVm } from './patch.ts';
import { alertsAndVolumes } from './add-ons/alerts-and-volumes.ts';
import { loginsAndIngress } from './add-ons/logins-and-ingress.ts';
import { cloudImage } from './vm/cloud-image.ts';
import { nfs } from './vm/nfs.ts';
import { siteAddOns } from './add-ons/site-add-ons.ts';
import { shutdown } from './shutdown.ts';
import { smoke } from './smoke.ts';
import { stacked } from './stacked.ts';
import { tenYears } from './ten-years.ts';
import { upgrade, upgradeEqualsNew, upgradeOldEtcd, upgradeStacked, upgradeToDefault } from './upgrade/upgrade.ts';
import { userAccess } from './user-access.ts';
import { oldestVersion } from './versions.ts';
import { mixedSystems } from './vm/mixed-systems.ts';
import { readme, selinux } from './vm/vm.ts';
import { windows } from './windows/windows.ts';
import { diagnostics } from './wizard/diagnostics.ts';
import { wizard } from './wizard/wizard.ts';
import { etcdHostScenarios } from './etcd-hosts.ts';

const each = (...distinct: SharingScenario[]): Variants<SharingScenario>[] => distinct.map((one) => [one]);

/** The scenarios that a round chooses from, by area of behaviour. An inner list has variants of one behaviour. */
export const areas: Areas<SharingScenario> = {
  deployment: each(smoke),
  'versions and combinations': [[stacked, oldestVersion], matrix, ...each(ownNetwork, manifests)],
  'pod network': [
    [dualStackFlannel],
    [cilium, ciliumOperations],
    ...each(calico, canal, firewallReload, dualStackPreflight, dualStackAddOns, dualStackE2e),
  ],
  'preflight and access': each(
    refusals,
    plantedFaults,
    preflightNetwork,
    access,
    bastion,
    bastionLogins,
    clients,
    onSite,
    windows,
  ),
  'bundles and applications': each(bundle, registry, applications, addOns, appLife, adoptedApp, throughUi, supplied),
  'interrupted deployments': each(killed, joinInterrupted, distribute, reconnect, kubeletFails),
  UI: each(wizard),
  certificates: [[autoRenewal, autoRenewalStacked], ...each(renew, extendCa, rotateCa, companyCa, tenYears)],
  'backup and restore': [
    adoptScenarios,
    allHostsLost,
    survivor,
    ...each(restore, scheduledBackup, etcdFull, largeBackup, dataGuards, recover, handOver),
  ],
  failover: [drills, ...each(endpoints, drillDefects, drillKilled, nodeLocal)],
  'health and repair': [healthFaults, ...each(diagnostics, healthPredictions, healthApply)],
  security: each(firewall, secrets, hostile, hardening, userAccess),
  'adding and removing nodes': [members, ...each(addWorkers, removeWorker, reset, neighbours)],
  'changing a cluster': [reconfigure, applyGuards],
  'power and shutdown': [power, [shutdown]],
  'new addresses': [moves, [moveEndpoint]],
  upgrade: each(patch, upgrade, upgradeToDefault, upgradeStacked, upgradeOldEtcd, upgradeEqualsNew),
};

/** Every scenario that comes up in rounds, `smoke` first. */
export const rotating: readonly SharingScenario[] = Object.values(areas).flat(2);

/** Virtual machines, earlier releases, the longest scenarios and the frozen classic procedure. */
const outsideRounds: readonly SharingScenario[] = [
  readme,
  readmeCluster,
  mixedSystems,
  selinux,
  patchVm,
  cloudImage,
  nfs,
  ...withLvs,
  oldestRelease,
  newestRelease,
  resumeRelease,
  releasedAdopted,
  ...etcdHostScenarios,
  alertsAndVolumes,
  loginsAndIngress,
  siteAddOns,
  dualStackOperations,
  conformanceUpgraded,
  lifeStacked,
  pairs,
  classic,
];

export const scenarios: readonly SharingScenario[] = [...rotating, ...outsideRounds];

/**
 * Finds scenarios by name. Without an exact match, a name is a prefix: `power` selects `power/*`, and `matrix` all `matrix-*`.
 * @throws TypeError for a name that matches none
 */
export function findScenarios(names: readonly string[]): SharingScenario[] {
  const wanted = names.flatMap((name) => {
    const found = [name, `${name}/`, `${name}-`]
      .map((prefix, at) => scenarios.filter((one) => (at === 0 ? one.name === name : one.name.startsWith(prefix))))
      .find(({ length }) => length > 0);
    if (found === undefined) throw new TypeError(`no scenario '${name}'`);
    return found;
  });
  return scenarios.filter((one) => wanted.includes(one));
}

/** What fits into a night: every area, what is new since the last release, the README, earlier releases, a year's life and conformance. */
export const forRelease: readonly SharingScenario[] = findScenarios([
  'smoke',
  'stacked',
  'dual-stack-preflight',
  'clients',
  'app/life',
  'killed',
  'wizard',
  'renew',
  'survivor/external',
  'hand-over',
  'drill/keepalived',
  'health-faults/two-members',
  'user-access',
  'add-workers',
  'reconfigure/nodes-and-network',
  'power/4-5',
  'move/master-lost',
  'upgrade-to-default',
  'readme',
  'readme-cluster',
  'cloud-image',
  'nfs',
  'released',
  'etcd-hosts',
  'alerts-and-volumes',
  'logins-and-ingress',
  'conformance-upgraded',
  'life-stacked',
]);
