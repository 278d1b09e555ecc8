/** The words of `check`. */
import { listed, plural, pluralEs } from '../../../reports/data/format.ts';
import { holdingRule } from '../../checkers/objects/mutualExclusion.ts';
import type { ByLanguage } from '../../contract/language.ts';

const english = {
  verdicts: { true: 'holds', false: 'is violated', unknown: 'is unknown' },
  lockHolds: `holds, because ${holdingRule}`,
  notChecked: 'not checked',
  failedInside: 'this run failed inside the cluster',
  brokeRule: 'this run broke a rule of Maelstrom',
  moreViolations: (count: number): string => `${plural(count, 'more violation')}; --json prints all`,
  moreAnomalies: (count: number): string => `… and ${count} more; --json prints all`,
  moreOperations: (count: number): string => `… ${count} more`,
  noBudget: 'the budget ran out',
  notRequested: 'not requested',
  none: 'none',
  unknownFor: (levels: readonly string[]): string => `unknown for ${listed(levels)}`,
  validOrder: 'a valid order before it',
  validUpTo: 'valid up to op',
  minimal: 'minimal counterexample',
  table: {
    readAs: 'read as',
    columns: 'columns',
    operations: 'operations',
    statuses: 'statuses',
    flags: 'flags',
    timeUnit: 'time unit',
    ignored: 'ignored columns',
    outcomes: 'outcomes',
  },
  reading: 'reading',
  checking: (operations: number): string => `checking ${operations} operations`,
  soFar: 'so far',
  interrupted: (done: number, all: number): string => `interrupted: ${done} of ${all} files were checked`,
};

export const checkWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    verdicts: { true: 'se cumple', false: 'no se cumple', unknown: 'queda sin veredicto' },
    lockHolds:
      'se cumple, porque solo cuenta a un poseedor hasta que se invoca una liberación que pudo soltar el cerrojo; sin dueños, esa liberación puede ser de cualquier proceso y solaparse con la adquisición',
    notChecked: 'no se comprobó',
    failedInside: 'esta ejecución falló dentro del clúster',
    brokeRule: 'esta ejecución incumplió una regla de Maelstrom',
    moreViolations: (count) => `${pluralEs(count, 'violación', 'violaciones')} más; --json las muestra todas`,
    moreAnomalies: (count) => `… y ${count} más; --json las muestra todas`,
    moreOperations: (count) => `… ${count} más`,
    noBudget: 'se agotó el tiempo',
    notRequested: 'no se pidió',
    none: 'ninguna',
    unknownFor: (levels) => `sin veredicto sobre ${levels.join(', ')}`,
    validOrder: 'un orden válido anterior',
    validUpTo: 'válido hasta la op',
    minimal: 'contraejemplo mínimo',
    table: {
      readAs: 'leído con',
      columns: 'columnas',
      operations: 'operaciones',
      statuses: 'estados',
      flags: 'indicadores',
      timeUnit: 'unidad de tiempo',
      ignored: 'columnas ignoradas',
      outcomes: 'resultados',
    },
    reading: 'leyendo',
    checking: (operations) => `comprobando ${operations} operaciones`,
    soFar: 'hasta ahora',
    interrupted: (done, all) => `interrumpido; archivos comprobados: ${done} de ${all}`,
  },
};
