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
export function BuildInProgress({ making }: { readonly making: BuildProgress }) {
  const words = useWords(makePackage);
  const language = useLanguage();
  const { stage = 'resolve', done, total, rate, left } = making;
  const counted = total > 0;
  return (
    <div className="banner run verification" role="status">
      <strong>{words.stages[stage]}</strong>
      <span className="mono quiet">{making.order?.out}</span>
      <span className="number">
        {[
          ...(counted ? [words.progress(bytes(done, language), bytes(total, language))] : []),
          ...(rate > 0 ? [words.rate(bytes(rate, language))] : []),
          ...(left === undefined ? [] : [words.left(span(left * 1000, language))]),
        ].join(' · ')}
      </span>
      <Progress value={counted ? (done / total) * 100 : 0} aria-label={words.stages[stage]} transitionDuration={0} />
    </div>
  );
}

/** The finished bundle: its path, what it took, and what the build doubts. */
export function Finished({ built }: { readonly built: NonNullable<BuildProgress['built']> }) {
  const words = useWords(makePackage);
  const language = useLanguage();
  // an earlier Barque stored only the unread charts
  const { contents = [], doubts = (built.unread ?? []).map(({ chart }) => problem('build.helm-missing', { chart })) } = built;
  const facts: readonly (readonly [string, string])[] = [
    [words.parts, number(built.parts, language)],
    [words.fetched, bytes(built.fetched, language)],
    [words.present, bytes(built.present, language)],
  ];
  return (
    <>
      <div className="banner ok" role="status">
        <div>
          <strong>{words.finished}</strong>
          <p>{words.carry}</p>
        </div>
      </div>
      {doubts.map((doubt) => (
        <ProblemCard key={JSON.stringify(doubt)} problem={doubt} severity="warning" />
      ))}
      <Panel title={words.madeFiles}>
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
        <Panel title={words.contents}>
          <div className="stack">
            {contents.map(({ kind, name, images }) => (
              <div key={`${kind} ${name}`} className="stack">
                <strong>{kind === 'file' ? words.plainFile(name) : words.withImages(name, images.length)}</strong>
                {images.length > 0 && <Commands lines={images} />}
              </div>
            ))}
          </div>
        </Panel>
      )}
      <Panel title={words.signedBy}>
        {built.signer === undefined ? (
          <p className="quiet">{words.unsigned}</p>
        ) : (
          <div className="stack">
            <Commands lines={[built.signer]} />
            <p className="quiet">{words.tellKey}</p>
          </div>
        )}
      </Panel>
    </>
  );
}
