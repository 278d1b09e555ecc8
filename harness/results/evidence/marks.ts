/** Points take more evidence than a pass, for which one success of each kind is enough. */
import type { Need } from '../../contract/evidence.ts';
import { message, withCoded } from '../../contract/messages/index.ts';
import type { Gap, Ledger, Results } from '../../contract/results.ts';
import { unmet } from './ledger.ts';

/** A random run with fewer successes before its final reads earns nothing. A correct program exceeds this even on a busy machine. */
const successesMin = 20;

interface MarkedRun {
  readonly isRandom: boolean;
  readonly hasFaults: boolean;
  /** `showsUpdate` of its history. Points need that even of a run with too few updates for a pass to need it. */
  readonly sawWritten: boolean | null;
}

/** What a run lacks for points, besides its own gaps. The program's gaps come first. */
export function markGaps(results: Results, { isRandom, hasFaults, sawWritten }: MarkedRun): readonly Gap[] {
  const needs: Need[] = [];
  if (isRandom) needs.push({ witness: 'success', seenMin: successesMin });
  if (sawWritten !== null) needs.push({ witness: 'update-seen' });
  if (hasFaults) needs.push({ witness: 'fault-met-clients' });
  return unmet(needs, ledgerOf(results, sawWritten === true));
}

function ledgerOf({ served = 0, faults }: Results, sawWritten: boolean): Ledger {
  const injected = Object.values(faults).filter((fault) => fault.injected > 0);
  const effective = injected.filter((fault) => fault.effective);
  const tooFew: Gap = withCoded({ code: 'no-success', text: message('few-successes', { count: served }) });
  const unread: Gap = withCoded({ code: 'no-success', text: message('no-written-value') });
  const idle: Gap = withCoded({ code: 'no-fault', text: message('no-fault-effective') });
  return {
    success: [{ seen: served, due: 1, otherwise: tooFew }],
    'update-seen': [{ seen: Number(sawWritten), due: 1, otherwise: unread }],
    'fault-met-clients': [{ seen: effective.length, due: injected.length, otherwise: idle }],
  };
}
