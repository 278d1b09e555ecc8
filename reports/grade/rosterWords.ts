/** Sentences of the reconciliation about a roster's scale and its contradictions. */
import type { Contradiction, RosterScale } from '../../harness/contract/grading.ts';
import { visible } from '../data/text.ts';

const headingLengthMax = 80;

export function scaleText({ column, source, maxima }: RosterScale, language: string): string {
  const name = visible(column, headingLengthMax);
  const flag = source === 'out-of' ? ' (--out-of)' : '';
  if (language === 'es') {
    const scales = {
      rubric: 'en puntos de la rúbrica',
      unknown: 'de máximo desconocido (indícalo con --out-of)',
    };
    const scale =
      source === 'rubric' || source === 'unknown' ? scales[source] : `sobre ${maxima.join(' o ')}${flag}`;
    return `Columna de notas: ${name}, ${scale}`;
  }
  const scales = {
    rubric: "in the rubric's points",
    unknown: 'whose maximum is unknown (give it with --out-of)',
  };
  const scale =
    source === 'rubric' || source === 'unknown' ? scales[source] : `out of ${maxima.join(' or ')}${flag}`;
  return `Grade column: ${name}, ${scale}`;
}

/** Not sanitised. */
export function contradictionText({ submission, byId, byName }: Contradiction, language: string): string {
  const ids = byId.join(' / ');
  const names = byName.join(' / ');
  if (language === 'es')
    return `${submission} tiene el nombre de ${names}, pero ${ids === '' ? 'otro identificador' : `el identificador de ${ids}`}`;
  return `${submission} has the name of ${names}, but ${ids === '' ? 'another id' : `the id of ${ids}`}`;
}
