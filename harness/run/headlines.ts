/** The figures of a run that a person asks for first: how soon replicas agreed, what was lost, how stale reads were. */
import type { Guarantee } from '../../nodes/kernel/model.ts';
import { idsOf } from '../checkers/objects/rows.ts';
import { settledNs } from '../checkers/objects/settled.ts';
import { type Unread, unreadKeys, unreadReason } from '../checkers/objects/unreadKeys.ts';
import { nemesisProcess } from '../history/columns/events.ts';
import type { History } from '../history/columns/history.ts';
import { okOutcome } from '../history/columns/operations.ts';
import type { FigureName, Figures } from '../contract/results.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import type { Verdict } from '../contract/verdict.ts';

/** The checkers that count what was lost. */
const losers = ['no-lost-writes', 'set-full', 'total-queue'];

interface Question {
  readonly history: History;
  readonly spec: SequentialSpec | undefined;
  readonly held: readonly Guarantee[];
  readonly checkers: ReadonlyMap<string, Verdict>;
}

/**
 * The time until replicas agreed is measured only where convergence was checked: other runs read each key once in the end,
 * so that few keys are seen at two nodes. Lost writes are not counted if none succeeded. Each missing figure comes with a
 * reason. O(n log n) in operations.
 */
export function figuresOf(question: Question): Figures {
  const { history, spec, checkers } = question;
  const isConverged = checkers.get('convergence')?.valid === true;
  const settled = spec === undefined || !isConverged ? null : settledNs(history, spec);
  const figures = {
    convergedMs: settled === null ? null : Math.round(settled / 1e6),
    lost: isUnchanged(history, spec?.observers) ? null : lostIn(question),
    staleReads: staleIn(checkers.get('staleness')),
  };
  const names = Object.keys(reasons) as FigureName[];
  const whyNot = names.flatMap((name) =>
    figures[name] === null ? [[name, reasons[name](question)] as const] : [],
  );
  return { ...figures, whyNot: Object.fromEntries(whyNot) };
}

/** Whether nothing succeeded but operations that only look: then every guarantee holds, and that says nothing. */
export function isUnchanged(history: History, observers: readonly string[] = []): boolean {
  const { operations } = history;
  const looks = idsOf(history, observers);
  return !operations.outcome.some((each, row) => each === okOutcome && !looks.has(operations.f[row] ?? 0));
}

/** Why a figure is not known; asked only if it is not. */
const reasons: Readonly<Record<FigureName, (question: Question) => string>> = {
  convergedMs: ({ history, checkers }) => {
    const verdict = checkers.get('convergence');
    if (verdict === undefined) return 'this run does not check it';
    if (verdict.valid === false) return 'they did not agree';
    if (verdict.valid === 'unknown') return reasonOf(verdict);
    return history.events.process.includes(nemesisProcess)
      ? 'no key was read at two nodes after its last change and the last fault'
      : 'there was no fault to heal';
  },
  lost: ({ history, spec, checkers }) => {
    if (isUnchanged(history, spec?.observers)) return 'no operation that changes anything succeeded';
    const open = losers.flatMap((name) => checkers.get(name) ?? []).find(({ valid }) => valid === 'unknown');
    if (open) return reasonOf(open);
    const unread = unreadIn(history, spec);
    if (unread.keys.length > 0) return unreadReason(unread);
    return isReadInTheEnd(history, spec?.observers)
      ? 'this workload does not count them'
      : 'nothing was read after the last fault';
  },
  staleReads: ({ spec, checkers }) => {
    const verdict = checkers.get('staleness');
    if (verdict !== undefined) return reasonOf(verdict);
    return spec?.accesses ? 'not measured' : 'only measured where reads return single values';
  },
};

function reasonOf({ reason = 'unknown, with no reason given' }: Verdict): string {
  return reason;
}

function lostIn({ history, spec, held, checkers }: Question): number | null {
  const counts = losers.flatMap((name) => {
    const verdict = checkers.get(name);
    const lost = verdict?.stats['lost'];
    return verdict === undefined || verdict.valid === 'unknown' || lost === undefined ? [] : [lost];
  });
  if (counts.length > 0) return Math.max(...counts);
  const isSeen = isReadInTheEnd(history, spec?.observers) && unreadIn(history, spec).keys.length === 0;
  return held.includes('no-lost-writes') && isSeen ? 0 : null;
}

function unreadIn(history: History, spec: SequentialSpec | undefined): Unread {
  return spec === undefined ? { keys: [], isAnyRead: false } : unreadKeys(history, spec);
}

/** Whether anything was read after the last fault: a run that was interrupted says nothing of what is left. */
function isReadInTheEnd(history: History, observers: readonly string[] = []): boolean {
  const { operations, lastNemesisEvent } = history;
  const looks = idsOf(history, observers);
  return (
    looks.size === 0 ||
    operations.outcome.some(
      (each, row) =>
        each === okOutcome &&
        looks.has(operations.f[row] ?? 0) &&
        (operations.start[row] ?? 0) > lastNemesisEvent,
    )
  );
}

function staleIn(verdict: Verdict | undefined): Figures['staleReads'] {
  const { staleReads: stale, reads } = verdict?.stats ?? {};
  return verdict?.valid !== true || stale === undefined || reads === undefined ? null : { stale, reads };
}
