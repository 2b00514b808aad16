import { Button, Modal, PasswordInput, TextInput } from '@mantine/core';
import { useEffect, useState, type SubmitEvent } from 'react';
import type { Question } from '../../shared/contract/hosts.ts';
import { useWords } from '../locales/language.tsx';
import { shared } from '../locales/shared.ts';
import { questionWords } from '../locales/questions.ts';
import { useCluster } from '../store/use-cluster.tsx';
import { useLongList } from '../components/long-list.tsx';
import { Prose } from '../components/prose.tsx';

type Trust = Question & { readonly ask: { readonly kind: 'trust' } };
type Prompts = Question & { readonly ask: { readonly kind: 'prompts' } };
const isTrust = (question: Question): question is Trust => question.ask.kind === 'trust';
const isPrompts = (question: Question): question is Prompts => question.ask.kind === 'prompts';

/** Questions to the operator, on any screen: all fingerprints together in the order of the nodes, and logins one by one. */
export function Questions() {
  const questions = useCluster((state) => state.questions);
  const nodes = useCluster((state) => state.draft.nodes);
  const [prompts] = questions.filter(isPrompts);
  if (prompts !== undefined) return <Login key={prompts.id} question={prompts} />;
  const rows = new Map(nodes.map(({ name }, row) => [name, row]));
  const rank = ({ host }: Trust) => rows.get(host) ?? -1;
  const trust = questions.filter(isTrust).sort((a, b) => rank(a) - rank(b));
  return trust.length === 0 ? null : <Fingerprints asked={trust} />;
}

function useAnswer(): (question: Question, answers: readonly string[] | null) => void {
  const answer = useCluster((state) => state.answer);
  return (question, answers) => {
    // If a question was closed without an answer, its host shows the reason.
    answer(question, answers).catch(() => undefined);
  };
}

/** How long further hosts are waited for, in ms, so that their keys are in the same list. */
const patience = 4000;

/** How many hosts may still show a key; none after some time without a new one. */
function useStillConnecting(questions: readonly Trust[]): number {
  const hosts = useCluster((state) => state.hosts);
  const [waited, setWaited] = useState(-1);
  useEffect(() => {
    const timer = setTimeout(() => setWaited(questions.length), patience);
    return () => clearTimeout(timer);
  }, [questions.length]);
  const asked = new Set(questions.map(({ host }) => host));
  const others = [...hosts].filter(([name, { state }]) => state === 'connecting' && !asked.has(name)).length;
  return waited === questions.length ? 0 : others;
}

function Fingerprints({ asked }: { readonly asked: readonly Trust[] }) {
  const words = useWords(questionWords);
  const answerOne = useAnswer();
  // the status and a run may ask about the same key
  const keyOf = ({ host, ask }: Trust): string => JSON.stringify([host, ask]);
  const questions = [...new Map(asked.map((question) => [keyOf(question), question])).values()];
  const answer = (question: Trust, answers: readonly string[] | null) =>
    asked.filter((other) => keyOf(other) === keyOf(question)).forEach((same) => answerOne(same, answers));
  const { shown, filter, more } = useLongList(questions, { first: 50 });
  const others = useStillConnecting(questions);
  const all = (answers: readonly string[] | null) => asked.forEach((question) => answerOne(question, answers));
  return (
    <Modal opened onClose={() => all(null)} withCloseButton={false} size="xl" title={words.trustTitle(questions.length)}>
      <p className="quiet">
        <Prose text={words.trustLead} />
      </p>
      {filter}
      <div className="fingerprints">
        <table className="plain">
          <thead>
            <tr>
              <th>{words.host}</th>
              <th>{words.address}</th>
              <th>{words.fingerprint}</th>
              <th />
            </tr>
          </thead>
          <tbody>
            {shown.map((question) => (
              <tr key={question.id}>
                <td className="mono">{question.host}</td>
                <td className="mono">{question.ask.address}</td>
                <td className="mono">{question.ask.fingerprint}</td>
                <td className="right">
                  {questions.length > 1 && (
                    <Button size="compact-xs" variant="default" onClick={() => answer(question, ['yes'])}>
                      {words.accept}
                    </Button>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
        {more}
      </div>
      <div className="dialog-actions">
        <Button variant="default" onClick={() => all(null)}>
          {words.decline}
        </Button>
        {others > 0 && (
          <span className="quiet" role="status">
            {words.moreHosts(others)}
          </span>
        )}
        <Button data-autofocus disabled={others > 0} onClick={() => all(['yes'])}>
          {questions.length === 1 ? words.accept : words.acceptAll(questions.length)}
        </Button>
      </div>
    </Modal>
  );
}

function Login({ question }: { readonly question: Prompts }) {
  const words = useWords(questionWords);
  const common = useWords(shared);
  const answer = useAnswer();
  const { instruction, prompts } = question.ask;
  const [typed, setTyped] = useState<readonly string[]>(prompts.map(() => ''));
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    answer(question, typed);
  };
  return (
    <Modal opened onClose={() => answer(question, null)} withCloseButton={false} title={words.promptsTitle(question.host)}>
      <form onSubmit={submit}>
        {instruction !== '' && <p className="quiet">{instruction}</p>}
        {prompts.map(({ text, echo }, index) => {
          const Field = echo ? TextInput : PasswordInput;
          return (
            <Field
              key={index}
              label={text}
              autoComplete="off"
              data-autofocus={index === 0 ? true : undefined}
              value={typed[index] ?? ''}
              onChange={(event) => {
                const { value } = event.currentTarget;
                setTyped((held) => held.with(index, value));
              }}
            />
          );
        })}
        <div className="dialog-actions">
          <Button variant="default" onClick={() => answer(question, null)}>
            {common.cancel}
          </Button>
          <Button type="submit">{words.answer}</Button>
        </div>
      </form>
    </Modal>
  );
}
