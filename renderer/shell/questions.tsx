import { Button, Modal, PasswordInput, TextInput } from '@mantine/core';
import { useEffect, useState, type SubmitEvent } from 'react';
import type { Question } from '../../shared/contract/hosts.ts';
import { useMessages } from '../locales/language.tsx';
import { commonMessages } from '../locales/shared.ts';
import { questionMessages } from '../locales/questions.ts';
import { useCluster } from '../store/use-cluster.tsx';
import { useLongList } from '../components/long-list.tsx';
import { Prose } from '../components/prose.tsx';

/** A request to accept an unknown SSH host key. `ask` holds a question's content. */
type HostKeyQuestion = Question & { readonly ask: { readonly kind: 'trust' } };
/** The prompts of a keyboard-interactive SSH login. */
type LoginQuestion = Question & { readonly ask: { readonly kind: 'prompts' } };
const isHostKeyQuestion = (question: Question): question is HostKeyQuestion => question.ask.kind === 'trust';
const isLoginQuestion = (question: Question): question is LoginQuestion => question.ask.kind === 'prompts';

/**
 * Prompts from the engine, on any screen: all host key fingerprints in one dialog, in node order, and login prompts one at a
 * time.
 */
export function Questions() {
  const questions = useCluster((state) => state.questions);
  const nodes = useCluster((state) => state.draft.nodes);
  const [prompts] = questions.filter(isLoginQuestion);
  if (prompts !== undefined) return <Login key={prompts.id} question={prompts} />;
  const indexByName = new Map(nodes.map(({ name }, index) => [name, index]));
  const rank = ({ host }: HostKeyQuestion) => indexByName.get(host) ?? -1;
  const hostKeyQuestions = questions.filter(isHostKeyQuestion).sort((a, b) => rank(a) - rank(b));
  return hostKeyQuestions.length === 0 ? null : <Fingerprints pending={hostKeyQuestions} />;
}

function useAnswer(): (question: Question, answers: readonly string[] | null) => void {
  const answer = useCluster((state) => state.answer);
  return (question, answers) => {
    // If a question was closed without an answer, its host shows the reason.
    answer(question, answers).catch(() => undefined);
  };
}

/** How long to wait for more hosts, in ms, so that their keys appear in the same dialog. */
const batchWaitMs = 4000;

/** Counts the connecting hosts that may still present a key; 0 once no new key has arrived for a while. */
function useStillConnecting(questions: readonly HostKeyQuestion[]): number {
  const hosts = useCluster((state) => state.hosts);
  const [countAtTimeout, setCountAtTimeout] = useState(-1);
  useEffect(() => {
    const timer = setTimeout(() => setCountAtTimeout(questions.length), batchWaitMs);
    return () => clearTimeout(timer);
  }, [questions.length]);
  const promptedHosts = new Set(questions.map(({ host }) => host));
  const connectingCount = [...hosts].filter(([name, { state }]) => state === 'connecting' && !promptedHosts.has(name)).length;
  return countAtTimeout === questions.length ? 0 : connectingCount;
}

function Fingerprints({ pending }: { readonly pending: readonly HostKeyQuestion[] }) {
  const messages = useMessages(questionMessages);
  const answerOne = useAnswer();
  // status polling and a run may both prompt for the same host key
  const questionKey = ({ host, ask }: HostKeyQuestion): string => JSON.stringify([host, ask]);
  const questions = [...new Map(pending.map((question) => [questionKey(question), question])).values()];
  const answer = (question: HostKeyQuestion, answers: readonly string[] | null) =>
    pending.filter((other) => questionKey(other) === questionKey(question)).forEach((duplicate) => answerOne(duplicate, answers));
  const { visibleRows, filter, showMore } = useLongList(questions, { limit: 50 });
  const connectingCount = useStillConnecting(questions);
  const answerAll = (answers: readonly string[] | null) => pending.forEach((question) => answerOne(question, answers));
  return (
    <Modal opened onClose={() => answerAll(null)} withCloseButton={false} size="xl" title={messages.trustTitle(questions.length)}>
      <p className="quiet">
        <Prose text={messages.trustLead} />
      </p>
      {filter}
      <div className="fingerprints">
        <table className="plain">
          <thead>
            <tr>
              <th>{messages.host}</th>
              <th>{messages.address}</th>
              <th>{messages.fingerprint}</th>
              <th />
            </tr>
          </thead>
          <tbody>
            {visibleRows.map((question) => (
              <tr key={question.id}>
                <td className="mono">{question.host}</td>
                <td className="mono">{question.ask.address}</td>
                <td className="mono">{question.ask.fingerprint}</td>
                <td className="right">
                  {questions.length > 1 && (
                    <Button size="compact-xs" variant="default" onClick={() => answer(question, ['yes'])}>
                      {messages.accept}
                    </Button>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
        {showMore}
      </div>
      <div className="dialog-actions">
        <Button variant="default" onClick={() => answerAll(null)}>
          {messages.decline}
        </Button>
        {connectingCount > 0 && (
          <span className="quiet" role="status">
            {messages.moreHosts(connectingCount)}
          </span>
        )}
        <Button data-autofocus disabled={connectingCount > 0} onClick={() => answerAll(['yes'])}>
          {questions.length === 1 ? messages.accept : messages.acceptAll(questions.length)}
        </Button>
      </div>
    </Modal>
  );
}

function Login({ question }: { readonly question: LoginQuestion }) {
  const messages = useMessages(questionMessages);
  const common = useMessages(commonMessages);
  const answer = useAnswer();
  const { instruction, prompts } = question.ask;
  const [responses, setResponses] = useState<readonly string[]>(prompts.map(() => ''));
  const handleSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    answer(question, responses);
  };
  return (
    <Modal opened onClose={() => answer(question, null)} withCloseButton={false} title={messages.promptsTitle(question.host)}>
      <form onSubmit={handleSubmit}>
        {instruction !== '' && <p className="quiet">{instruction}</p>}
        {prompts.map(({ text, echo }, index) => {
          const Field = echo ? TextInput : PasswordInput;
          return (
            <Field
              key={index}
              label={text}
              autoComplete="off"
              data-autofocus={index === 0 ? true : undefined}
              value={responses[index] ?? ''}
              onChange={(event) => {
                const { value } = event.currentTarget;
                setResponses((previous) => previous.with(index, value));
              }}
            />
          );
        })}
        <div className="dialog-actions">
          <Button variant="default" onClick={() => answer(question, null)}>
            {common.cancel}
          </Button>
          <Button type="submit">{messages.answer}</Button>
        </div>
      </form>
    </Modal>
  );
}
