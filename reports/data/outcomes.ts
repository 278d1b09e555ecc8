/** Outcomes and errors as pages show them. A refusal, as of a cas that found another value, is recorded as `fail`, but nothing went wrong. */
import type { Operation } from '../../harness/contract/event.ts';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import { phraseIn } from '../../harness/contract/messages/index.ts';
import { storedPhrase } from '../../harness/contract/messages/stored.ts';
import { wasRefused } from '../../harness/contract/operationError.ts';

export type ShownOutcome = 'ok' | 'mismatch' | 'fail' | 'info' | 'open';

export function isMismatch({ completion }: Operation): boolean {
  return completion?.type === 'fail' && wasRefused(completion);
}

export function shownOutcomeOf({
  operation,
  outcome,
}: {
  readonly operation: Operation;
  readonly outcome: ShownOutcome;
}): ShownOutcome {
  return outcome === 'fail' && isMismatch(operation) ? 'mismatch' : outcome;
}

type ByOutcome = ByLanguage<Readonly<Record<ShownOutcome, string>>>;

export const outcomeNames: ByOutcome = {
  en: { ok: 'ok', mismatch: 'refused', fail: 'failed', info: 'unknown', open: 'open' },
  es: { ok: 'ok', mismatch: 'rechazada', fail: 'fallida', info: 'incierta', open: 'pendiente' },
};

export const outcomeMeanings: ByOutcome = {
  en: {
    ok: 'took effect',
    mismatch: 'its condition was false, so it changed nothing',
    fail: 'did not take effect',
    info: 'outcome unknown: may take effect later, or never',
    open: 'still pending at the end of the history',
  },
  es: {
    ok: 'tuvo efecto',
    mismatch: 'su condición era falsa, así que no cambió nada',
    fail: 'no tuvo efecto',
    info: 'resultado desconocido: puede tener efecto más tarde, o nunca',
    open: 'sigue pendiente al final del historial',
  },
};

/** An operation's stored error. What a node or a library said stays in its own words. */
export function errorText(stored: string, language: Language): string {
  return language === 'en' ? stored : phraseIn(storedPhrase(stored), language);
}

/** For the table of operations. Ordeal makes up a status for a program without HTTP, so it is shown only if the error has no words. */
export function shortErrorText(stored: string, language: Language): string {
  return errorText(stored, language).replace(/^[45]\d\d (?=.*\p{L})/u, '');
}
