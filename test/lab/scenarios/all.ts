import { access } from './access.ts';
import { addOns } from './add-ons/add-ons.ts';
import { allLost } from './all-lost.ts';
import { applications } from './applications.ts';
import { autoRenewal, autoRenewalStacked } from './auto-renewal.ts';
import { bastion, bastionLogins } from './bastion.ts';
import { bundle } from './bundle/bundle.ts';
import { classic } from './classic/classic.ts';
import { companyCa } from './company-ca.ts';
import { conformance, conformanceUpgraded } from './conformance/conformance.ts';
import { cutOff } from './cut-off.ts';
import { distribute } from './distribute.ts';
import { endpoints } from './endpoints/endpoints.ts';
import { etcdFull } from './etcd-full.ts';
import { hardening } from './hardening/hardening.ts';
import { health } from './health/health.ts';
import { hostile } from './hostile.ts';
import { firewall, firewallStacked } from './firewall.ts';
import { killed } from './killed.ts';
import { leave } from './leave.ts';
import { lives } from './life/life.ts';
import { manifests } from './manifests/manifests.ts';
import { matrix } from './matrix/matrix.ts';
import { members, membersStacked } from './members/members.ts';
import { onSite } from './on-site.ts';
import { neighbours } from './neighbours.ts';
import { nodeLocal } from './node-local.ts';
import { old } from './old.ts';
import { ownNetwork } from './own-network.ts';
import { plantedFaults } from './planted-faults.ts';
import { power } from './power.ts';
import { reconfigure } from './reconfigure/reconfigure.ts';
import { reconnect } from './reconnect.ts';
import { kubeletFails } from './kubelet-fails.ts';
import { recover } from './recover.ts';
import { refusals } from './refusals.ts';
import { reset } from './reset.ts';
import { secrets } from './secrets.ts';
import { registry } from './registry.ts';
import { renew, renewStacked } from './renew.ts';
import { restore, restoreStacked } from './restore.ts';
import { scheduledBackup } from './scheduled-backup.ts';
import { shutdown } from './shutdown.ts';
import { smoke } from './smoke.ts';
import type { Scenario } from './stage.ts';
import { states } from './states.ts';
import { tenYears } from './ten-years.ts';
import { standing } from './standing.ts';
import { stacked } from './stacked.ts';
import { versions } from './versions.ts';
import { readme, selinux } from './vm/vm.ts';
import { widen } from './widen.ts';
import { wizard } from './wizard/wizard.ts';
import { xray } from './xray.ts';
import { largeBackup } from './large-backup.ts';
import { loseNothing } from './lose-nothing.ts';
import { upgradeInUse } from './upgrade/in-use.ts';
import { rebootVm, upgrade, upgradeEqualsNew, upgradeFirstRelease, upgradeOldEtcd, upgradeStacked } from './upgrade/upgrade.ts';
import { drills } from './drill/drill.ts';
import { withLvs } from './endpoints/lvs.ts';

/** Every scenario, the shortest complete deployment first. */
export const scenarios: readonly Scenario[] = [
  smoke,
  stacked,
  ...versions,
  readme,
  selinux,
  conformance,
  conformanceUpgraded,
  manifests,
  wizard,
  ownNetwork,
  applications,
  addOns,
  companyCa,
  secrets,
  killed,
  cutOff,
  distribute,
  reconnect,
  kubeletFails,
  hostile,
  hardening,
  refusals,
  plantedFaults,
  xray,
  widen,
  firewall,
  firewallStacked,
  neighbours,
  leave,
  reset,
  access,
  bastion,
  bastionLogins,
  onSite,
  renew,
  renewStacked,
  autoRenewal,
  autoRenewalStacked,
  tenYears,
  restore,
  restoreStacked,
  etcdFull,
  largeBackup,
  loseNothing,
  allLost,
  scheduledBackup,
  recover,
  members,
  membersStacked,
  reconfigure,
  upgrade,
  upgradeStacked,
  upgradeFirstRelease,
  upgradeOldEtcd,
  upgradeEqualsNew,
  upgradeInUse,
  ...lives,
  rebootVm,
  nodeLocal,
  ...endpoints,
  ...drills,
  ...withLvs,
  ...health,
  old,
  power,
  shutdown,
  states,
  standing,
  ...matrix,
  classic,
  registry,
  bundle,
];
