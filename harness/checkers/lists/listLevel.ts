/** Checkers for the consistency levels of append-only lists that are read in full. */
import type { Guarantee } from '../../contract/guarantee.ts';
import { isPhrase, type Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import type { Budget, Checker } from '../checker.ts';
import { storedData } from '../evidence.ts';
import type { SessionLevel } from '../sessions/sessionGuarantee.ts';
import { refuteConvergent } from './convergent.ts';
import { anomalyOf, type Finding } from './finding.ts';
import { listsOf, type Lists } from './lists.ts';
import { refuteSequential } from './sequential.ts';
import { refuteSession } from './sessions.ts';
import { unknownVerdict, type Verdict } from '../../contract/verdict.ts';

export type ListLevel = 'sequential' | 'ccv' | SessionLevel;

const meanings: Readonly<Record<ListLevel, string>> = {
  sequential: 'all operations fit one total order that respects each process’s order',
  ccv: 'all reads agree on one order of the appends, and that order respects causality',
  'read-your-writes': 'a process sees its own appends',
  'monotonic-reads': 'an element that a process has read appears in all its later reads',
  'monotonic-writes': 'every read lists each process’s appends in order, without gaps',
  'writes-follow-reads':
    'an appended element always comes after the elements that its writer had already read',
};

/** Whether there is a list checker for this level. */
export function isListLevel(level: Guarantee): level is ListLevel {
  return Object.hasOwn(meanings, level);
}

/**
 * Checks a level on histories in which every element is appended once. O(elements read), times sessions for `ccv`.
 */
export function listLevel(level: ListLevel): Checker {
  return {
    name: level,
    meaning: meanings[level],
    evidence: storedData,
    check: (history, budget) => check(level, history, budget),
  };
}

function check(level: ListLevel, history: History, budget: Budget): Verdict {
  const lists = listsOf(history, budget);
  if (isPhrase(lists)) return unknownVerdict(lists);
  const stats = { operations: lists.length, keys: lists.keyCount, sessions: lists.sessionCount };
  const found = refute(level, lists, budget);
  if (isPhrase(found)) return unknownVerdict(found);
  return { valid: found === undefined, anomalies: found ? [anomalyOf(lists, found)] : [], stats };
}

function refute(level: ListLevel, lists: Lists, budget: Budget): Finding | undefined | Phrase {
  if (level === 'sequential') return refuteSequential(lists);
  return level === 'ccv' ? refuteConvergent(lists, budget) : refuteSession(level, lists, budget);
}
