import { Progress } from '@mantine/core';
import type { BuildProgress } from '../../../shared/contract/bundle-builds.ts';
import { problem } from '../../../shared/problems/problem.ts';
import { Commands } from '../../components/copy-button.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemCard } from '../../components/problem-card.tsx';
import { bytes, number, span } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { makePackage } from '../../locales/make-package.ts';

/** The progress of a build. */
export function BuildInProgress({ making: build }: { readonly making: BuildProgress }) {
  const messages = useWords(makePackage);
  const language = useLanguage();
  const { stage = 'resolve', done, total, rate, left: secondsLeft } = build;
  const hasTotal = total > 0;
  return (
    <div className="banner run verification" role="status">
      <strong>{messages.stages[stage]}</strong>
      <span className="mono quiet">{build.order?.out}</span>
      <span className="number">
        {[
          ...(hasTotal ? [messages.progress(bytes(done, language), bytes(total, language))] : []),
          ...(rate > 0 ? [messages.rate(bytes(rate, language))] : []),
          ...(secondsLeft === undefined ? [] : [messages.left(span(secondsLeft * 1000, language))]),
        ].join(' · ')}
      </span>
      <Progress value={hasTotal ? (done / total) * 100 : 0} aria-label={messages.stages[stage]} transitionDuration={0} />
    </div>
  );
}

/** The result of a build: its files, download statistics and warnings. */
export function Finished({ built }: { readonly built: NonNullable<BuildProgress['built']> }) {
  const messages = useWords(makePackage);
  const language = useLanguage();
  // an earlier Barque stored only the unread charts
  const { contents = [], doubts: warnings = (built.unread ?? []).map(({ chart }) => problem('build.helm-missing', { chart })) } =
    built;
  const facts: readonly (readonly [string, string])[] = [
    [messages.parts, number(built.parts, language)],
    [messages.fetched, bytes(built.fetched, language)],
    [messages.cached, bytes(built.present, language)],
  ];
  return (
    <>
      <div className="banner ok" role="status">
        <div>
          <strong>{messages.finished}</strong>
          <p>{messages.nextStep}</p>
        </div>
      </div>
      {warnings.map((warning) => (
        <ProblemCard key={JSON.stringify(warning)} problem={warning} severity="warning" />
      ))}
      <Panel title={messages.outputFiles}>
        <div className="stack">
          <Commands lines={built.files} />
          <dl className="facts">
            {facts.map(([name, value]) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{value}</dd>
              </div>
            ))}
          </dl>
        </div>
      </Panel>
      {contents.length > 0 && (
        <Panel title={messages.contents}>
          <div className="stack">
            {contents.map(({ kind, name, images }) => (
              <div key={`${kind} ${name}`} className="stack">
                <strong>{kind === 'file' ? messages.plainFile(name) : messages.withImages(name, images.length)}</strong>
                {images.length > 0 && <Commands lines={images} />}
              </div>
            ))}
          </div>
        </Panel>
      )}
      <Panel title={messages.signedBy}>
        {built.signer === undefined ? (
          <p className="quiet">{messages.unsigned}</p>
        ) : (
          <div className="stack">
            <Commands lines={[built.signer]} />
            <p className="quiet">{messages.shareKeyHint}</p>
          </div>
        )}
      </Panel>
    </>
  );
}
