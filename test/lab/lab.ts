/** The lab, for tests with real nodes; README.md describes it. */
export { labFromEnvironment, type Lab } from './settings.ts';
export {
  up,
  down,
  off,
  on,
  move,
  readdress,
  removeAddress,
  cut,
  mend,
  shape,
  shapeOperator,
  list,
  type UpOptions,
} from './nodes.ts';
export { allButForwarding, allTraits, type Trait } from './awkward.ts';
export { argvInLab, inLab, inLabInteractive, type Shape } from './network.ts';
export { nodeNetnsPrefix } from './lxc.ts';
export { prioritizeControlPlane } from './processor-time.ts';
export { onNode, password, secretsFile, sshArgv } from './access.ts';
export { labSpec, labSpecYaml, type SpecOptions } from './spec.ts';
export { findMissingNeeds, installNeeds, type Need } from './needs.ts';
export { firstNicAddresses, ipv6Address, movedVip, networks, newNetwork, vipAddress, type LabNode } from './topology.ts';
export { bundle } from './bundle/bundle.ts';
export { signingKeys, trustedKeysOf } from './bundle/signing-keys.ts';
export { kit, programPath } from './kit/kit.ts';
