/** How the system behaved in a run: the data of its picture and its table. */
import { serviceByKind, type KindService } from '../../harness/checkers/operationKinds.ts';
import { statesOf, type HistoryView } from '../data/view.ts';
import { driftOf, type Drift } from './drift.ts';
import { lanesOf, type Lanes } from './lanes.ts';

export interface Behaviour extends Lanes {
  readonly endNs: number;
  readonly service: readonly KindService[];
  /** Only if convergence was checked. */
  readonly drift: Drift | undefined;
}

export function behaviourOf(view: HistoryView): Behaviour {
  const { history, results, spec } = view;
  const endNs = Math.max(1, view.endNs, statesOf(view).at(-1)?.timeNs ?? 0);
  const isConvergence = spec !== undefined && results.guarantee.judged.includes('convergence');
  // The estimate would show a drift that no client can have seen.
  const isFresh = results.figures?.staleReads?.stale === 0;
  return {
    ...lanesOf(view, endNs),
    endNs,
    service: view.malformed === null ? serviceByKind(history) : [],
    drift: isConvergence && !isFresh && view.isTimed ? driftOf(history, spec, endNs) : undefined,
  };
}
