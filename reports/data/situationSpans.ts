/** The time that each turn of a situation took, from the nemesis events of a history. */
import type { Op } from '../../harness/contract/event.ts';
import { decodeFaultEvent } from '../../harness/contract/faultEvent.ts';
import { situationEvents, situationNames, type SituationName } from '../../harness/contract/situation.ts';

export interface SituationSpan {
  readonly name: SituationName;
  readonly startNs: number;
  /** When its faults had ended and the cluster served again. If the history does not say, when its last fault ended. */
  readonly endNs: number;
  /** The nemesis events of that time, from the one that opened the turn. */
  readonly events: readonly Op[];
}

/** In order of time. They never overlap. O(events). */
export function situationSpans(history: readonly Op[]): readonly SituationSpan[] {
  const turns: Op[][] = [];
  let open: Op[] | undefined;
  for (const op of history) {
    if (op.process !== 'nemesis') continue;
    if (op.f === situationEvents.tried) {
      open = [];
      turns.push(open);
    }
    open?.push(op);
    if (op.f === situationEvents.ended || op.f === 'heal') open = undefined;
  }
  return turns.flatMap((events) => spanOf(events) ?? []);
}

/** Undefined for a situation that this release does not have. */
function spanOf(events: readonly Op[]): SituationSpan | undefined {
  const opening = decodeFaultEvent(events[0]!);
  const name = situationNames.find((known) => opening.kind === 'situation' && opening.name === known);
  if (name === undefined) return undefined;
  // A simulated run stops at a violation, which may leave the turn's faults active.
  const lastAt = events.findLastIndex(({ f }) => f !== 'heal');
  const own = events.slice(0, lastAt + 1);
  return { name, startNs: opening.timeNs, endNs: own.at(-1)!.timeNs, events: own };
}
