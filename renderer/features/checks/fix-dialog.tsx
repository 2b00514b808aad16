import { Button, Modal } from '@mantine/core';
import type { DraftFix, Finding, AutoFix } from '../../../shared/preflight/check.ts';
import { commandsFor, applyFixes } from '../../../shared/preflight/fixes.ts';
import { Commands } from '../../components/copy-button.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { checksWords } from '../../locales/checks.ts';
import { useWords } from '../../locales/language.tsx';
import { shared } from '../../locales/shared.ts';
import { useEdit } from '../../store/use-cluster.tsx';
import { same } from '../../components/same.ts';

/**
 * Shows, before findings are resolved, which settings will change, what the deployment does by itself, and what remains to be
 * done on the hosts.
 */
export function FixDialog({
  fixes,
  byItself,
  findings,
  close,
}: {
  readonly fixes: readonly DraftFix[];
  readonly byItself: readonly AutoFix[];
  readonly findings: readonly Finding[];
  readonly close: () => void;
}) {
  const words = useWords(checksWords);
  const common = useWords(shared);
  const edit = useEdit();
  const byHand = [...new Set(findings.flatMap(({ problem }) => problem.host ?? []))].flatMap((host) => {
    const lines = findings.filter(({ problem }) => problem.host === host).flatMap(commandsFor);
    return lines.length === 0 ? [] : [{ host, lines: [...new Set(lines)] }];
  });
  const put = () => {
    edit((draft) => applyFixes(draft, fixes));
    close();
  };
  return (
    <Modal opened onClose={close} title={words.fixTitle} size="xl" closeButtonProps={{ 'aria-label': common.close }}>
      <div className="stack">
        {fixes.length > 0 && (
          <section className="stack">
            <h3>{words.fixDraft}</h3>
            <InDraft all={fixes} />
            <p className="quiet">{words.fixDraftLead}</p>
          </section>
        )}
        {byItself.length > 0 && (
          <section className="stack">
            <h3>{words.byItself}</h3>
            <ByItself all={byItself} />
            <p className="quiet">{words.byItselfLead}</p>
          </section>
        )}
        {byHand.length > 0 && (
          <section className="stack">
            <h3>{words.byHand}</h3>
            <p className="quiet">{words.byHandLead}</p>
            {byHand.map(({ host, lines }) => (
              <div key={host}>
                <span className="mono">{host}</span>
                <Commands lines={lines} />
              </div>
            ))}
          </section>
        )}
        <div className="dialog-actions">
          <Button variant={fixes.length === 0 ? 'filled' : 'default'} onClick={close}>
            {fixes.length === 0 ? common.close : common.cancel}
          </Button>
          {fixes.length > 0 && (
            <Button data-autofocus onClick={put}>
              {words.fixDo(fixes.length)}
            </Button>
          )}
        </div>
      </div>
    </Modal>
  );
}

type Words = typeof checksWords.en;

/** The settings that will change, all of them: they are agreed to together. */
function InDraft({ all }: { readonly all: readonly DraftFix[] }) {
  const words = useWords(checksWords);
  const { shown, filter, more } = useLongList(all, { first: all.length });
  const saidOf = ({ what }: DraftFix, value: string) => (value === '' ? words.none : valueOf(words, what, value));
  return (
    <>
      {filter}
      <table className="plain">
        <tbody>
          {shown.map((fix) => (
            <tr key={`${fix.what} ${fix.host ?? ''}`}>
              <td>{words.fixes[fix.what]}</td>
              <td className="mono">{fix.host ?? ''}</td>
              <td className="mono">
                <del>{saidOf(fix, fix.from)}</del> → <ins>{saidOf(fix, fix.to)}</ins>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </>
  );
}

/** What the deployment corrects by itself, once for all hosts with the same correction. */
function ByItself({ all }: { readonly all: readonly AutoFix[] }) {
  const words = useWords(checksWords);
  const { shown, filter, more } = useLongList(same(all, ({ what, found, to }) => [what, found, to]));
  return (
    <>
      {filter}
      <table className="plain">
        <tbody>
          {shown.map(([one, ...others]) => (
            <tr key={`${one.what} ${one.host}`}>
              <td className="whole">{words.rights[one.what]}</td>
              <td className="mono">{[one, ...others].map(({ host }) => host).join(' ')}</td>
              <td className="mono whole">
                {one.found} → {valueOf(words, one.what, one.to)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </>
  );
}

/** A value of a setting that has a few, in words. */
function valueOf(words: Words, what: DraftFix['what'] | AutoFix['what'], value: string): string {
  const named: Readonly<Record<string, string>> =
    what === 'time' || what === 'firewall' || what === 'cgroupV1' ? words[what] : {};
  return named[value] ?? value;
}
