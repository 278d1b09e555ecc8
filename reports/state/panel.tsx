/** The last state of each node. */
import type { JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import { atSeconds } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { statesOf, type HistoryView } from '../data/view.ts';
import { useLanguage } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';
import { logLegend, NodeStateView } from './nodeState.tsx';

export const nodesStyle = `
.last-states{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,200px),1fr));gap:0 20px}
.last-states h3{font-size:.95rem;margin:.4rem 0 .2rem}
.last-states h3 small{font-weight:400;color:var(--muted)}`;

const texts: ByLanguage<Readonly<Record<'title' | 'at', string>>> = {
  en: { title: 'The last state of each node', at: 'at' },
  es: { title: 'El último estado de cada nodo', at: 'a los' },
};

export function Nodes({ view }: { readonly view: HistoryView }): JSX.Element {
  const language = useLanguage();
  const words = texts[language];
  const last = [...new Map(statesOf(view).map((one) => [one.node, one])).values()].sort((a, b) =>
    a.node.localeCompare(b.node, 'en', { numeric: true }),
  );
  return (
    <Panel id="nodes" title={words.title}>
      <div class="last-states">
        {last.map((now) => (
          <div key={now.node}>
            <h3>
              {visible(now.node, 30)}{' '}
              <small>
                {words.at} {atSeconds(now.timeNs, language)}
              </small>
            </h3>
            <NodeStateView now={now} />
          </div>
        ))}
      </div>
      {last.some(({ raft }) => raft?.log !== undefined) && <p class="note">{logLegend[language]}</p>}
    </Panel>
  );
}
