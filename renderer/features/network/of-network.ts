import { endpointChoices, networkChoices } from '../../../shared/components/chosen.ts';
import { fieldsOf } from '../../../shared/components/fields.ts';
import type { Place } from '../../../shared/draft/place.ts';

const fields =
  /^(endpoint|network|podNetwork|storage|time|extraSans|etcd|certificates|parent|autoRenew|backup|registry|mutualTrust|firewall|clones|selinux|volumes|nfsExport|addressPool|applications|more)/;
const advanced =
  /^(network\.(nodePorts|dnsDomain)|podNetwork|storage\.(?!root)|extraSans|etcd|certificates|parent|mutualTrust|firewall|clones|selinux|more)/;

/** Whether a field belongs to the network screen. */
export const isOfNetwork = ({ field, node }: Place): boolean => node === undefined && fields.test(field);

/** Whether it is one of those that most sites do not change. */
export const isAdvanced = (field: string): boolean => advanced.test(field) || ofComponents.has(field);

/** The settings of components on this screen. */
const ofComponents = new Set([
  ...networkChoices.flatMap((one) => fieldsOf(one).map(({ key }) => `network.${key}`)),
  ...endpointChoices.flatMap((one) => fieldsOf(one).flatMap(({ key, words }) => (words?.advanced ? [`endpoint.${key}`] : []))),
]);
