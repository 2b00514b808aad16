import { selectedComponents, checkHostRequirements, checkVersionRequirements } from '../needs/requirements.ts';
import { blocker, type HostCheck, refusal } from './check.ts';
import { isExistingNode } from './joined.ts';

/**
 * Checks that the CNI plugin and the add-ons support the Kubernetes version and every host. Components that are already deployed
 * are checked only on new nodes.
 */
export const requirements: HostCheck = {
  id: 'requirements',
  name: { en: 'CNI and add-on requirements', zh: 'Pod 网络与附加组件的运行要求' },
  run: ({ spec, nodes, deployed }) => {
    const running = deployed === undefined ? [] : selectedComponents(deployed);
    return selectedComponents(spec).flatMap((component) => {
      const isNew = !running.some(({ group, id }) => group === component.group && id === component.id);
      // the operator may accept a `blocker` (the version is only unsupported), but not a `refusal` (it is certain to fail)
      const severity = component.requires.kubernetes?.outside === 'unsupported' ? blocker : refusal;
      return [
        ...(isNew ? checkVersionRequirements(component, spec.kubernetes.version).map((unmet) => severity(unmet)) : []),
        ...nodes
          .filter((node) => isNew || !isExistingNode(node))
          .flatMap(({ name, facts }) => checkHostRequirements(component, { ...facts, name }))
          .map(refusal),
      ];
    });
  },
};
