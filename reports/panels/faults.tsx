/** The effect of each fault. A pass means little if no fault took effect while clients were active. */
import type { JSX } from 'preact';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { FaultReport } from '../../harness/contract/results.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { progressDuring, progressWithoutFaults, type Progress } from '../data/faultEffects.ts';
import { count, duration, percent, undoneText } from '../data/format.ts';
import { visible } from '../data/text.ts';
import type { ReportView } from '../data/view.ts';
import { useWords } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';
import { Swatch } from '../plots/patterns.tsx';
import { Stats } from './checks.tsx';

const english = {
  title: 'Faults',
  gist: 'what each did to the clients',
  none: 'No faults were injected, so this run says nothing about partitions or crashes.',
  events: 'Event counts',
  noEvents: 'No events were counted.',
  table: 'Table of faults',
  columns: [
    'fault',
    'took effect',
    'injected',
    'no target',
    'hit the leader',
    'time active',
    'ok per second',
    'failed or unknown',
  ],
  quiet: 'no fault active',
  quietNote: '“No fault active” starts at the first success, and includes the recovery after each fault.',
  yes: '✓ yes',
  no: '⚠ no',
  unknown: 'unknown',
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    title: 'Fallos',
    gist: 'su efecto en los clientes',
    none: 'No se inyectó ningún fallo, así que esta ejecución no dice nada sobre particiones ni caídas.',
    events: 'Recuento de eventos',
    noEvents: 'No se contó ningún evento.',
    table: 'Tabla de fallos',
    columns: [
      'fallo',
      'tuvo efecto',
      'inyectados',
      'sin objetivo',
      'afectó al líder',
      'tiempo activo',
      'ok por segundo',
      'fallidas o inciertas',
    ],
    quiet: 'sin fallos activos',
    quietNote: '«Sin fallos activos» empieza con el primer éxito, e incluye la recuperación tras cada fallo.',
    yes: '✓ sí',
    no: '⚠ no',
    unknown: 'sin determinar',
  },
};

interface FaultsProps {
  readonly view: ReportView;
  readonly faults: ReadonlyMap<string, FaultPlot>;
}

export function Faults({ view, faults }: FaultsProps): JSX.Element {
  const words = useWords(texts);
  const { results } = view;
  const quiet = progressWithoutFaults(view);
  return (
    <Panel id="faults" title={words.title} gist={words.gist}>
      {Object.keys(results.faults).length === 0 ? (
        <p class="note">{words.none}</p>
      ) : (
        <FaultTable view={view} faults={faults} quiet={quiet} />
      )}
      <h3>{words.events}</h3>
      {Object.keys(results.probes).length === 0 ? (
        <p class="note">{words.noEvents}</p>
      ) : (
        <Stats stats={results.probes} />
      )}
    </Panel>
  );
}

function FaultTable({ view, faults, quiet }: FaultsProps & { readonly quiet: Progress }): JSX.Element {
  const words = useWords(texts);
  return (
    <div class="scroll" tabindex={0} role="group" aria-label={words.table}>
      <table class="figures">
        <thead>
          <tr>
            {words.columns.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {Object.entries(view.results.faults).map(([name, report]) => (
            <FaultRow
              key={name}
              view={view}
              name={name}
              report={report}
              plot={faults.get(visible(name, 40))}
            />
          ))}
          <tr>
            <th scope="row">{words.quiet}</th>
            <td>–</td>
            <td>–</td>
            <td>–</td>
            <td>–</td>
            <td>{duration(quiet.activeNs, view.language)}</td>
            <td>{count(quiet.okPerSecond, view.language)}</td>
            <td>{failedText(quiet, view.language)}</td>
          </tr>
        </tbody>
      </table>
      <p class="note">{words.quietNote}</p>
    </div>
  );
}

function FaultRow({
  view,
  name,
  report,
  plot,
}: {
  readonly view: ReportView;
  readonly name: string;
  readonly report: FaultReport;
  readonly plot: FaultPlot | undefined;
}): JSX.Element {
  const words = useWords(texts);
  const during = progressDuring(
    view,
    view.bands.filter(({ fault }) => fault === visible(name, 40)),
  );
  const measured = during.activeNs > 0;
  return (
    <tr>
      <th scope="row">
        {plot && <Swatch fault={plot} />} {plot?.label ?? visible(name, 40)}
      </th>
      <td class={report.effective ? 'good' : 'attention'}>
        {report.effective ? words.yes : words.no}
        {report.undoneBytes !== undefined &&
          `: ${undoneText(report.undoneBytes, report.writes, view.language)}`}
      </td>
      <td>{count(report.injected, view.language)}</td>
      <td>{count(report.unavailable, view.language)}</td>
      <td>
        {count(report.leaderHit, view.language)}
        {report.leaderUnknown !== undefined &&
          ` (${count(report.leaderUnknown, view.language)} ${words.unknown})`}
      </td>
      <td>{duration(report.activeMs * 1e6, view.language)}</td>
      <td>{measured ? count(during.okPerSecond, view.language) : '–'}</td>
      <td>{failedText(during, view.language)}</td>
    </tr>
  );
}

function failedText({ notOkRatio }: Progress, language: Language | undefined): string {
  return notOkRatio === null ? '–' : percent(notOkRatio, 1, language);
}
