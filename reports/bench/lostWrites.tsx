/** What each configuration costs and what it loses: a row of bars for latency, staleness, the outage and lost writes. */
import type { JSX } from 'preact';
import type { Language } from '../../harness/contract/language.ts';
import { measuredMeanMs } from '../../harness/decision/findings.ts';
import { milliseconds, share } from '../data/format.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { round } from '../plots/round.ts';
import { Chart, plotHeight } from './chart.tsx';
import { describeSize, withoutSize } from './decision/answer.ts';
import { describeLost, describeOutage } from './failureOutcome.ts';
import { markClassOf } from './lines.tsx';
import { sourceOf, type BenchView, type SubjectView } from './view.ts';
import { chartWords } from './words/chart.ts';
import { failureWords } from './words/failure.ts';

/** In SVG units. The rows also take the margin that other charts have for an axis. */
const layout = { left: -64, columnPitch: 137, barMax: 56, headHeight: 22, rowPitch: 36 };
/** Of more configurations, only those are drawn that are recommended, or not known to keep their writes. */
const rowsMax = 20;

interface Column {
  readonly name: string;
  /** The length of a bar; null for none. */
  of(subject: SubjectView): number | null;
  text(subject: SubjectView): string;
}

function columnsIn(language: Language): readonly Column[] {
  const words = failureWords[language];
  const writeMs = ({ measured }: SubjectView): number | null => measured && measuredMeanMs('write', measured);
  const stale = ({ measured }: SubjectView): number | null => {
    const fresh = measured?.staleness?.fresh[0]?.fresh;
    return fresh === undefined ? null : 1 - fresh;
  };
  return [
    { name: words.meanWrite, of: writeMs, text: (subject) => milliseconds(writeMs(subject), language) },
    { name: words.staleReads, of: stale, text: (subject) => share(stale(subject), language) },
    {
      name: words.outage,
      of: ({ measured }) => measured?.lostWrites?.outageMs ?? null,
      text: ({ measured }) => describeOutage(measured?.lostWrites, language),
    },
    {
      name: words.lostWrites,
      of: ({ measured }) => measured?.lostWrites?.lost ?? null,
      text: ({ measured }) => describeLost(measured?.lostWrites, language, true),
    },
  ];
}

export function LostWritesChart({ view }: { readonly view: BenchView }): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(failureWords);
  const { size } = view;
  const counted = view.subjects.filter(({ measured }) => measured?.lostWrites);
  const rows = counted.filter(
    ({ isRecommended, measured }) =>
      counted.length <= rowsMax || isRecommended || measured?.lostWrites?.lost !== 0,
  );
  if (rows.length === 0) return null;
  const columns = columnsIn(language);
  const { left, columnPitch, barMax, headHeight, rowPitch } = layout;
  const barOf = (column: Column, subject: SubjectView): number => {
    const most = Math.max(...rows.map((row) => column.of(row) ?? 0));
    return most === 0 ? 0 : round((barMax * (column.of(subject) ?? 0)) / most);
  };
  const lost = rows.map((row) => `${row.name}: ${describeLost(row.measured?.lostWrites, language, true)}`);
  return (
    <div>
      <Chart
        size={size}
        id={size ? `lost-writes-${size.count}` : 'lost-writes'}
        title={words.costAndLoss + (size ? `: ${describeSize(size, language)}` : '')}
        description={`${words.lostWrites}. ${lost.join('; ')}.`}
        source={sourceOf(view, view.mode)}
        xName=""
        yName=""
        xTicks={[]}
        yTicks={[]}
        addedHeight={headHeight + rows.length * rowPitch - plotHeight - 36}
      >
        {columns.map(({ name }, at) => (
          <text key={name} class="tick" x={left + at * columnPitch} y={12}>
            {name}
          </text>
        ))}
        {rows.map((subject, row) => (
          <g key={subject.name} transform={`translate(${left} ${headHeight + row * rowPitch})`}>
            <line class="grid" x2={columns.length * columnPitch} />
            <text class={`line-name ${markClassOf(subject)}`.trim()} y={14}>
              {withoutSize(subject.name, size)}
              {subject.isRecommended && ` (${chartWords[language].recommended})`}
            </text>
            {columns.map((column, at) => (
              <g key={column.name} transform={`translate(${at * columnPitch} 20)`}>
                <rect class={`dot ${markClassOf(subject)}`} width={barOf(column, subject)} height={11} />
                <text class="tick" x={barOf(column, subject) + 4} y={10}>
                  {column.text(subject)}
                </text>
              </g>
            ))}
          </g>
        ))}
      </Chart>
      <p class="note">{words.aboutLostWrites}</p>
    </div>
  );
}
