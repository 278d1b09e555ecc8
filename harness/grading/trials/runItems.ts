/**
 * Runs the trials that the marker asks for (scoring/mark.ts), until it returns the grades of one submission. Nothing here
 * decides about points. Trials that are likely to be needed run ahead, but the marker sees only those whose turn has come.
 */
import type { GradedTrial, ItemGrade, Rubric, RubricItem } from '../../contract/grading.ts';
import type { Pace } from '../../contract/pace.ts';
import { searchName, type Statement } from '../../contract/statement.ts';
import { isVoid } from '../scoring/disturbed.ts';
import { markUntilLoss } from '../scoring/firstLoss.ts';
import { mark } from '../scoring/mark.ts';
import { measuredItems } from '../scoring/order.ts';
import type { NeededTrial, Paper, Search, TrialRecord } from '../scoring/paper.ts';
import { Simulator, type SimulatorOptions } from '../simulation/simulator.ts';
import { secondsOf, type SimulationSpeed } from './estimate.ts';
import { atPace, paceFrom, paceTrialOf } from './pacing.ts';
import { needsPace, startTests, type PlannedTrial } from './plan.ts';
import { RealRuns } from './realRuns.ts';
import { awaitsSimulation, isStored, runPlanned, startEarly, type ItemContext } from './runPlanned.ts';
import { runSearch } from './runSearch.ts';
import { disturbedFinding } from './outcome.ts';
import { isFunction } from '../rubrics/functions.ts';
import { promisingItems, searchTrialOf, statementFor, withStatement } from './searchTrial.ts';
import { statementOfTest } from './testStatement.ts';

/** What an item runs. */
export interface ItemTrials extends Pick<
  ItemContext,
  | 'program'
  | 'studentOptions'
  | 'identity'
  | 'functionHashes'
  | 'buildCache'
  | 'language'
  | 'equipped'
  | 'isDescribed'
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
  /** Called with the estimated duration of each planned trial, even if it is skipped or taken from the journal. */
  readonly onTrial?: (seconds: number, hasRun: boolean) => void;
  /** See scoring/firstLoss.ts. */
  readonly untilLoss?: boolean | undefined;
}

/** An item that can be run. */
interface Runnable {
  readonly item: RubricItem;
  readonly withCrashes: ItemTrials;
  readonly withoutCrashes: ItemTrials;
}

/** A trial, ready to run. */
interface Job {
  readonly trial: PlannedTrial;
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
  private readonly context: ItemsContext;
  private readonly paper: Paper;
  /** By item. */
  private readonly runnable = new Map<string, Runnable>();
  private readonly paceTrials = new Map<string, PlannedTrial>();
  /** By program. */
  private readonly simulators = new Map<string | undefined, Simulator>();
  private readonly paces = new Map<string | undefined, Pace | undefined>();
  /** By program: the void trial that should have measured its pace. */
  private readonly unmeasured = new Map<string | undefined, GradedTrial>();
  private readonly realRuns = new RealRuns();
  /** By `labelOf`: the needed trials that the simulator may run ahead. */
  private readonly expected = new Map<string, Job>();
  /** Those that were not in the journal. */
  private readonly ran: NeededTrial[] = [];
  /** The planned trials that `onTrial` has not been told about. */
  private unreported: readonly { readonly item: string; readonly name: string; readonly seconds: number }[];

  constructor(rubric: Rubric, context: ItemsContext) {
    this.context = context;
    const plans = new Map(rubric.items.map((item) => [item.id, this.plan(item)]));
    for (const item of measuredItems(rubric, ({ id }) => this.runnable.has(id))) {
      const trial = paceTrialOf(rubric, item, this.runnable.get(item.id)!.withCrashes.program);
      if (trial !== undefined) this.paceTrials.set(item.id, trial);
    }
    const paceTests = new Map([...this.paceTrials].map(([id, { name }]) => [id, name]));
    const submitted = [...this.runnable.values()].filter(
      (each) => each.withCrashes.program.submission !== undefined,
    );
    const searchable = [...new Set(submitted.map(({ item }) => item.program))];
    this.paper = { rubric, plans, paceTests, searchable };
    this.unreported = [...this.runnable].flatMap(([item, { withCrashes: plan }]) =>
      plan.trials.map((trial) => ({
        item,
        name: trial.name,
        seconds: secondsOf(trial, { ...context, ...plan }),
      })),
    );
    for (const program of searchable) {
      const items = promisingItems(rubric, program).filter(({ id }) => this.runnable.has(id));
      if (items[0] === undefined) continue;
      const speed = { ...context, ...this.runnable.get(items[0].id)!.withCrashes };
      const seconds = secondsOf(searchTrialOf(rubric, items), speed);
      this.unreported = [...this.unreported, { item: items[0].id, name: searchName, seconds }];
    }
  }

