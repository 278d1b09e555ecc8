/** Refusals that cannot have been true, and those that could not be checked (harness/client/refusals.ts). */
import type { Refusal } from '../../event.ts';
import { entry, type Texts } from '../message.ts';

export interface WrongRefusal {
  readonly operation: string;
  readonly response: string;
  readonly f: string;
  readonly refusal: Refusal;
  /** The latest operations that contradict it. Null if the initial state does. */
  readonly others: string | null;
  /** How many more there are. */
  readonly earlier: number;
}

type Statement = readonly [english: string, spanish: string];

const unmet: ReadonlyMap<string, Statement> = new Map([
  ['cas', ['the key held another value', 'la clave tenía otro valor']],
  ['acquire', ['the lock was taken', 'el cerrojo estaba ocupado']],
  ['release', ['that owner did not hold the lock', 'ese dueño no tenía el cerrojo']],
  ['transfer', ['the funds were too low', 'no había fondos suficientes']],
  ['sell', ['the stock was too low', 'no había existencias suficientes']],
]);

/** What a refusal says about the state. */
function statementOf({ f, refusal }: WrongRefusal): Statement {
  if (f === 'remove') return ['the set lacked that element', 'el conjunto no tenía ese elemento'];
  if (refusal === 'absent' || f === 'delete') return ['the key did not exist', 'la clave no existía'];
  return unmet.get(f) ?? ['its condition was false', 'su condición era falsa'];
}

export const wrongRefusalMessages = {
  refused: entry({ en: () => 'refused', es: () => 'rechazada' }),
  'wrong-refusal': entry<WrongRefusal>({
    en: (facts) =>
      `${facts.operation} was refused with "${facts.response}", which says that ${statementOf(facts)[0]}. ` +
      `That was true at no moment of the operation, given ${facts.others ?? 'the initial state'}` +
      (facts.earlier === 0 ? '.' : `, after ${facts.earlier} more.`),
    es: (facts) =>
      `${facts.operation} se rechazó con "${facts.response}", lo que indica que ${statementOf(facts)[1]}. ` +
      `Eso no fue cierto en ningún momento de la operación, teniendo en cuenta ${facts.others ?? 'el estado inicial'}` +
      (facts.earlier === 0 ? '.' : `, tras ${facts.earlier} más.`),
  }),
  'with-probe-value': entry<Texts<'accusation' | 'value' | 'key'>>({
    en: ({ accusation, value, key }) =>
      `${accusation} Ordeal itself wrote ${value} to another key, ${key}, to check progress. That write is not in the history.`,
    es: ({ accusation, value, key }) =>
      `${accusation} El propio Ordeal escribió ${value} en otra clave, ${key}, para comprobar el progreso. Esa escritura no está en el historial.`,
  }),
  assumed: entry<Texts<'what'>>({
    en: ({ what }) => `a violation rests on the assumption that ${what}`,
    es: ({ what }) => `una violación depende de suponer que ${what}`,
  }),
  'assumed-refusal': entry<Texts<'kind' | 'response'>>({
    en: ({ kind, response }) => `"${response}" is always a refusal of ${kind}`,
    es: ({ kind, response }) => `"${response}" es siempre un rechazo de ${kind}`,
  }),
  'assumed-missing': entry({
    en: () => 'your client reports a key as missing only if it is, and never when a node could not answer',
    es: () =>
      'tu cliente solo informa de que falta una clave si de verdad falta, y nunca cuando un nodo no pudo responder',
  }),
  'if-assumed': entry<Texts<'proof' | 'lines'>>({
    en: ({ proof, lines }) => `${proof}\nIf the assumption is right, that is a violation.\n${lines}`,
    es: ({ proof, lines }) => `${proof}\nSi la suposición es correcta, eso es una violación.\n${lines}`,
  }),
  'line-to-add': entry<{ place: string; line: string }>({
    en: ({ place, line }) => `To state it, put this in ${place && `${place} of `}submission.json:\n  ${line}`,
    es: ({ place, line }) =>
      `Para declararlo, pon esto en ${place && `${place} de `}submission.json:\n  ${line}`,
  }),
  'throw-refused': entry({
    en: () => 'To state it, throw Refused instead of returning false.',
    es: () => 'Para declararlo, lanza Refused en lugar de devolver false.',
  }),
  'refusals-undeclared': entry<Texts<'kind' | 'response' | 'line'>>({
    en: ({ kind, response, line }) =>
      `no refusal of ${kind} was checked, because "${response}" may mean something else. If it always says that the condition was false, ` +
      `put this in api.operations.${kind} of submission.json: ${line}`,
    es: ({ kind, response, line }) =>
      `no se comprobó ningún rechazo de ${kind}, porque "${response}" puede significar otra cosa. Si siempre indica que la condición era falsa, ` +
      `pon esto en api.operations.${kind} de submission.json: ${line}`,
  }),
  'refusals-unchecked': entry<{ kind: string; response: string; hasAdapter: boolean }>({
    en: ({ kind, response, hasAdapter }) =>
      `no refusal of ${kind} was checked, because "${response}" may mean something else. If it says that the condition was false, ` +
      (hasAdapter ? 'throw Refused in the adapter' : `declare it in api.operations.${kind}.refusals`),
    es: ({ kind, response, hasAdapter }) =>
      `no se comprobó ningún rechazo de ${kind}, porque "${response}" puede significar otra cosa. Si indica que la condición era falsa, ` +
      (hasAdapter ? 'lanza Refused en el adaptador' : `decláralo en api.operations.${kind}.refusals`),
  }),
};
