/** The section on real processes: their measurements, the predictions from virtual time, and significance tests. */
import { scaleLinear } from 'd3-scale';
import type { JSX } from 'preact';
import type { Comparison, LoadResults } from '../../harness/contract/bench.ts';
import { decimal, milliseconds } from '../data/format.ts';
import { round } from '../plots/round.ts';
import type { Language } from '../../harness/contract/language.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { predictionColumnsIn, predictionRows } from './predictions.ts';
import { SubjectName } from './subjectName.tsx';
import { kinds, msAt, tailOf } from './tail.ts';
import { throughputNotes, throughputText } from './throughput.ts';
import { Table } from './table.tsx';
import type { BenchView, SubjectView } from './view.ts';
import { Panel } from '../page/panel.tsx';
import { realWords } from './words/real.ts';

export function RealProcesses({ view }: { readonly view: BenchView }): JSX.Element | null {
  const words = useWords(realWords);
  const { comparisons } = view.results;
  const measured = view.subjects.filter(({ results }) => results.real);
  if (measured.length === 0) return null;
  const runs = measured.flatMap(({ results }) => results.real?.loads ?? []).flatMap((load) => load.runs);
  const disturbed = runs.filter(({ isDisturbed }) => isDisturbed).length;
  const tail = tailOf(measured.map(({ results }) => results.real));
  return (
    <Panel id="real" title={words.title}>
      <Table head={['', words.readsMedian, `p${tail}`, words.writesMedian, `p${tail}`, words.maxRate]}>
        {measured.map((subject) => (
          <Row key={subject.name} subject={subject} tail={tail} />
        ))}
      </Table>
      <p class="note">{[words.aboutRange, ...throughputNotes(view)].join(' ')}</p>
      {disturbed > 0 && <p class="warning">{words.busy(disturbed, runs.length)}</p>}
      <Predictions subjects={measured} />
      {comparisons.length > 0 && <Comparisons view={view} />}
    </Panel>
  );
}

function Predictions({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(realWords);
  const rows = subjects.flatMap(({ name, results }) =>
    predictionRows(results, language).map((cells) => ({ name, cells })),
  );
  if (rows.length === 0) return null;
  return (
    <>
      <h3>{words.predictions}</h3>
      <p class="note">{words.aboutPredictions}</p>
      <Table head={['', ...predictionColumnsIn(language)]}>
        {rows.map(({ name, cells }) => (
          <tr key={`${name} ${cells[0]}`}>
            <th scope="row">{name}</th>
            {cells.map((cell, at) => (
              <td key={at}>{cell}</td>
            ))}
          </tr>
        ))}
      </Table>
    </>
  );
}

function Row({ subject, tail }: { readonly subject: SubjectView; readonly tail: number }): JSX.Element {
  const language = useLanguage();
  const words = useWords(realWords);
  const { real } = subject.results;
  const [load] = real?.loads ?? [];
  return (
    <tr>
      <th scope="row">
        <SubjectName subject={subject} />
      </th>
      {times(load, tail, language)}
      <td>{real?.capacity ? throughputText(real.capacity, language) : words.missing}</td>
    </tr>
  );
}

function times(load: LoadResults | undefined, tail: number, language: Language): JSX.Element[] {
  return kinds.flatMap((kind) => {
    const response = load?.[kind].response;
    const ofRuns = (load?.runs ?? []).flatMap((run) => run[kind].p50 ?? []);
    return [
      <td key={`${kind} p50`}>
        {milliseconds(msAt(response, 50), language)}{' '}
        {ofRuns.length > 1 && (
          <small>
            {milliseconds(Math.min(...ofRuns), language)} … {milliseconds(Math.max(...ofRuns), language)}
          </small>
        )}
      </td>,
      <td key={`${kind} tail`}>{milliseconds(msAt(response, tail), language)}</td>,
    ];
  });
}

const axisWidth = 260;

function Comparisons({ view }: { readonly view: BenchView }): JSX.Element {
  const language = useLanguage();
  const words = useWords(realWords);
  const { comparisons } = view.results;
  const ends = comparisons.flatMap(({ low, high }) => [low, high]);
  const x = scaleLinear([Math.min(0, ...ends), Math.max(0, ...ends)], [8, axisWidth - 8]);
  const nameOf = (name: string): JSX.Element | string => {
    const subject = view.subjects.find(({ results }) => results.subject.name === name);
    return subject ? `${subject.isBroken ? '✗ ' : ''}${subject.name}` : '–';
  };
  return (
    <>
      <h3>{words.significance}</h3>
      <Table head={[words.comparison, words.metric, words.interval, '', words.result]}>
        {comparisons.map((comparison) => (
          <tr key={`${comparison.a} ${comparison.b} ${comparison.figure}`}>
            <th scope="row">
              {nameOf(comparison.b)} <small>{words.versus}</small> {nameOf(comparison.a)}
            </th>
            <td>{comparison.figure === 'p50' ? words.median : comparison.figure}</td>
            <td>
              <Interval comparison={comparison} x={x} />
            </td>
            <td>
              {signed(comparison.differenceMs, language)}{' '}
              <small>
                {signed(comparison.low, language)} … {signed(comparison.high, language)}
              </small>
            </td>
            <td>{verdictOf(comparison, language)}</td>
          </tr>
        ))}
      </Table>
    </>
  );
}

function Interval({
  comparison: { low, high, differenceMs, isSignificant },
  x,
}: {
  readonly comparison: Comparison;
  readonly x: (ms: number) => number;
}): JSX.Element {
  return (
    <svg
      class={`interval ${isSignificant ? 'fresh' : 'other'}`}
      width={axisWidth}
      height={18}
      aria-hidden="true"
    >
      <line class="tick-mark" x1={round(x(0))} x2={round(x(0))} y2={18} />
      <path d={`M${round(x(low))} 9H${round(x(high))}`} />
      <circle cx={round(x(differenceMs))} cy={9} r={4} />
    </svg>
  );
}

function signed(ms: number, language: Language): string {
  return `${ms < 0 ? '−' : '+'}${milliseconds(Math.abs(ms), language)}`;
}

function verdictOf({ isSignificant, differenceMs, p, pairs }: Comparison, language: Language): JSX.Element {
  const words = realWords[language];
  const word = isSignificant
    ? differenceMs > 0
      ? words.slower
      : words.faster
    : words.noSignificantDifference;
  return (
    <>
      <b>{word}</b> <small>{words.pValue(decimal(p.toFixed(3), language), pairs)}</small>
    </>
  );
}
