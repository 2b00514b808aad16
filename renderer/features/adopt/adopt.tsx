import { Button } from '@mantine/core';
import { useId } from 'react';
import { useAction } from '../../api/use-action.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { routeToHash, welcomeRoute } from '../../router/route.ts';
import { goTo } from '../../router/use-route.tsx';
import { useHostKeyDialog } from './host-keys.tsx';
import { useLoginForm } from './login-form.tsx';
import { adoptMessages } from './messages.ts';
import { entryMessages } from './start-entry.tsx';

const show = (dir: string): void => goTo({ page: 'cluster', dir });

/** The form that adopts a cluster. */
export function AdoptPage() {
  const messages = useMessages(adoptMessages);
  const { open } = useMessages(entryMessages);
  const common = useMessages(commonMessages);
  const formId = useId();
  const [hostKeyDialog, askDuring] = useHostKeyDialog();
  const { fields, isComplete, action } = useLoginForm(undefined, askDuring, show);
  const practise = useAction(async (engine, signal) => show((await engine['adopt.practice']({}, signal)).dir));
  return (
    <Screen
      title={open}
      lead={messages.lead}
      actionHint={action.busy ? messages.assessing : undefined}
      actions={
        <>
          <Button variant="default" component="a" href={routeToHash(welcomeRoute)}>
            {common.back}
          </Button>
          <Button variant="default" onClick={() => practise.run()} loading={practise.busy} disabled={action.busy}>
            {messages.practise}
          </Button>
          <Button type="submit" form={formId} disabled={!isComplete} loading={action.busy}>
            {messages.assess}
          </Button>
        </>
      }
    >
      <Panel>
        <form
          id={formId}
          onSubmit={(event) => {
            event.preventDefault();
            if (isComplete) action.run();
          }}
        >
          {fields}
        </form>
      </Panel>
      <ProblemList problems={[...action.problems, ...practise.problems]} />
      <p className="quiet">{messages.supported}</p>
      {hostKeyDialog}
    </Screen>
  );
}
