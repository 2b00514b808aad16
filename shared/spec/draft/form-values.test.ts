import { expect, test } from 'vitest';
import { differencesOf } from '../../cluster/spec-differences.ts';
import type { ClusterSpec } from '../cluster-spec.ts';
import { formField, formFields } from '../form-fields.ts';
import { valueAt } from '../shape.ts';
import { documentOf } from './document.ts';
import { draftOf } from './draft-of.ts';
import { type Draft, draft, emptyDraft, emptyNode } from './draft.ts';
import { isChecked, textOf, withChecked, withValue } from './form-values.ts';
import { placeOf } from './place.ts';
import { specOf } from './spec.ts';

const small: Draft = {
  ...emptyDraft('prod'),
  kubernetes: '1.34.4',
  endpoint: { ...emptyDraft('').endpoint, address: '10.0.0.5' },
  nodes: [{ ...emptyNode('a'), name: 'm1', address: '10.0.0.11', roles: 'master' }],
};
function specFrom(given: Draft): ClusterSpec {
  const made = specOf(draft.parse(given));
  return 'spec' in made ? made.spec : expect.unreachable(JSON.stringify(made.problems));
}

test('no two settings share a field of the draft', () => {
  const fields = formFields.map(({ draftField }) => draftField);
  expect(fields).toEqual([...new Set(fields)]);
});

test.each(formFields.filter(({ type }) => type === 'boolean' || type === 'choice'))(
  'choosing $path changes only that setting, and its spec gives the choice back',
  (field) => {
    const other = field.choices.find((value) => value !== field.usual) ?? !isChecked(small, field);
    const spec = specFrom(withValue(small, field, other));
    expect(differencesOf(specFrom(small), spec, ['m1'])).toMatchObject([{ path: field.path, wanted: JSON.stringify(other) }]);
    expect(textOf(draftOf(spec), field)).toBe(String(other));
    expect(draftOf(spec).more).toBe('');
  },
);

test.each(formFields.filter(({ type }) => type !== 'boolean' && type !== 'choice'))(
  'what is typed for $path is stored, gets into the document, and has its errors at its field',
  (field) => {
    const { document, merged } = documentOf(draft.parse(withValue(small, field, ' ７ ')));
    expect(valueAt(document, field.path.split('.'))).toEqual(field.type === 'list' ? ['7'] : field.type === 'number' ? 7 : '7');
    expect(placeOf(field.path, merged)).toEqual({ field: field.draftField });
  },
);

test.each([
  ['mutualTrust', false, { mutualTrust: true }],
  ['certificates.autoRenew', false, { autoRenew: true }],
  ['firewall', true, { firewall: 'leave' }],
  ['selinux', false, { selinux: 'permissive' }],
  ['clones', false, { clones: 'renew' }],
] as const)(
  'the checkbox of %s is stored as releases stored it, and leaves no trace in the spec once it is back',
  (path, usual, stored) => {
    const field = formField(path);
    expect(isChecked(small, field)).toBe(usual);
    const toggled = withChecked(small, field, !usual);
    expect(toggled).toEqual({ ...small, ...stored });
    expect(isChecked(toggled, field)).toBe(!usual);
    expect(documentOf(withChecked(toggled, field, usual)).document).toEqual(documentOf(small).document);
  },
);

test('the first field of a group brings the others, and a default choice is stored as empty', () => {
  const typed = withValue(small, formField('certificates.validity.leaves'), '90');
  const chosen = withValue(typed, formField('certificates.algorithm'), 'rsa-2048');
  expect(chosen.certificates).toEqual({ algorithm: '', authorities: '', leaves: '90' });
});
