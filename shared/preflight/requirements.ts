import { selectedComponents, checkHostRequirements, checkVersionRequirements } from '../needs/requirements.ts';
import { blocker, type HostCheck, refusal } from './check.ts';
import { isExistingNode } from './joined.ts';

/** The pod network and the add-ons run on this Kubernetes and on every host. What a cluster already runs is not checked again. */
export const requirements: HostCheck = {
  id: 'requirements',
  name: { en: 'Requirements of the pod network and add-ons', zh: 'Pod 网络与附加组件的运行要求' },
  run: ({ spec, nodes, deployed }) => {
    const running = deployed === undefined ? [] : selectedComponents(deployed);
    return selectedComponents(spec).flatMap((component) => {
      const isNew = !running.some(({ group, id }) => group === component.group && id === component.id);
      // outside its version range, a component is either only unsupported or certain to fail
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
