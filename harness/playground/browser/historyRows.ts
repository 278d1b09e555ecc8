/** The part of the history that the page lists: the latest operations and moves, and all operations of a violation. */
import { labelOf } from '../../../reports/data/describe.ts';
import { errorText, shownOutcomeOf, type ShownOutcome } from '../../../reports/data/outcomes.ts';
import { historyDataOf, type TimedOperation } from '../../../reports/data/view.ts';
import { fieldsOf } from '../../base/json.ts';
import type { Op } from '../../contract/event.ts';
import type { ByLanguage, Language } from '../../contract/language.ts';
import { decodeError } from '../../contract/operationError.ts';
import type { RequestMove, TimedMove } from '../../campaign/session/session.ts';
import type { Playground } from '../playground.ts';
import type { Violation } from '../verdict.ts';
import type { Words } from './words.ts';

const rowsMax = 40;

export interface OperationRow {
  readonly index: number;
  readonly atUs: number;
  /** Infinity while it is open. */
  readonly endUs: number;
  readonly node: string | undefined;
  readonly process: Op['process'];
  readonly text: string;
  readonly outcome: ShownOutcome;
  readonly error: string | undefined;
  readonly isOffending: boolean;
  readonly isCulprit: boolean;
  /** How many operations were left out just before it. */
  readonly omitted: number;
}

export interface MoveRow {
  readonly atUs: number;
  readonly text: string;
}

export function operationRows(
  history: readonly Op[],
  violation: Violation | undefined,
  language: Language = 'en',
): readonly OperationRow[] {
  const { operations } = historyDataOf(history);
  const offending = new Set(violation?.offending);
  const rows: OperationRow[] = [];
  let omitted = 0;
  for (const [at, timed] of operations.entries()) {
    const { index, outcome, operation } = timed;
    if (at < operations.length - rowsMax && !offending.has(index)) {
      omitted++;
      continue;
    }
    const { node, process, error } = operation.completion ?? operation.invocation;
    rows.push({
      ...{ index, node, process, omitted },
      outcome: shownOutcomeOf(timed),
      error: error && reasonOf(error, language),
      atUs: timed.startNs / 1000,
      endUs: outcome === 'open' ? Infinity : timed.endNs / 1000,
      text: textOf(timed, language),
      isOffending: offending.has(index),
      isCulprit: index === violation?.culprit,
    });
    omitted = 0;
  }
  return rows;
}

/** `x: write 2`, as a report labels it. */
function textOf(
  { operation: { invocation, completion }, outcome }: TimedOperation,
  language: Language = 'en',
): string {
  const label = labelOf(
    { invocation: brief(invocation), ...(completion && { completion: brief(completion) }) },
    60,
    language,
  );
  return `${invocation.key}: ${outcome === 'open' ? label.replace(/\?$/, '…') : label}`;
}

/** The reference nodes respond in English, so another language goes by the status. */
const statusMeanings: ByLanguage<Readonly<Record<number, string>>> = {
  en: {},
  es: {
    400: 'solicitud no válida',
    403: 'solicitud no permitida',
    404: 'la clave no existe',
    409: 'conflicto',
    421: 'el nodo no es el líder',
    500: 'error interno',
    503: 'no disponible',
    504: 'tiempo de espera agotado',
  },
};

function reasonOf(stored: string, language: Language): string {
  const error = decodeError(stored);
  if (error.code !== 'status') return errorText(stored, language);
  const meaning = statusMeanings[language][error.status];
  return meaning === undefined ? stored : `${error.status} ${meaning}`;
}

/** Keeps only the siblings of a read, or the quantity of a lot. */
function brief(op: Op): Op {
  const { values, producto_id: product, cantidad: quantity = null } = fieldsOf(op.value);
  return { ...op, value: values ?? (product === undefined ? op.value : quantity) };
}

export function moveRows(playground: Playground, words: Words): readonly MoveRow[] {
  return playground.session.moves
    .flatMap((move) => ('key' in move ? [] : [move]))
    .slice(-rowsMax)
    .map((move) => ({
      atUs: move.atUs,
      text: words.happened[move.kind].replace('%', subjectOf(move, playground, words)),
    }));
}

function subjectOf(move: Exclude<TimedMove, RequestMove>, { run }: Playground, words: Words): string {
  if ('node' in move) return move.node;
  if ('between' in move) {
    const groups = move.between.filter(({ length }) => length < run.roster.all.length);
    return groups.map((group) => group.join(' ')).join(' | ') || words.all;
  }
  if (!('message' in move)) return '';
  const caught = run.simulation.history.findLast(
    ({ f, value }) => f === 'start-message' && fieldsOf(value)['entry'] === move.message,
  );
  const { from, to } = fieldsOf(caught?.value);
  return [from, to].filter((end) => typeof end === 'string').join(' → ');
}
