/** Runs the items of a rubric for one submission, in order, but those about availability and repair early. Skips trials that can no longer change a grade. */
import type { GradedTrial, ItemGrade, Rubric, RubricItem } from '../../contract/grading.ts';
import type { Pace } from '../../contract/pace.ts';
import { blockedItem, failedPrerequisite, gradeOfItem, isDecided } from '../scoring/itemGrade.ts';
import {
  chargedItems,
  excused,
  killsNodes,
  mayProveOwner,
  reportedOnce,
  runsEarly,
} from '../scoring/attribution.ts';
import { Charges, withCharges } from '../scoring/charges.ts';
import { withMeasurement, type MeasuredViolation } from '../scoring/measurement.ts';
import { requireState } from '../scoring/stateRules.ts';
import { asPrevented, provesUnavailable } from '../scoring/unavailability.ts';
import { Simulator, type SimulatorOptions } from '../simulation/simulator.ts';
import { secondsOf, type SimulationSpeed } from './estimate.ts';
import { atPace, needsPace, paceFrom, paceTrialOf } from './pacing.ts';
import type { PlannedTrial } from './plan.ts';
import { RealRuns } from './realRuns.ts';
import { awaitsSimulation, runPlanned, startEarly, type ItemContext } from './runPlanned.ts';

/** What an item runs. */
export interface ItemTrials extends Pick<
  ItemContext,
  'program' | 'studentOptions' | 'identity' | 'buildCache' | 'language' | 'tools'
> {
  readonly trials: readonly PlannedTrial[];
}

export interface ItemsContext
  extends
    Pick<
      ItemContext,
      'name' | 'out' | 'runs' | 'journal' | 'signal' | 'deadline' | 'reportLanguage' | 'runners'
    >,
    Pick<SimulationSpeed, 'workers'>,
    Pick<SimulatorOptions, 'hidesState'> {
  /** Returns the grade of an item that cannot be run. `crashes`: whether its random runs may crash nodes. */
  readonly plan: (item: RubricItem, crashes: boolean) => ItemTrials | ItemGrade;
  /** Called with the estimated duration of each planned trial, even if it is skipped. */
  readonly onTrial?: (seconds: number) => void;
}

/** The trial that measures a program's pace, if any suits the program. */
interface Measurement {
  readonly trial: PlannedTrial | undefined;
  readonly context: ItemContext;
}

/** Returns undefined if interrupted; the finished trials are in the journal. */
export async function runItems(
  rubric: Rubric,
  context: ItemsContext,
): Promise<readonly ItemGrade[] | undefined> {
  const run = new ItemsRun(rubric, context);
  try {
    return await run.grades();
  } finally {
    await run.close();
  }
}

class ItemsRun {
  private readonly rubric: Rubric;
  private readonly context: ItemsContext;
  /** By program. */
  private readonly simulators = new Map<string | undefined, Simulator>();
  private readonly realRuns = new RealRuns();
  private readonly charges = new Charges();

  /** By program, once it has been measured. */
  private readonly paces = new Map<string | undefined, Pace | undefined>();
  private readonly measuredViolations = new Map<string | undefined, MeasuredViolation>();
  /** In the order in which they ran. */
  private readonly graded: ItemGrade[] = [];

  constructor(rubric: Rubric, context: ItemsContext) {
    this.rubric = rubric;
    this.context = context;
  }

  async grades(): Promise<readonly ItemGrade[] | undefined> {
    const { items } = this.rubric;
    const { graded } = this;
    this.startMeasuring();
    while (graded.length < items.length) {
      const item = this.nextItem();
      await this.measurePace(item);
      for (const later of this.ungraded) this.startRealRun(later, graded);
      const grade = await this.gradeOf(item, graded);
      if (grade === undefined) return undefined;
      this.announce(item, 'forget');
      graded.push(grade);
    }
    const programs = [...new Set(items.map(({ program }) => program))];
    const reported = programs.flatMap((program) => this.finalGradesOf(program));
    return items.map((item) => reported.find(({ id }) => id === item.id)!);
  }

  async close(): Promise<void> {
    await Promise.all([...this.simulators.values(), this.realRuns].map((each) => each.close()));
  }

  private get ungraded(): readonly RubricItem[] {
    return this.rubric.items.filter((item) => !this.graded.some(({ id }) => id === item.id));
  }

  /** In the rubric's order. */
  private gradesOf(program: string | undefined): readonly ItemGrade[] {
    return this.rubric.items
      .filter((item) => item.program === program)
      .flatMap((item) => this.graded.filter(({ id }) => id === item.id));
  }

  /** An item may be charged after its turn, so charges are entered last. */
  private finalGradesOf(program: string | undefined): readonly ItemGrade[] {
    const grades = this.gradesOf(program).map((grade) => {
      const item = this.rubric.items.find(({ id }) => id === grade.id)!;
      const entered = grade.trials.filter(({ isCharged }) => isCharged === true).length;
      return withCharges(item, grade, this.chargesAgainst(item).slice(entered));
    });
    const violation = this.measuredViolations.get(program);
    const charged = violation === undefined ? grades : withMeasurement(this.rubric, grades, violation);
    return this.charges.withUncharged(reportedOnce(charged), this.rubric.items);
  }

  /** In the order in which they were found. A lack of durability is paid for once. */
  private chargesAgainst(item: RubricItem): readonly GradedTrial[] {
    const crashes = mayCrash(item, this.graded);
    return this.charges.against(item).filter((trial) => crashes || !killsNodes(trial));
  }