  async grades(): Promise<readonly ItemGrade[] | undefined> {
    const records: TrialRecord[] = [];
    const marker = this.context.untilLoss === true ? markUntilLoss : mark;
    let marking = marker(this.paper, records);
    if ('needed' in marking) this.startMeasuring(marking.needed);
    while ('needed' in marking) {
      this.reportProgress(marking.needed, records);
      this.runAhead(marking.needed);
      const record = await this.run(marking.needed[0]!);
      if (record === undefined) return undefined;
      records.push(record);
      marking = marker(this.paper, records);
    }
    this.reportProgress([], records);
    return marking.grades;
  }

  async close(): Promise<void> {
    await Promise.all([...this.simulators.values(), this.realRuns].map((each) => each.close()));
  }

  /** The item's entry in the paper. */
  private plan(item: RubricItem): { readonly names: readonly string[] } | ItemGrade {
    const withCrashes = this.context.plan(item, true);
    if ('status' in withCrashes) return withCrashes;
    const withoutCrashes = item.random?.crashesRequire ? this.context.plan(item, false) : withCrashes;
    if ('status' in withoutCrashes) return withoutCrashes;
    this.runnable.set(item.id, { item, withCrashes, withoutCrashes });
    return { names: withCrashes.trials.map(({ name }) => name) };
  }

  private async run(needed: NeededTrial): Promise<TrialRecord | undefined> {
    const { item, name, isMeasurement, crashes, search } = needed;
    const id = { item, name, isMeasurement, crashes, ...(search && { search }) };
    const unmeasured = this.unmeasured.get(this.itemOf(needed).program);
    // Without its pace, a slow program would fail.
    if (unmeasured !== undefined && !hasOwnDeadlines(name) && !startTests.includes(name))
      return { ...id, runs: [inPlaceOf(name, unmeasured)] };
    const { trial, context } = this.jobOf(needed);
    if (!trial.runtimes.some((runtime) => isStored(trial, runtime, context))) this.ran.push(needed);
    const runs = await (name === searchName ? runSearch : runPlanned)(trial, context);
    if (runs === undefined) return undefined;
    if (isMeasurement) await this.takePace(needed, runs.at(-1)!);
    return this.context.signal?.aborted === true ? undefined : { ...id, runs };
  }

  /** A disturbed run may prove a violation, but it measures nothing. That takes another, with its own place in the journal. */
  private async takePace(needed: NeededTrial, first: GradedTrial): Promise<void> {
    const { program } = this.itemOf(needed);
    const { trial, context } = this.jobOf(needed);
    const isUseless = first.outcome === 'violated' && first.disturbances !== undefined;
    const again = { ...context, identity: [...context.identity, 'again'] };
    const measured = isUseless ? (await runPlanned(trial, again))?.at(-1) : first;
    if (measured === undefined) return;
    const { disturbances } = measured;
    if (disturbances !== undefined)
      this.unmeasured.set(program, { ...measured, ...disturbedFinding(disturbances) });
    else if (isVoid(measured)) this.unmeasured.set(program, measured);
    else this.paces.set(program, paceFrom(measured, context.program));
  }

  /** The real run that starts a program mostly waits, so a simulated measurement of its pace can share that time. */
  private startMeasuring(needed: readonly NeededTrial[]): void {
    const measurement = needed.find(({ isMeasurement }) => isMeasurement);
    if (measurement === undefined) return;
    const { trial, context } = this.jobOf(measurement);
    if (context.language !== undefined && awaitsSimulation(trial, context))
      context.simulator.startEarly(trial, context);
  }

  /** Once a program's pace is known, so are its other trials. Idle workers then take them, until they are no longer needed. */
  private runAhead(needed: readonly NeededTrial[]): void {
    const labels = new Set(needed.map(labelOf));
    for (const [label, { trial, context }] of this.expected) {
      if (labels.has(label)) continue;
      context.simulator.forget(trial, context);
      this.expected.delete(label);
    }
    const next = needed[0]!;
    const item = this.itemOf(next);
    if (next.isMeasurement || !needsPace(item) || this.unmeasured.has(item.program)) return;
    for (const later of needed.filter((one) => this.itemOf(one).program === item.program)) {
      if (this.expected.has(labelOf(later))) continue;
      const { trial, context } = this.jobOf(later);
      if (later.isUnlocked) startEarly(trial, context);
      if (!awaitsSimulation(trial, context)) continue;
      context.simulator.expect(trial, context);
      this.expected.set(labelOf(later), { trial, context });
    }
  }

