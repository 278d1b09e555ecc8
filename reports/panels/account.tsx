/** The three parts under a verdict: what was tested, how the system behaved, and what was not tested. */
import type { ComponentChildren, JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import { behaviourOf, type Behaviour } from '../behaviour/behaviour.ts';
import { Picture } from '../behaviour/picture.tsx';
import { remarksOn } from '../behaviour/remarks.ts';
import { KindTable } from '../behaviour/table.tsx';
import { capitalised } from '../data/format.ts';
import { situationFacts } from '../data/situations.ts';
import { visible } from '../data/text.ts';
import { isShortRun, type HistoryView } from '../data/view.ts';
import { useWords } from '../page/language.ts';
import { linkToSpan } from '../plots/spanLink.ts';
import { Fact, type FactProps } from './fact.tsx';

const english = {
  tested: 'What was tested',
  behaved: 'How the system behaved',
  untested: 'What was not tested',
  situations: 'What happened in each situation',
  operations: 'Operations',
  withSituations: 'Operations and situations',
  toTest: 'To test that:',
  timings: 'Other timings of the same faults. A pass is evidence, not proof.',
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    tested: 'Qué se probó',
    behaved: 'Cómo se comportó el sistema',
    untested: 'Qué no se probó',
    situations: 'Qué pasó en cada situación',
    operations: 'Operaciones',
    withSituations: 'Operaciones y situaciones',
    toTest: 'Para probarlo:',
    timings: 'Otros tiempos para los mismos fallos. Superar la prueba es un indicio, no una demostración.',
  },
};

interface AccountProps {
  readonly view: HistoryView;
  readonly facts: readonly FactProps[];
  /** Stands for the facts while they are folded. */
  readonly title: string;
  readonly violationNs: number | undefined;
  readonly warnings: ComponentChildren;
}

/** After a violation only the picture stays unfolded, and it no longer matters what was not tested. */
export function Account({ view, facts, title, violationNs, warnings }: AccountProps): JSX.Element {
  const words = useWords(texts);
  const { results } = view;
  const tested = (
    <dl class="facts">
      {facts.map((fact) => (
        <Fact key={fact.name} {...fact} />
      ))}
    </dl>
  );
  if (results.problem !== undefined)
    return (
      <Part title={words.tested}>
        {tested}
        {warnings}
      </Part>
    );
  const behaviour = behaviourOf(view);
  const picture = view.isTimed && behaviour.service.length > 0 && (
    <Picture {...{ view, behaviour, violationNs }} />
  );
  const figures = <Figures view={view} behaviour={behaviour} />;
  if (results.valid === false)
    return (
      <>
        {picture && <Part title={words.behaved}>{picture}</Part>}
        <details>
          <summary>{view.turns?.length ? words.withSituations : words.operations}</summary>
          {figures}
          <Situations view={view} />
        </details>
        <details>
          <summary>
            {words.tested}: {visible(title)}
          </summary>
          {tested}
        </details>
        {warnings}
      </>
    );
  return (
    <>
      <Part title={words.tested}>{tested}</Part>
      <Part title={words.behaved}>
        {picture}
        {figures}
      </Part>
      <Untested view={view} />
      {warnings}
      <Situations view={view} />
    </>
  );
}

function Part({
  title,
  children,
}: {
  readonly title: string;
  readonly children: ComponentChildren;
}): JSX.Element {
  return (
    <div class="part">
      <h2>{title}</h2>
      {children}
    </div>
  );
}

function Figures({
  view,
  behaviour,
}: {
  readonly view: HistoryView;
  readonly behaviour: Behaviour;
}): JSX.Element {
  const rows = behaviour.service.map(({ report }) => report);
  const remarks = remarksOn(view, behaviour);
  return (
    <>
      {rows.length > 0 && <KindTable rows={rows} isTimed={view.isTimed} />}
      {remarks.length > 0 && (
        <ul class="remarks">
          {remarks.map(({ point, text }) => (
            <li key={text}>
              {point !== undefined && <b>{point} </b>}
              {text}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

/** Another tool's history does not say. */
function Untested({ view: { results, bands } }: { readonly view: HistoryView }): JSX.Element | null {
  const words = useWords(texts);
  const { untested = [], valid } = results;
  const hasTimings = results.untested !== undefined && valid === true && bands.length > 0;
  if (untested.length === 0 && !hasTimings) return null;
  return (
    <Part title={words.untested}>
      <ul class="remarks" id="untested">
        {untested.map(({ code, what, how }) => (
          <li key={code}>
            <b>{capitalised(visible(what))}.</b> {words.toTest}{' '}
            {how.startsWith('--') ? <code>{visible(how)}</code> : visible(how)}
          </li>
        ))}
        {hasTimings && <li>{words.timings}</li>}
      </ul>
    </Part>
  );
}

/** Numbered as in the picture. */
function Situations({ view }: { readonly view: HistoryView }): JSX.Element | null {
  const words = useWords(texts);
  const { turns = [], results, language = 'en' } = view;
  if (turns.length === 0) return null;
  return (
    <Part title={words.situations}>
      <ol class="turn-list">
        {turns.map(({ title, story = title, startNs, endNs }, at) => (
          <li key={at}>
            <b>
              {isShortRun(view) ? title : <a href={linkToSpan({ fromNs: startNs, toNs: endNs })}>{title}</a>}
            </b>
            {story.slice(title.length)}
          </li>
        ))}
      </ol>
      {situationFacts(results, language, ['untried']).map(({ name, value }) => (
        <p key={name} class="note">{`${capitalised(name)}: ${value}.`}</p>
      ))}
    </Part>
  );
}