  private nextItem(): RubricItem {
    const { ungraded } = this;
    const next = ungraded[0]!;
    const isReady = ({ program, requires = [] }: RubricItem): boolean =>
      program === next.program && ungraded.every(({ id }) => !requires.includes(id));
    return ungraded.find((item) => runsEarly(item) && isReady(item)) ?? next;
  }

  /** The real run that starts a program mostly waits, so a simulated measurement of its pace can share that time. */
  private startMeasuring(): void {
    const item = this.rubric.items.find(needsPace);
    const measurement = item && this.measurementFor(item);
    if (measurement === undefined) return;
    const { trial, context } = measurement;
    if (trial !== undefined && context.language !== undefined && awaitsSimulation(trial, context))
      context.simulator.startEarly(trial, context);
  }

  /** Undefined if the item cannot be run. */
  private measurementFor(item: RubricItem): Measurement | undefined {
    const plan = this.context.plan(item, true);
    if ('status' in plan) return undefined;
    return { trial: paceTrialOf(this.rubric, item, plan.program), context: this.contextOf(item, plan) };
  }

  /** Before the first item that needs it. From then on, the program's other trials are known and can run ahead. */
  private async measurePace(item: RubricItem): Promise<void> {
    const { program } = item;
    if (this.paces.has(program) || !needsPace(item) || failedPrerequisite(item, this.graded) !== undefined)
      return;
    const measurement = this.measurementFor(item);
    if (measurement === undefined) return;
    const { trial, context } = measurement;
    const runs = trial && (await runPlanned(trial, context));
    const measured = runs?.at(-1);
    if (measured?.outcome === 'violated') {
      this.charges.add(measured, item, []);
      this.measuredViolations.set(program, { trial: measured, source: item });
    }
    this.paces.set(program, measured && paceFrom(measured, context.program));
    for (const later of this.ungraded) if (later.program === program) this.announce(later, 'expect');
  }

  private announce(item: RubricItem, news: 'expect' | 'forget'): void {
    const plan = this.context.plan(item, true);
    if ('status' in plan) return;
    const context = this.contextOf(item, plan);
    for (const trial of plan.trials)
      if (awaitsSimulation(trial, context)) context.simulator[news](trial, context);
  }

  /** Once the item's prerequisites have passed. Until it is known whether nodes may crash, assumes that they may. */
  private startRealRun(item: RubricItem, grades: readonly ItemGrade[]): void {
    const hasPassed = (id: string): boolean =>
      grades.some((grade) => grade.id === id && grade.status === 'passed');
    if (item.random === undefined || !this.paces.has(item.program) || !(item.requires ?? []).every(hasPassed))
      return;
    const plan = this.context.plan(item, mayCrash(item, grades));
    if ('status' in plan) return;
    for (const trial of plan.trials) startEarly(trial, this.contextOf(item, plan));
  }

  private async gradeOf(item: RubricItem, earlier: readonly ItemGrade[]): Promise<ItemGrade | undefined> {
    const { rubric } = this;
    const crashes = mayCrash(item, earlier);
    const plan = this.context.plan(item, crashes);
    const prerequisite = failedPrerequisite(item, earlier);
    if ('status' in plan)
      return prerequisite === undefined || plan.status === 'broken' ? plan : blockedItem(item, prerequisite);
    const context = this.contextOf(item, plan);
    const listed = [...this.chargesAgainst(item)];
    const counted = [...listed];
    const planned = plan.trials.length + counted.length;
    for (const trial of plan.trials) {
      const isNeeded = !isDecided(item, counted, planned) || mayProveOwner(trial.name, counted);
      if (prerequisite === undefined && isNeeded) {
        const runs = (await runPlanned(trial, context))
          ?.map((run) => (context.isUnavailable === true ? asPrevented(run) : run))
          .map((run) => this.attribute(run, item));
        if (runs === undefined) return undefined;
        listed.push(...runs);
        counted.push(...runs.slice(-1));
      }
      this.context.onTrial?.(secondsOf(trial, context));
    }
    if (prerequisite !== undefined) return blockedItem(item, prerequisite);
    return requireState(rubric, item, { ...gradeOfItem(item, counted, planned), trials: listed });
  }

  /** Passes a violation on to the items that own it, unless it shows the mistake of the trial's own test. */
  private attribute(trial: GradedTrial, item: RubricItem): GradedTrial {
    const owners = chargedItems(this.rubric, item, trial, this.graded);
    if (owners.length === 0) return trial;
    this.charges.add(trial, item, owners);
    return excused(trial);
  }

  private contextOf({ id, program }: RubricItem, plan: ItemTrials): ItemContext & SimulationSpeed {
    const { signal, deadline, runners, hidesState } = this.context;
    const simulator =
      this.simulators.get(program) ??
      new Simulator({
        runners,
        ...(hidesState && { hidesState }),
        signal: AbortSignal.any([signal, deadline].filter((each) => each !== undefined)),
      });
    this.simulators.set(program, simulator);
    const paced = atPace(plan, this.paces.get(program));
    const isUnavailable = this.gradesOf(program).some(provesUnavailable);
    return { ...this.context, ...paced, item: id, simulator, realRuns: this.realRuns, isUnavailable };
  }
}

function mayCrash(item: RubricItem, grades: readonly ItemGrade[]): boolean {
  return failedPrerequisite({ ...item, requires: item.random?.crashesRequire ?? [] }, grades) === undefined;
}
