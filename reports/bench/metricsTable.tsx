/** A table with one row per subject and one column per metric. Each cell has a number and a proportional bar. */
import type { JSX } from 'preact';
import { useLanguage, useWords } from '../page/language.ts';
import { describeLinearizability, measuredMetrics, shadeOf, shades, type Metric } from './metrics.ts';
import { SubjectName } from './subjectName.tsx';
import { Shortened } from './table.tsx';
import type { BenchView, SubjectView } from './view.ts';
import { chartWords } from './words/chart.ts';
import { gridWords } from './words/grid.ts';
import { metricWords } from './words/metric.ts';

export function MetricsTable({ view }: { readonly view: BenchView }): JSX.Element {
  const language = useLanguage();
  const words = useWords(metricWords);
  const shown = measuredMetrics(view.subjects, language);
  return (
    <Shortened rows={view.subjects.length}>
      <table class="figures bars-table">
        <caption class="note">{gridWords[language].sources(chartWords[language][view.mode])}</caption>
        <thead>
          <tr>
            <td />
            {shown.map(({ id, name }) => (
              <th key={id} scope="col">
                {name}
              </th>
            ))}
            <th scope="col">{words.verdict}</th>
          </tr>
        </thead>
        <tbody>
          {view.subjects.map((subject) => (
            <tr key={subject.name}>
              <th scope="row">
                <SubjectName subject={subject} />
              </th>
              {shown.map((figure) => (
                <BarCell key={figure.id} figure={figure} subject={subject} view={view} />
              ))}
              <td class="claim">{describeLinearizability(subject, language)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Shortened>
  );
}

function BarCell({
  figure,
  subject,
  view,
}: {
  readonly figure: Metric;
  readonly subject: SubjectView;
  readonly view: BenchView;
}): JSX.Element {
  const words = useWords(metricWords);
  const value = figure.of(subject);
  if (value === null) return <td class="missing">{figure.missing?.(subject) ?? words.missing}</td>;
  const most = Math.max(...view.subjects.map((other) => figure.of(other) ?? 0));
  const isBest = !figure.isUnranked && shadeOf(figure, value, view.subjects) === shades;
  return (
    <td class={isBest ? 'best' : undefined}>
      {figure.isLowerBound?.(subject) && '≥ '}
      {figure.text(value)}
      <svg class="bar-line" viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true">
        <rect width={most === 0 ? 0 : Math.round((1000 * value) / most) / 10} height="6" />
      </svg>
    </td>
  );
}
