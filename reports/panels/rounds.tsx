/** The rounds of a simulated run, as a numbered list. */
import type { JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import { roundSentences } from '../data/rounds.ts';
import type { HistoryView } from '../data/view.ts';
import { useWords } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';

const texts: ByLanguage<Readonly<Record<'title' | 'note', string>>> = {
  en: {
    title: 'Rounds',
    note: 'Each round connects the nodes that it names first, and may end after only a few messages. Ordeal also writes a key of its own, “probe…”, to see whether they serve.',
  },
  es: {
    title: 'Rondas',
    note: 'Cada ronda conecta los nodos que nombra primero, y puede terminar tras unos pocos mensajes. Ordeal también escribe una clave propia, «probe…», para ver si atienden solicitudes.',
  },
};

export function Rounds({
  view: { history, results, trace, language },
}: {
  readonly view: HistoryView;
}): JSX.Element | null {
  const words = useWords(texts);
  const sentences =
    trace === undefined ? [] : roundSentences([...history], results.internalFailure?.timeNs, language);
  return sentences.length === 0 ? null : (
    <Panel id="rounds" title={words.title} isOpen={results.internalFailure !== undefined}>
      <ol>
        {sentences.map((sentence, index) => (
          <li key={index}>{sentence}</li>
        ))}
      </ol>
      <p class="note">{words.note}</p>
    </Panel>
  );
}
