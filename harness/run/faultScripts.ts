/** The scripts that inject faults beside the workload: situations until the time limit, and absences after it. */
import type { Op } from '../contract/event.ts';
import { isOfAbsences } from '../faults/heldFault.ts';
import { isOfSituation } from '../faults/situationEntries.ts';
import { Absences } from './absences/absences.ts';
import type { DirectedRun } from './director.ts';
import type { RunnerOptions } from './runnerOptions.ts';
import { SituationPlayer } from './situations/player.ts';

/** How often a run that is past its time limit asks whether the absences are over. */
const stepMs = 100;

export class FaultScripts {
  private readonly run: DirectedRun;
  private readonly absences: Absences | undefined;
  private readonly scripts: readonly (SituationPlayer | Absences)[];

  constructor(run: DirectedRun, options: RunnerOptions) {
    const { schedule } = options.config;
    const situations = schedule.some(isOfSituation) ? new SituationPlayer(run, options) : undefined;
    this.run = run;
    this.absences = schedule.some(isOfAbsences) ? new Absences(run, options) : undefined;
    this.scripts = [situations, this.absences].filter((script) => script !== undefined);
  }

  /** Takes every step that is possible now, and sets the timer for the next. */
  advance(): void {
    if (this.scripts.length === 0) return;
    const dueNs = this.scripts.flatMap((script) => script.advance() ?? []);
    this.run.port.timers.set('situation', dueNs.length === 0 ? null : Math.min(...dueNs));
  }

  /** Call it from the time limit on. Returns when to ask again, or null if no script prolongs the run. */
  holdUntilMs(): number | null {
    return this.absences?.isDone === false ? Math.round(this.run.port.elapsedMs()) + stepMs : null;
  }

  /** Receives each event of the history. */
  observe(op: Op): void {
    for (const script of this.scripts) script.observe(op);
  }

  /** The run is about to heal. */
  onEnd(): void {
    for (const script of this.scripts) script.onEnd();
  }
}
