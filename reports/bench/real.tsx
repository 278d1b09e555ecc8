/** The section on real processes: their measurements, the predictions from virtual time, and significance tests. */
import { scaleLinear } from 'd3-scale';
import type { JSX } from 'preact';
import type { Comparison, LoadResults } from '../../harness/contract/bench.ts';
import { count, plural, milliseconds } from '../data/format.ts';
import { round } from '../plots/round.ts';
import { predictionColumns, predictionRows } from './predictions.ts';
import { SubjectName } from './subjectName.tsx';
import { Table } from './table.tsx';
import type { BenchView, SubjectView } from './view.ts';
import { Panel } from '../page/panel.tsx';

export function RealProcesses({ view }: { readonly view: BenchView }): JSX.Element | null {
  const { comparisons } = view.results;
  const measured = view.subjects.filter(({ results }) => results.real);
  if (measured.length === 0) return null;
  const runs = measured.flatMap(({ results }) => results.real?.loads ?? []).flatMap((load) => load.runs);
  const disturbed = runs.filter(({ isDisturbed }) => isDisturbed).length;
  return (
    <Panel id="real" title="On real processes">
      <Table head={['', 'reads: median', 'p99', 'writes: median', 'p99', 'max ops/s']}>
        {measured.map((subject) => (
          <Row key={subject.name} subject={subject} />
        ))}
      </Table>
      <p class="note">
        The small numbers are the medians of the fastest and the slowest run. With six or more runs, that
        range is a confidence interval of more than 95 %.
      </p>
      {disturbed > 0 && (
        <p class="warning">
          The machine was busy during {disturbed} of {plural(runs.length, 'run')}, so these latencies are
          unreliable.
        </p>
      )}
      <Predictions subjects={measured} />
      {comparisons.length > 0 && <Comparisons view={view} />}
    </Panel>
  );
}

function Predictions({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element | null {
  const rows = subjects.flatMap(({ name, results }) =>
    predictionRows(results).map((cells) => ({ name, cells })),
  );
  if (rows.length === 0) return null;
  return (
    <>
      <h3>Prediction, overhead and measurement</h3>
      <p class="note">
        Virtual time predicts the effect of the network. The overhead is what real processes add, measured on
        a network without delay; the expected latency is the sum. For quorums, the expected freshness allows
        for this machine’s disk and client latency.
      </p>
      <Table head={['', ...predictionColumns]}>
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

function Row({ subject }: { readonly subject: SubjectView }): JSX.Element {
  const { real } = subject.results;
  const [load] = real?.loads ?? [];
  return (
    <tr>
      <th scope="row">
        <SubjectName subject={subject} />
      </th>
      {times(load)}
      <td>{real?.capacity ? count(real.capacity.perSecond) : '– not measured'}</td>
    </tr>
  );
}

function times(load: LoadResults | undefined): JSX.Element[] {
  return (['read', 'write'] as const).flatMap((kind) => {
    const { p50 = null, p99 = null } = load?.[kind].response.at ?? {};
    const ofRuns = (load?.runs ?? []).flatMap((run) => run[kind].p50 ?? []);
    return [
      <td key={`${kind} p50`}>
        {milliseconds(p50)}{' '}
        {ofRuns.length > 1 && (
          <small>
            {milliseconds(Math.min(...ofRuns))} … {milliseconds(Math.max(...ofRuns))}
          </small>
        )}
      </td>,
      <td key={`${kind} p99`}>{milliseconds(p99)}</td>,
    ];
  });
}

const axisWidth = 260;

function Comparisons({ view }: { readonly view: BenchView }): JSX.Element {
  const { comparisons } = view.results;
  const ends = comparisons.flatMap(({ low, high }) => [low, high]);
  const x = scaleLinear([Math.min(0, ...ends), Math.max(0, ...ends)], [8, axisWidth - 8]);
  const nameOf = (name: string): JSX.Element | string => {
    const subject = view.subjects.find(({ results }) => results.subject.name === name);
    return subject ? `${subject.isBroken ? '✗ ' : ''}${subject.name}` : '–';
  };
  return (
    <>
      <h3>Are the differences significant?</h3>
      <Table head={['comparison', 'metric', 'difference and 95 % confidence interval', '', 'result']}>
        {comparisons.map((comparison) => (
          <tr key={`${comparison.a} ${comparison.b} ${comparison.figure}`}>
            <th scope="row">
              {nameOf(comparison.b)} <small>vs.</small> {nameOf(comparison.a)}
            </th>
            <td>{comparison.figure === 'p50' ? 'median' : comparison.figure}</td>
            <td>
              <Interval comparison={comparison} x={x} />
            </td>
            <td>
              {signed(comparison.differenceMs)}{' '}
              <small>
                {signed(comparison.low)} … {signed(comparison.high)}
              </small>
            </td>
            <td>{verdictOf(comparison)}</td>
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

function signed(ms: number): string {
  return `${ms < 0 ? '−' : '+'}${milliseconds(Math.abs(ms))}`;
}

function verdictOf({ isSignificant, differenceMs, p, pairs }: Comparison): JSX.Element {
  const word = isSignificant ? (differenceMs > 0 ? 'slower' : 'faster') : 'no significant difference';
  return (
    <>
      <b>{word}</b>{' '}
      <small>
        p = {p.toFixed(3)}, {pairs} pairs
      </small>
    </>
  );
}
