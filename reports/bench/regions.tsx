/** The latency of reads and writes for clients in each region, and where the nodes are. */
import type { JSX } from 'preact';
import type { RegionResults } from '../../harness/contract/bench.ts';
import { visible } from '../data/text.ts';
import { useLanguage, useWords } from '../page/language.ts';
import {
  clientsSentence,
  legendOf,
  marksOf,
  placements,
  regionRowsOf,
  roundedMs,
  tailOf,
  type RegionRow,
} from './regionView.ts';
import { SubjectName } from './subjectName.tsx';
import { Shortened } from './table.tsx';
import { modeNames, type BenchView } from './view.ts';
import { Panel } from '../page/panel.tsx';
import { regionWords } from './words/region.ts';

/** The names stay in view while the regions scroll. */
export const regionsStyle = `#regions tr>:first-child{position:sticky;left:0;z-index:1;background:var(--panel)}
#regions th[scope=colgroup]{white-space:normal}
#regions :is(th[scope=colgroup],.read){border-left:1px solid var(--line);padding-left:.6rem}
#regions td small{color:var(--muted)}
#regions .note{overflow-wrap:anywhere}
@media (max-width:600px){#regions tr>:first-child{min-width:7rem;white-space:normal}#regions :is(.chip,.subject){white-space:normal}#regions .chip span{display:none}}`;

export function Regions({ view }: { readonly view: BenchView }): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(regionWords);
  const tables = (['sim', 'real'] as const)
    .map((mode) => ({ mode, rows: regionRowsOf(view.subjects, mode) }))
    .filter(({ rows }) => rows.length > 0);
  if (tables.length === 0) return null;
  const all = tables.flatMap(({ rows }) => rows);
  return (
    <Panel id="regions" title={words.byRegion}>
      <p class="note">{words.aboutClients(clientsSentence(view.results.network, language))}</p>
      <Lines lines={placements(all, language)} />
      {tables.map(({ mode, rows }) => (
        <div key={mode}>
          <h3>{words.percentiles(tailOf(rows), modeNames[language][mode])}</h3>
          <RegionTable rows={rows} />
        </div>
      ))}
      <Lines lines={legendOf(all, language)} />
    </Panel>
  );
}

function Lines({ lines }: { readonly lines: readonly string[] }): JSX.Element | null {
  if (lines.length === 0) return null;
  return <p class="note">{lines.flatMap((line, at) => (at === 0 ? [line] : [<br key={line} />, line]))}</p>;
}

const kinds = ['read', 'write'] as const;

function RegionTable({ rows }: { readonly rows: readonly RegionRow[] }): JSX.Element {
  const language = useLanguage();
  const words = useWords(regionWords);
  const names = (rows[0]?.regions ?? []).map(({ region }) => region);
  const tail = tailOf(rows);
  const cellsOf = (region: RegionResults): readonly JSX.Element[] =>
    kinds.map((kind) => (
      <td key={`${region.region} ${kind}`} class={kind}>
        {roundedMs(region[kind].at.p50, language)}{' '}
        <small>/ {roundedMs(region[kind].at[tail], language)}</small>
        {marksOf(region, language)}
      </td>
    ));
  return (
    <Shortened rows={rows.length}>
      <table class="figures">
        <thead>
          <tr>
            <td />
            {names.map((name) => (
              <th key={name} scope="colgroup" colSpan={2}>
                {visible(name)}
              </th>
            ))}
          </tr>
          <tr>
            <td />
            {names.flatMap((name) =>
              kinds.map((kind) => (
                <th key={`${name} ${kind}`} scope="col" class={kind}>
                  {kind === 'read' ? words.read : words.write}
                </th>
              )),
            )}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ subject, regions }) => (
            <tr key={subject.name}>
              <th scope="row">
                <SubjectName subject={subject} />
              </th>
              {regions.flatMap(cellsOf)}
            </tr>
          ))}
        </tbody>
      </table>
    </Shortened>
  );
}
