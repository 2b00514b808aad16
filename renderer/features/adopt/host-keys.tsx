import { Button, Checkbox, Modal } from '@mantine/core';
import { type ReactNode, useRef, useState } from 'react';
import type { Question } from '../../../shared/contract/hosts.ts';
import { useEngine } from '../../api/engine.tsx';
import { Prose } from '../../components/prose.tsx';
import { useMessages } from '../../locales/language.tsx';
import { questionMessages } from '../../locales/questions.ts';
import { adoptMessages } from './messages.ts';

/** Passes on the items of a stream, except its questions, which the dialog asks. */
export type AskDuring = <Item extends { readonly type: string }>(
  stream: AsyncIterable<Item | { readonly type: 'question'; readonly question: Question }>,
) => AsyncGenerator<Item>;

/**
 * Asks whether to trust new host keys. A cluster's other nodes become known only after the first login, so the operator may accept
 * their keys in advance, for this one stream. Keyboard-interactive logins are declined: the form has none.
 */
export function useHostKeyDialog(): readonly [dialog: ReactNode, askDuring: AskDuring] {
  const engine = useEngine();
  const messages = useMessages(questionMessages);
  const { trustOthers } = useMessages(adoptMessages);
  const [pending, setPending] = useState<readonly Question[]>([]);
  const [includesOthers, setIncludesOthers] = useState(true);
  const acceptsAll = useRef(false);
  const send = ({ id }: Question, isAccepted: boolean) => {
    // a host that gets no answer reports that itself
    engine['questions.answer']({ id, answers: isAccepted ? ['yes'] : null }, new AbortController().signal).catch(() => undefined);
  };
  const askDuring: AskDuring = async function* (stream) {
    try {
      for await (const item of stream) {
        if (!('question' in item)) yield item;
        else if (item.question.ask.kind !== 'trust' || acceptsAll.current)
          send(item.question, item.question.ask.kind === 'trust');
        else setPending((before) => [...before, item.question]);
      }
    } finally {
      acceptsAll.current = false;
      setPending([]);
    }
  };
  const answer = (isAccepted: boolean) => {
    acceptsAll.current = isAccepted && includesOthers;
    for (const question of pending) send(question, isAccepted);
    setPending([]);
  };
  const dialog = pending.length > 0 && (
    <Modal
      opened
      onClose={() => answer(false)}
      withCloseButton={false}
      size="xl"
      zIndex={300}
      title={messages.trustTitle(pending.length)}
    >
      <div className="stack">
        <p className="quiet">
          <Prose text={messages.trustLead} />
        </p>
        {pending.map(({ id, ask }) => (
          <p key={id} className="mono">
            {ask.kind === 'trust' && `${ask.address} ${ask.fingerprint}`}
          </p>
        ))}
        <Checkbox
          label={trustOthers}
          checked={includesOthers}
          onChange={(event) => setIncludesOthers(event.currentTarget.checked)}
        />
        <div className="dialog-actions">
          <Button variant="default" onClick={() => answer(false)}>
            {messages.decline}
          </Button>
          <Button data-autofocus onClick={() => answer(true)}>
            {messages.accept}
          </Button>
        </div>
      </div>
    </Modal>
  );
  return [dialog, askDuring];
}
