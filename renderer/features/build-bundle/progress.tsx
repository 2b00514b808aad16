import { Progress } from '@mantine/core';
import type { BuildProgress } from '../../../shared/contract/bundle-builds.ts';
import { problem } from '../../../shared/problems/problem.ts';
import { Commands } from '../../components/copy-button.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemCard } from '../../components/problem-card.tsx';
import { formatByteSize, formatCount, formatTimeSpan } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { buildBundleMessages } from '../../locales/build-bundle.ts';

/** The progress of a bundle build. */
export function BuildInProgress({ build }: { readonly build: BuildProgress }) {
  const messages = useMessages(buildBundleMessages);
  const language = useLanguage();
  const { stage = 'resolve', done, total, rate, left: secondsLeft, order: request, slowMirrors = [] } = build;
  const hasTotal = total > 0;
  return (
    <div className="banner run verification" role="status">
      <strong>{messages.stages[stage]}</strong>
      <span className="mono quiet">{request?.out}</span>
      <span className="number">
        {[
          ...(hasTotal ? [messages.progress(formatByteSize(done, language), formatByteSize(total, language))] : []),
          ...(rate > 0 ? [messages.rate(formatByteSize(rate, language))] : []),
          ...(secondsLeft === undefined ? [] : [messages.left(formatTimeSpan(secondsLeft * 1000, language))]),
        ].join(' · ')}
      </span>
      <Progress value={hasTotal ? (done / total) * 100 : 0} aria-label={messages.stages[stage]} transitionDuration={0} />
      {slowMirrors.map((host) => (
        <span key={host}>{messages.slowMirror(host)}</span>
      ))}
    </div>
  );
}

/** The result of a build: its files, download statistics and warnings. */
export function BuildResult({ built }: { readonly built: NonNullable<BuildProgress['built']> }) {
  const messages = useMessages(buildBundleMessages);
  const language = useLanguage();
  const { contents = [], unread: unrenderedCharts = [] } = built;
  // older releases stored no warnings, only the charts that could not be rendered without Helm
  const { doubts: warnings = unrenderedCharts.map(({ chart }) => problem('build.helm-missing', { chart })) } = built;
  const { parts: partCount, fetched: downloadedBytes, present: cachedBytes } = built;
  const facts: readonly (readonly [string, string])[] = [
    [messages.parts, formatCount(partCount, language)],
    [messages.fetched, formatByteSize(downloadedBytes, language)],
    [messages.cached, formatByteSize(cachedBytes, language)],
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
