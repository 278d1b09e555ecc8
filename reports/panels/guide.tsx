/** The glossary at the end of the report, for readers who have only this page. */
import type { JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import { useWords } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';

/** A term with a `section` is listed only if the page has that section. */
type Entry = readonly [term: string, meaning: string, section?: string];

const english: readonly Entry[] = [
  [
    'No violation found',
    'The recorded history passed every check. This is evidence, not proof: another seed or another fault may still expose a violation.',
  ],
  [
    'Unknown',
    'A check ran out of time, or the history gave it nothing to check. The reason appears next to the check. Unknown is never a pass.',
  ],
  ['ok', 'The operation took effect and returned the result shown.'],
  [
    'refused (≠)',
    'The operation’s condition was false, as when a cas finds another value, so it changed nothing. That is normal when clients compete. The history records it as fail.',
  ],
  [
    'failed (fail)',
    'The operation did not take effect: the node rejected it, or it was a read that timed out or got an error.',
  ],
  [
    'unknown (info)',
    'The outcome is unknown, for example after a timeout. The operation may take effect at any later time, or never, so the client continues under a new process number.',
  ],
  [
    'process',
    'A client that performs one operation at a time. In diagrams, the name after an operation is the node that received it.',
  ],
  [
    'outage',
    'A time of at least 0.25 s, and five times the median latency, in which clients tried a kind of operation and none succeeded or was refused.',
  ],
  ['median, p99', 'The latencies within which half of the served operations ended, and 99 % of them.'],
  ['ops 12–15', 'One operation, invoked at index 12 of the history and completed at index 15.'],
  [
    'linearization',
    'An order of a key’s operations that respects real time and explains every result. It is drawn as a line of green points. If there is no such order, the line follows a valid prefix and ends at the operation that cannot come next.',
  ],
  [
    'minimal counterexample',
    'A few operations that fail the same check on their own. It is the smallest such set that Ordeal found.',
  ],
  [
    'implied by, requires',
    'Guarantees form a hierarchy. A linearizable history is also sequential, so one check can decide several guarantees.',
  ],
  [
    'latency plot',
    'Each mark is one operation, placed by its start time and its latency (logarithmic scale). Shaded areas are active faults.',
    'overview',
  ],
  ['took effect (faults)', 'The fault changed the state of the cluster while clients were active.', 'faults'],
];

const spanish: readonly Entry[] = [
  [
    'Ninguna violación',
    'El historial registrado superó todas las comprobaciones. Es un indicio, no una demostración: otra semilla u otro fallo aún podrían revelar una violación.',
  ],
  [
    'Desconocido',
    'Una comprobación se quedó sin tiempo, o el historial no le dio nada que comprobar. El motivo aparece junto a ella. Un resultado desconocido nunca supera la prueba.',
  ],
  ['ok', 'La operación tuvo efecto y devolvió el resultado que se muestra.'],
  [
    'rechazada (≠)',
    'La condición de la operación era falsa, como cuando un cas encuentra otro valor, así que no cambió nada. Es normal cuando los clientes compiten. El historial lo registra como fail.',
  ],
  [
    'fallida (fail)',
    'La operación no tuvo efecto: el nodo la rechazó, o era una lectura que agotó su plazo o recibió un error.',
  ],
  [
    'incierta (info)',
    'El resultado se desconoce, por ejemplo al agotarse el plazo. La operación puede tener efecto en cualquier momento posterior, o nunca, así que el cliente continúa con otro número.',
  ],
  [
    'cliente',
    'Hace una operación cada vez. En los diagramas, el nombre que sigue a una operación es el nodo que la recibió.',
  ],
  [
    'interrupción',
    'Un periodo de al menos 0,25 s, y cinco veces la latencia mediana, en el que los clientes intentaron un tipo de operación y ninguna tuvo éxito ni fue rechazada.',
  ],
  [
    'mediana, p99',
    'La latencia que no superó la mitad de las operaciones atendidas, y la que no superó el 99 %.',
  ],
  ['ops 12–15', 'Una operación, invocada en el índice 12 del historial y completada en el 15.'],
  [
    'linealización',
    'Un orden de las operaciones de una clave que respeta el tiempo real y explica todos los resultados. Se dibuja como una línea de puntos verdes. Si no existe, la línea sigue un prefijo válido y termina en la operación que no puede ir a continuación.',
  ],
  [
    'contraejemplo mínimo',
    'Unas pocas operaciones que por sí solas no superan la misma comprobación. Es el conjunto más pequeño que encontró Ordeal.',
  ],
  [
    'se deduce de, requiere',
    'Las garantías forman una jerarquía. Un historial linealizable también es secuencial, así que una comprobación puede decidir varias garantías.',
  ],
  [
    'gráfica de latencia',
    'Cada marca es una operación, situada según su inicio y su latencia (en escala logarítmica). Las zonas sombreadas son fallos activos.',
    'overview',
  ],
  [
    'tuvo efecto (fallos)',
    'El fallo cambió el estado del clúster mientras había clientes activos.',
    'faults',
  ],
];

const texts: ByLanguage<{ readonly title: string; readonly entries: readonly Entry[] }> = {
  en: { title: 'Glossary', entries: english },
  es: { title: 'Glosario', entries: spanish },
};

export function Guide({ sections }: { readonly sections: Readonly<Record<string, boolean>> }): JSX.Element {
  const { title, entries } = useWords(texts);
  return (
    <Panel id="guide" title={title}>
      <dl class="guide">
        {entries
          .filter(([, , section = 'guide']) => sections[section])
          .map(([term, meaning]) => (
            <div key={term}>
              <dt>{term}</dt>
              <dd>{meaning}</dd>
            </div>
          ))}
      </dl>
    </Panel>
  );
}
