import { endpointChoices, networkChoices } from '../../../shared/components/chosen.ts';
import { fieldsOf } from '../../../shared/components/fields.ts';
import type { Place } from '../../../shared/spec/draft/place.ts';
import { fieldsIn, formFields } from '../../../shared/spec/form-fields.ts';

/** The fields with editors of their own. */
const edited = /^(endpoint|network|podNetwork|time|parent|backup|registry|volumes|nfsExport|addressPool|applications|more)/;

/** Whether a field belongs to the network screen. */
export const isOfNetwork = ({ field, node }: Place): boolean =>
  node === undefined && (edited.test(field) || formFields.some(({ draftField }) => draftField === field));

/** Whether it is one of those that most sites do not change. */
export const isAdvanced = (field: string): boolean => advanced.has(field);

const advanced = new Set([
  ...['parent', 'more'],
  ...fieldsIn().map(({ draftField }) => draftField),
  ...networkChoices.flatMap((one) => fieldsOf(one).flatMap(({ key, words }) => (words?.advanced ? [`network.${key}`] : []))),
  ...endpointChoices.flatMap((one) => fieldsOf(one).flatMap(({ key, words }) => (words?.advanced ? [`endpoint.${key}`] : []))),
]);
