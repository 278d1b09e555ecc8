/** Anomalies and their operations. The checkers write the English, so these entries take it as it is. */
import { kindInSpanish } from '../anomalyKinds.ts';
import { entry } from '../message.ts';

export interface OperationFacts {
  readonly english: string;
  readonly f: string;
  readonly input: string | null;
  readonly key: string | null;
  readonly node: string | null;
  readonly client: string;
  readonly events: string;
}

function requestInSpanish({ f, input, key }: OperationFacts): string {
  const on = (preposition: string): string => (key === null ? '' : ` ${preposition} ${key}`);
  if (f === 'read' && input === null) return `la lectura${on('de')}`;
  if (f === 'write') return `la escritura de ${input}${on('sobre')}`;
  if (f === 'sell' && input !== null) return `la venta de ${input}${on('sobre')}`;
  if (f === 'restock' && input !== null) return `la reposición de ${input}${on('sobre')}`;
  return `la operación ${f}${input === null ? '' : ` ${input}`}${on('sobre')}`;
}

export const anomalyMessages = {
  operation: entry<OperationFacts>({
    en: ({ english }) => english,
    es: (facts) => {
      const { node, client, events } = facts;
      return `${requestInSpanish(facts)}${node === null ? '' : ` en ${node}`} (cliente ${client}, op. ${events})`;
    },
  }),
  failed: entry({ en: () => 'failed', es: () => 'falló' }),
  'outcome-unknown': entry({ en: () => 'outcome unknown', es: () => 'resultado desconocido' }),
  anomaly: entry<{ english: string; kind: string; operations: string }>({
    en: ({ english }) => english,
    es: ({ kind, operations }) => {
      const { meaning } = kindInSpanish(kind)!;
      return operations === '' ? meaning : `${meaning}. Intervienen ${operations}`;
    },
  }),
};
