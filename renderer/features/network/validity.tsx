import { Checkbox, SegmentedControl } from '@mantine/core';
import { type Term, termOf, terms } from '../../../shared/certificates/validity.ts';
import { Panel } from '../../components/panel.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import type { DraftEditing } from './draft-editing.ts';
import { fieldError } from './field-error.ts';

const usual = terms['year-1'];

/** How long the certificates of the cluster are valid, and what that means; other numbers of days are entered under Advanced. */
export function Validity({ draft, edit, wrong }: Pick<DraftEditing, 'draft' | 'edit' | 'wrong'>) {
  const words = useWords(networkWords);
  const language = useLanguage();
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
      {(term === 'year-1' || term === undefined || draft.autoRenew === true) && (
        <Checkbox
          mt="md"
          data-field="autoRenew"
          label={words.autoRenew}
          description={words.autoRenewMeans}
          error={fieldError(wrong, 'autoRenew', language)}
          checked={draft.autoRenew ?? false}
          onChange={({ currentTarget: { checked } }) => edit((held) => ({ ...held, autoRenew: checked }))}
        />
      )}
    </Panel>
  );
}
