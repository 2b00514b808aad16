import { Box, SegmentedControl } from '@mantine/core';
import { type Term, termOf, terms } from '../../../shared/cluster/certificates/validity.ts';
import { isChecked } from '../../../shared/spec/draft/form-values.ts';
import { fieldsIn, formField } from '../../../shared/spec/form-fields.ts';
import { Panel } from '../../components/panel.tsx';
import { useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import type { DraftEditing } from './draft-editing.ts';
import { SettingField } from './setting-field.tsx';

const usual = terms['year-1'];
const autoRenew = formField('certificates.autoRenew');

/** How long the certificates of the cluster are valid, and what that means; other numbers of days are entered under Advanced. */
export function Validity({ draft, edit, wrong }: Pick<DraftEditing, 'draft' | 'edit' | 'wrong'>) {
  const words = useWords(networkWords);
  const { algorithm, authorities, leaves } = draft.certificates ?? { algorithm: '', authorities: '', leaves: '' };
  const daysOf = (typed: string, unless: number) => (typed.trim() === '' ? unless : Number(typed));
  const term = termOf({ authorities: daysOf(authorities, usual.authorities), leaves: daysOf(leaves, usual.leaves) });
  const typed = (days: number, unless: number) => (days === unless ? '' : String(days));
  const choose = (to: Term) =>
    edit((held) => ({
      ...held,
      certificates: {
        algorithm,
        authorities: typed(terms[to].authorities, usual.authorities),
        leaves: typed(terms[to].leaves, usual.leaves),
      },
    }));
  const offered: readonly Term[] = ['year-1', 'years-10', 'years-100'];
  const other = { value: 'other', label: words.otherTerm };
  const offersRenewal = term === 'year-1' || term === undefined || isChecked(draft, autoRenew);
  const fields = fieldsIn('validity').filter((field) => field !== autoRenew || offersRenewal);
  return (
    <Panel title={words.validity}>
      <SegmentedControl
        aria-label={words.validity}
        value={term ?? other.value}
        data={[...offered.map((value) => ({ value, label: words.terms[value] })), ...(term === undefined ? [other] : [])]}
        onChange={(value) => {
          const chosen = offered.find((one) => one === value);
          if (chosen) choose(chosen);
        }}
      />
      <p className="quiet hint">{words.termMeans[term ?? 'other']}</p>
      {draft.parent !== undefined && <p className="quiet hint">{words.termOfParent}</p>}
      {fields.map((field) => (
        <Box key={field.path} mt="md">
          <SettingField field={field} draft={draft} edit={edit} wrong={wrong} />
        </Box>
      ))}
    </Panel>
  );
}
