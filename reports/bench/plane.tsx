/**
 * The r × w plane: one cell per pair, coloured by the metric selected above it. The selection uses only radio buttons
 * and CSS, so it works without JavaScript: each cell contains every metric, and the style sheet shows one.
 */
import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { share, milliseconds } from '../data/format.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { decidingMetrics, measuredMetrics, shadeOf, describeNodeDown, type Metric } from './metrics.ts';
import { MetricsTable } from './metricsTable.tsx';
import { Counterexamples, LinearizabilityLink } from './counterexamples.tsx';
import { Lesson } from './lesson.tsx';
import { OverlapLegend } from './overlap.tsx';
import { subjectAt, isAbd, formatQuorum, titleOf, type Plane } from './planes.ts';
import { viewsBySize } from './sizes.ts';
import { PageState } from './state.ts';
import { msAt, responseOf, tailOf } from './tail.ts';
import { Badges } from './subjectName.tsx';
import type { BenchView, SubjectView } from './view.ts';
import { chartWords } from './words/chart.ts';
import { gridWords } from './words/grid.ts';

export function Planes({
  view,
  planes,
}: {
  readonly view: BenchView;
  readonly planes: readonly Plane[];
}): JSX.Element {
  const language = useLanguage();
  const words = useWords(gridWords);
  const shown = measuredMetrics(view.subjects, language).filter(({ id }) => decidingMetrics.includes(id));
  return (
    <section id="plane">
      <h2>{words.allConfigurations}</h2>
      <div class="choosing">
        <MetricSelector figures={shown} />
        <p class="note choice-note">
          {words.aboutColours} {words.sources(chartWords[language][view.mode])}
        </p>
        {planes.map((plane) => (
          <>
            <Lesson plane={plane} planes={planes} />
            <PlaneTable plane={plane} figures={shown} view={view} />
            <Counterexamples view={view} subjects={plane.subjects} />
          </>
        ))}
      </div>
      <OverlapLegend subjects={view.subjects} />
      {view.subjects.every(isAbd) && <p class="note">{words.aboutAbd}</p>}
      <details>
        <summary>{words.allMetrics}</summary>
        <MetricsTable view={view} />
      </details>
    </section>
  );
}

function MetricSelector({ figures }: { readonly figures: readonly Metric[] }): JSX.Element {
  const { fields, choose } = useContext(PageState);
  const selected = figures.find(({ id }) => id === fields.get('figure')) ?? figures[0];
  return (
    <>
      {figures.map(({ id, name }) => (
        <>
          <input
            type="radio"
            name="figure"
            id={`show-${id}`}
            checked={id === selected?.id}
            autocomplete="off"
            onChange={() => choose('figure', id)}
          />
          <label for={`show-${id}`}>{name}</label>
        </>
      ))}
    </>
  );
}

function PlaneTable({
  plane,
  figures,
  view,
}: {
  readonly plane: Plane;
  readonly figures: readonly Metric[];
  readonly view: BenchView;
}): JSX.Element {
  const language = useLanguage();
  const words = useWords(gridWords);
  const { name, rs, ws, n } = plane;
  const hasSizes = viewsBySize(view).length > 1;
  // With ABD, both reads and writes use both quorums.
  const [readText, writeText] = plane.subjects.every(isAbd)
    ? [words.queries, words.storedOn]
    : [words.readWaits, words.writeWaits];
  return (
    <div class="scroll plane-scroll">
      <table class={`plane of-${Math.min(ws.length, 7)}`}>
        {(plane.subjects[0]?.protocol ? hasSizes : name !== '') && (
          <caption>
            {titleOf(plane, language)}
            {/* The selector may be off screen. */}
            {figures.map(({ id, name: metric }) => (
              <span key={id} class={`metric ${id}`}>
                {metric}
              </span>
            ))}
          </caption>
        )}
        <thead>
          <tr>
            <td />
            {ws.map((w) => (
              <th key={w} scope="col">
                <b>w={w}</b>{' '}
                <span>
                  {writeText} {formatQuorum(w, n, language)}
                </span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rs.map((r) => (
            <tr key={r}>
              <th scope="row">
                <b>r={r}</b>{' '}
                <span>
                  {readText} {formatQuorum(r, n, language)}
                </span>
              </th>
              {ws.map((w) => (
                <Cell
                  key={w}
                  subject={subjectAt(plane, r, w)}
                  isStrict={r + w > n}
                  figures={figures}
                  view={view}
                />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Cell({
  subject,
  isStrict,
  figures,
  view,
}: {
  readonly subject: SubjectView | undefined;
  readonly isStrict: boolean;
  readonly figures: readonly Metric[];
  readonly view: BenchView;
}): JSX.Element {
  const words = useWords(gridWords);
  if (!subject?.load)
    return (
      <td class={`cell missing ${isStrict ? 'strict' : ''}`}>
        {subject?.measured ? words.noResponse : words.notMeasured}
      </td>
    );
  const classes = [
    'cell',
    isStrict && 'strict',
    subject.isBroken && 'broken',
    subject.isRecommended && 'recommended',
  ];
  return (
    <td class={classes.filter(Boolean).join(' ')}>
      {figures.map((figure) => {
        const value = figure.of(subject);
        return (
          <div key={figure.id} class={`shown ${figure.id}`}>
            {value !== null && <i class={`tint shade-${shadeOf(figure, value, view.subjects)}`} />}
            <b>{value === null ? '–' : figure.text(value)}</b>
            <small>{value === null ? words.notMeasured : figure.name}</small>
          </div>
        );
      })}
      <CellDetails subject={subject} tail={tailOf(view.subjects.map(({ measured }) => measured))} />
      <Badges subject={subject} />
    </td>
  );
}

function CellDetails({
  subject,
  tail,
}: {
  readonly subject: SubjectView;
  readonly tail: number;
}): JSX.Element {
  const language = useLanguage();
  const words = useWords(gridWords);
  const { load, measured } = subject;
  const kinds =
    load && measured
      ? ([
          [words.reads, responseOf(measured, 'read')],
          [words.writes, responseOf(measured, 'write')],
        ] as const)
      : [];
  const freshAfter = (after: number): number | undefined =>
    measured?.staleness?.fresh.find(({ afterMs }) => afterMs === after)?.fresh;
  const [immediate, later] = [freshAfter(0), freshAfter(10)];
  return (
    <ul class="small-figures">
      {kinds.map(([kind, response]) => (
        <li key={kind}>
          {kind} <b>{milliseconds(response?.meanMs, language)}</b>{' '}
          {msAt(response, tail) !== null && (
            <small>
              p{tail} {milliseconds(msAt(response, tail), language)}
            </small>
          )}
        </li>
      ))}
      {immediate !== undefined && (
        <li>
          {words.freshAtOnce(share(immediate, language))}{' '}
          {immediate < 1 && later !== undefined && <small>{words.freshLater(share(later, language))}</small>}
        </li>
      )}
      <li>{describeNodeDown(subject, language)}</li>
      <li class="linearizability">
        <LinearizabilityLink subject={subject} />
      </li>
    </ul>
  );
}
