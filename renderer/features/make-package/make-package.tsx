import { Button } from '@mantine/core';
import { useState } from 'react';
import { createStore, useStore } from 'zustand';
import type { BuildProgress } from '../../../shared/contract/bundle-builds.ts';
import { useAction } from '../../api/use-action.ts';
import { useStream } from '../../api/use-stream.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { Loading } from '../../components/states.tsx';
import { bytes } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { makePackage } from '../../locales/make-package.ts';
import { shared } from '../../locales/shared.ts';
import { hashOf, welcome } from '../../router/route.ts';
import { Line } from './line.tsx';
import { AdditionalContent } from './additional-content.tsx';
import { emptyForm, formOf, type RequestForm, requestOf } from './request-form.ts';
import { Finished, BuildInProgress } from './progress.tsx';
import { What, Where } from './what-and-where.tsx';

/** Builds a bundle on a machine with internet: the form, the progress and the result. An interrupted build is shown again. */
export function MakeBundle() {
  const words = useWords(makePackage);
  const [round, setRound] = useState(1);
  const [making, setMaking] = useState<BuildProgress | undefined>(undefined);
  const followed = useStream(`making ${round}`, (engine, signal) => engine['making.follow']({}, signal), setMaking);
  const again = () => setRound((n) => n + 1);
  const [another, setAnother] = useState(false);
  const begun = () => {
    setAnother(false);
    setMaking(undefined);
    again();
  };
  if (followed.state === 'failed')
    return (
      <Screen title={words.title}>
        <ProblemList problems={followed.problems} retry={again} />
      </Screen>
    );
  if (making === undefined)
    return (
      <Screen title={words.title} lead={words.lead}>
        <Loading />
      </Screen>
    );
  if (making.state === 'going-on') return <Watching making={making} />;
  if (making.state === 'finished' && making.built && !another)
    return (
      <Screen
        title={words.title}
        actions={
          <>
            <Back />
            <Button variant="default" onClick={() => setAnother(true)}>
              {words.another}
            </Button>
          </>
        }
      >
        <Finished built={making.built} />
      </Screen>
    );
  return <Ordering key={round} making={making} begun={begun} />;
}

const Back = () => (
  <Button variant="default" component="a" href={hashOf(welcome)}>
    {useWords(shared).back}
  </Button>
);

function Watching({ making }: { readonly making: BuildProgress }) {
  const words = useWords(makePackage);
  const stop = useAction(async (engine, signal) => {
    await engine['making.cancel']({}, signal);
  });
  return (
    <Screen
      title={words.title}
      lead={words.lead}
      actions={
        <Button variant="default" onClick={() => stop.run()} loading={stop.busy}>
          {words.stop}
        </Button>
      }
    >
      <BuildInProgress making={making} />
      <ProblemList problems={stop.problems} />
    </Screen>
  );
}

/** What was typed, for who leaves the page and comes back; not beyond the window, since an address may contain a password. */
const typed = createStore<{ readonly form?: RequestForm }>(() => ({}));

/** A rule of thumb for the programs and images of one architecture, and a modest line. Only the sources know the exact size. */
const usual = { bytes: 600e6, mbits: 20 };

function Ordering({ making, begun }: { readonly making: BuildProgress; readonly begun: () => void }) {
  const words = useWords(makePackage);
  const form = useStore(typed, (state) => state.form) ?? (making.order ? formOf(making.order) : emptyForm);
  const change = (difference: Partial<RequestForm>) =>
    typed.setState(({ form: before = form }) => ({ form: { ...before, ...difference } }));
  const made = requestOf(form);
  const start = useAction(async (engine, signal) => {
    if (!('order' in made)) return;
    await engine['making.start'](made.order, signal);
    typed.setState({}, true);
    begun();
  });
  const language = useLanguage();
  const size = usual.bytes * form.archs.length;
  const minutes = Math.ceil((size * 8) / (usual.mbits * 1e6) / 60);
  const goesOn = ['interrupted', 'cancelled', 'failed'].includes(making.state);
  return (
    <Screen
      title={words.title}
      lead={words.lead}
      why={'lacks' in made ? words.why[made.lacks] : words.estimate(bytes(size, language), minutes, usual.mbits)}
      actions={
        <>
          <Back />
          <Button disabled={'lacks' in made} loading={start.busy} onClick={() => start.run()}>
            {goesOn ? words.again : words.make}
          </Button>
        </>
      }
    >
      {making.state === 'interrupted' && (
        <div className="banner warn" role="status">
          <div>
            <strong>{words.interrupted}</strong>
            <p>{words.interruptedLead(making.order?.out ?? '')}</p>
          </div>
        </div>
      )}
      {making.state === 'cancelled' && (
        <div className="banner" role="status">
          <strong>{words.cancelled}</strong>
        </div>
      )}
      <ProblemList problems={[...making.problems, ...start.problems]} />
      <What form={form} change={change} />
      <Where form={form} change={change} />
      <Line form={form} change={change} />
      <AdditionalContent form={form} change={change} />
    </Screen>
  );
}
