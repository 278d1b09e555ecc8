/** The headings of table.csv and of the terminal's grids, and the words for where a figure comes from. */
import type { Mode } from '../../../harness/contract/bench.ts';
import type { ByLanguage } from '../../../harness/contract/language.ts';

export const sourceWords: ByLanguage<Readonly<Record<Mode | 'computed', string>>> = {
  en: { sim: 'simulated', real: 'measured', computed: 'computed' },
  es: { sim: 'simulado', real: 'medido', computed: 'calculado' },
};

const english = {
  system: 'system',
  nodes: 'nodes',
  latency: (kind: 'read' | 'write', percentile: number) =>
    `${kind} ${percentile === 50 ? 'median' : `p${percentile}`}, ms`,
  failed: 'failed, %',
  fresh: 'fresh reads, %',
  available: 'available, %',
  mayBeDown: 'nodes that may be down',
  linearizable: 'linearizable',
  recommended: 'recommended',
  yes: 'yes',
  no: 'no',
  unknown: 'unknown',
  violated: 'violates its guarantee',
};

export const tableWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    system: 'sistema',
    nodes: 'nodos',
    latency: (kind, percentile) =>
      `${kind === 'read' ? 'lectura' : 'escritura'} ${percentile === 50 ? 'mediana' : `p${percentile}`}, ms`,
    failed: 'fallidas, %',
    fresh: 'lecturas al día, %',
    available: 'disponible, %',
    mayBeDown: 'nodos caídos que tolera',
    linearizable: 'linealizable',
    recommended: 'recomendada',
    yes: 'sí',
    no: 'no',
    unknown: 'no se sabe',
    violated: 'viola su garantía',
  },
};