  private reportProgress(needed: readonly NeededTrial[], records: readonly TrialRecord[]): void {
    // The marker asks for searches only after all other trials.
    const awaitsSearches = needed.some(({ name }) => name !== searchName);
    // The tests that a lost item has skipped may still be asked for, once the other items have finished.
    const awaitsLostItems = needed.some(({ name, isItemLost }) => name !== searchName && !isItemLost);
    const done = this.unreported
      .filter(
        ({ item, name }) => !awaitsLostItems || records.some((one) => one.item === item && one.name === name),
      )
      .filter(({ name }) => name !== searchName || !awaitsSearches)
      .filter(({ item, name }) => !needed.some((one) => one.item === item && one.name === name));
    for (const { item, name, seconds } of done) {
      const hasRun = this.ran.some((one) => one.item === item && one.name === name);
      this.context.onTrial?.(seconds, hasRun);
    }
    this.unreported = this.unreported.filter((planned) => !done.includes(planned));
  }

  private itemOf({ item }: NeededTrial): RubricItem {
    return this.runnable.get(item)!.item;
  }

  private jobOf(needed: NeededTrial): Job {
    const { item, name, isMeasurement, search } = needed;
    const context = this.contextOf(needed);
    if (search !== undefined) return searchJob(this.paper.rubric, search, context);
    const trial = isMeasurement ? this.paceTrials.get(item) : context.trials.find((one) => one.name === name);
    const statement = statementOfTest(this.paper.rubric, this.itemOf(needed), name);
    const isJudged = statement !== undefined && context.program.submission !== undefined;
    return { trial: trial!, context: isJudged ? judgedBy(this.paper.rubric, statement, context) : context };
  }

  private contextOf({ item: id, name, crashes, isUnavailable }: NeededTrial): ItemContext & ItemTrials {
    const { item, withCrashes, withoutCrashes } = this.runnable.get(id)!;
    const plan = crashes ? withCrashes : withoutCrashes;
    return {
      ...this.context,
      ...atPace(plan, hasOwnDeadlines(name) ? undefined : this.paces.get(item.program)),
      item: id,
      simulator: this.simulatorOf(item.program),
      realRuns: this.realRuns,
      isUnavailable,
    };
  }

  private simulatorOf(program: string | undefined): Simulator {
    const { signal, deadline, runners, hidesState } = this.context;
    const simulator =
      this.simulators.get(program) ??
      new Simulator({
        runners,
        ...(hidesState && { hidesState }),
        signal: AbortSignal.any([signal, deadline].filter((each) => each !== undefined)),
      });
    this.simulators.set(program, simulator);
    return simulator;
  }
}

function hasOwnDeadlines(name: string): boolean {
  return isFunction(name) || name === searchName;
}

/** A trial that is not run, because the measurement of the pace is void. Its report shows that run. */
function inPlaceOf(
  name: string,
  { runtime = 'process', why = '', repeat, evidence }: GradedTrial,
): GradedTrial {
  const cause = { kind: 'disturbance' } as const;
  return {
    name,
    outcome: 'disturbed',
    runtime,
    why,
    cause,
    repeat,
    ...(evidence && { evidence }),
    seconds: 0,
  };
}

function searchJob(rubric: Rubric, { items, promises, seedToShrink }: Search, context: ItemContext): Job {
  const whole = statementFor(rubric, items);
  const checked = whole.promises.filter((each) =>
    promises.some(({ item, rule }) => item === each.item && rule === each.rule),
  );
  const statement = { ...whole, promises: checked };
  const trial = searchTrialOf(rubric, items);
  const { hasRealRun: _, ...simulated } = trial;
  return {
    trial:
      seedToShrink === undefined
        ? { ...trial, skipsShrinking: true }
        : { ...simulated, runtimes: ['sim'], seeds: { first: seedToShrink, count: 1 } },
    context: judgedBy(rubric, statement, context, seedToShrink),
  };
}

function judgedBy(
  rubric: Rubric,
  statement: Statement,
  context: ItemContext,
  seedToShrink?: number,
): ItemContext {
  const { program, studentOptions = {}, identity } = context;
  return {
    ...context,
    program: withStatement(program, statement),
    studentOptions: { ...withStatement(studentOptions, statement), rubric },
    identity: [...identity, JSON.stringify([statement, seedToShrink])],
  };
}

function labelOf({ item, name, isMeasurement, crashes }: NeededTrial): string {
  return JSON.stringify([item, name, isMeasurement, crashes]);
}
