/** One violation: its description, a diagram of its operations, and a link to them in the explorer. */
import type { JSX } from 'preact';
import { isAssertion } from '../../harness/contract/functionEvents.ts';
import type { ByLanguage } from '../../harness/contract/language.ts';
import type { FoundAnomaly } from '../data/anomalies.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { capitalised, listed, plural, pluralEs } from '../data/format.ts';
import { paragraphs, visible } from '../data/text.ts';
import { withRoles, type HistoryView } from '../data/view.ts';
import {
  culpritIn,
  isMutual,
  minimalWindowOf,
  violationWindowOf,
  withMentioned,
} from '../data/violationWindow.ts';
import { linkTo } from '../explorer/filter.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { describeOverlap, describeViolation } from '../story/explanation.ts';
import { languages } from '../story/languages.ts';
import { ViolationOutput } from './printed.tsx';
import { SwimLanes } from '../plots/swimLanes.tsx';
import { arrowLegend } from '../data/arrows.ts';

const english = {
  minimal: (shown: number, all: number) =>
    `Minimal counterexample: ${plural(all, 'operation')}${shown < all ? ` (showing ${shown})` : ''}`,
  around: (shown: number, all: number, key: string | undefined) =>
    `Showing ${shown} of ${plural(all, 'operation')} ${key === undefined ? 'in the history' : `on key ${key}`}`,
  absent: 'The operations that prove it are not in this history.',
  time: 'Time runs left to right, in order but not to scale, and',
  culprit: '✗ marks the incorrect operation',
  lastRequest: '✗ marks the last request before the assertion',
  arrows: arrowLegend.en,
  mutual: 'the outlined transactions contradict each other',
  foundBy: 'Found by',
  seeDiagram: 'Show the counterexample',
  show: (op: number) => `Show op ${op} in the history`,
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    minimal: (shown, all) =>
      `Contraejemplo mínimo: ${pluralEs(all, 'operación', 'operaciones')}${shown < all ? ` (se muestran ${shown})` : ''}`,
    around: (shown, all, key) =>
      `${shown} de ${pluralEs(all, 'operación', 'operaciones')} ${key === undefined ? 'del historial' : `de la clave ${key}`}`,
    absent: 'Las operaciones que la demuestran no están en este historial.',
    time: 'El tiempo avanza hacia la derecha, en orden pero no a escala, y',
    culprit: '✗ marca la operación incorrecta',
    lastRequest: '✗ marca la última solicitud antes de la aserción',
    arrows: arrowLegend.es,
    mutual: 'las transacciones con borde se contradicen',
    foundBy: 'Detectada por',
    seeDiagram: 'Ver el contraejemplo',
    show: (op) => `Ver la op ${op} en el historial`,
  },
};

interface ViolationProps {
  readonly view: HistoryView;
  readonly found: FoundAnomaly;
  readonly faults: ReadonlyMap<string, FaultPlot>;
}

/** The diagram of the violation that the header explains. */
export function Counterexample(props: ViolationProps): JSX.Element {
  return (
    <div id="counterexample">
      <Diagram {...props} Heading="h2" />
    </div>
  );
}

/** The `leading` violation has its diagram in the header. */
export function Violation({
  view,
  found,
  faults,
  isLeading,
}: ViolationProps & { readonly isLeading: boolean }): JSX.Element {
  const words = useWords(texts);
  return (
    <article id={`violation-${found.number}`}>
      <Description view={view} found={found} />
      {isLeading ? (
        <p class="note">
          <a href="#counterexample">{words.seeDiagram}</a> · <ExplorerLink found={found} />
        </p>
      ) : (
        <Diagram view={view} found={found} faults={faults} Heading="h4" />
      )}
      <ViolationOutput view={view} found={found} />
    </article>
  );
}

function legendOf({ anomaly }: FoundAnomaly, words: typeof english): string {
  if (isAssertion(anomaly)) return words.lastRequest;
  if (!isMutual(anomaly)) return words.culprit;
  return anomaly.dependencies?.length ? words.arrows : words.mutual;
}

/** The page header already describes the first violation. The checker's own text adds processes and event numbers. */
function Description({ view, found }: Omit<ViolationProps, 'faults'>): JSX.Element {
  const language = useLanguage();
  const sentences = languages[language];
  const isDescribed = found.diagnosis.witness.kind !== 'other';
  const { explanation } = found.anomaly;
  const faults = found.number > 1 ? describeOverlap(sentences, found.diagnosis) : undefined;
  const isInHeader = view.results.isRecorded === true && found.number === 1 && /^.{0,600}$/.test(explanation);
  return (
    <>
      {isDescribed && found.number > 1 && (
        <p class="explanation">{visible(withRoles(view, describeViolation(sentences, found)), 1000)}</p>
      )}
      {(isInHeader ? [] : paragraphs(withRoles(view, explanation))).map((paragraph, at) => (
        <p key={at} class={isDescribed && found.number > 1 ? 'explanation note' : 'explanation'}>
          {capitalised(paragraph)}
        </p>
      ))}
      {faults && <p class="note">{visible(withRoles(view, `${faults.label}: ${faults.text}.`), 600)}</p>}
      <p class="note">
        {texts[language].foundBy}{' '}
        {listed(
          found.checkers.map((name) => visible(name, 60)),
          language,
        )}
        .
      </p>
    </>
  );
}

/** A link that opens the culprit in the explorer, with the other operations on its key. */
export function ExplorerLink({ found }: { readonly found: FoundAnomaly }): JSX.Element | null {
  const words = useWords(texts);
  const blamed = culpritIn(found);
  if (blamed === undefined) return null;
  const { key } = blamed.operation.invocation;
  const isOnKey =
    key !== undefined && found.offending.every(({ operation }) => operation.invocation.key === key);
  return <a href={linkTo(blamed.index, isOnKey ? { key: visible(key) } : {})}>{words.show(blamed.index)}</a>;
}

/**
 * Draws the minimal counterexample if it is small enough, and otherwise the offending operations with their
 * neighbours.
 */
function Diagram({
  view,
  found,
  faults,
  Heading,
}: ViolationProps & { readonly Heading: 'h2' | 'h4' }): JSX.Element {
  const words = useWords(texts);
  const minimal = minimalWindowOf(found);
  const window = withMentioned(view, found, minimal ?? violationWindowOf(view, found));
  const { shown, ofKey } = window;
  if (shown.length === 0) return <p class="note">{words.absent}</p>;
  const { key } = found.anomaly;
  const heading = minimal
    ? words.minimal(shown.length, ofKey)
    : words.around(shown.length, ofKey, key && visible(key, 60));
  return (
    <>
      <Heading>{heading}</Heading>
      <SwimLanes
        view={view}
        found={found}
        window={window}
        faults={faults}
        of={minimal ? 'minimal' : 'surroundings'}
      />
      <p class="note">
        {words.time} {legendOf(found, words)}. <ExplorerLink found={found} />
      </p>
    </>
  );
}
