/** Tells the parent what a slow seed is doing. It takes real time, so nothing of it reaches the run. */
import { listOf, message, type Phrase } from '../contract/messages/index.ts';
import type { Wait } from '../contract/watcher.ts';
import type { Phase } from '../contract/runView.ts';
import type { PlannedRun } from '../run/plannedRun.ts';

export interface SeedNote {
  readonly seed: number;
  /** It starts with the seed's name. */
  readonly status: Phrase;
}

/** In real time, between notes and before the first. */
const intervalMs = 1000;

/** Returns the function to call at each step of the run. */
export function noteTaker(
  seed: number,
  run: Pick<PlannedRun, 'view' | 'watcher'>,
  send: (note: SeedNote) => void,
  clock = (): number => performance.now(),
): (nowNs: number) => void {
  let notedMs = clock();
  return (nowNs) => {
    if (clock() - notedMs < intervalMs) return;
    notedMs = clock();
    const { phase, elapsedMs } = run.view(nowNs);
    const seconds = (elapsedMs / 1000).toFixed(1);
    send({
      seed,
      status: message('seed-under-way', { seed, seconds, doing: doingOf(phase, run.watcher?.waitsFor) }),
    });
  };
}

function doingOf(phase: Phase, awaited: Wait | undefined): Phrase {
  if (awaited?.what === 'write') return message('awaits-write', { group: listOf(awaited.group, 'or') });
  if (awaited?.what === 'catch-up') return message('awaits-catch-up', { node: awaited.node });
  if (phase === 'heal' || phase === 'recovery') return message('awaits-recovery');
  return phase === 'warm-up' || phase === 'faults' ? message('plays-seed') : message('awaits-final-reads');
}

/** The parent's side: the latest note of each seed that has not ended. */
export class SlowSeeds {
  private readonly open = new Map<number, Phrase>();
  private readonly show: ((status: Phrase) => void) | undefined;

  constructor(show?: (status: Phrase) => void) {
    this.show = show;
  }

  readonly onNote = ({ seed, status }: SeedNote): void => {
    this.open.set(seed, status);
    this.show?.(status);
  };

  onEnded(seed: number): void {
    this.open.delete(seed);
  }

  /** What an interrupt has cut short, in seed order. */
  interruptions(): readonly Phrase[] {
    return [...this.open]
      .sort(([one], [other]) => one - other)
      .map(([, status]) => message('seed-interrupted', { status }));
  }
}
