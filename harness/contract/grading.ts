/**
 * The types of grading. A rubric lists what is tested and what it is worth; a gradebook records the results.
 * Grades follow from the rubric and the trials alone (grading/scoring/mark.ts).
 */
import type { Cause } from './cause.ts';
import type { Part, Row } from './explanation.ts';
import type { Disturbance } from './disturbance.ts';
import type { EnteredMark, MarkChange, NotEntered } from './enteredMark.ts';
import type { Guarantee } from './guarantee.ts';
import type { Coded } from './messages/message.ts';
import type { Decision, Penalty, StoredDecisions } from './storedDecisions.ts';
import type { Conditions, ItemPromise, RuleName, StatedPromise } from './statement.ts';
import type { OptionValues } from './system.ts';
import type { Pace } from './pace.ts';
import type { Problem } from './results.ts';
import type { Manifest } from './submission.ts';
import type { Symptom } from './symptom.ts';

/** Text in a single language, or by language code (`en`, `es`). */
export type Text = string | Readonly<Record<string, string>>;

/** A text. With `after` beside its languages, it is shown only if one of these faults preceded the failure. */
export type Hint =
  | Text
  | { readonly after: readonly string[]; readonly [language: string]: string | readonly string[] };

/** Falls back to English, then to the first available language. */
export function textIn(text: Text, language: string): string {
  if (typeof text === 'string') return text;
  return text[language] ?? text['en'] ?? Object.values(text)[0] ?? '';
}

/** What a rubric puts into a program's manifest. With `run`, that is all of it. `client` is relative to the rubric. */
export interface ProgramRules extends Partial<
  Omit<Manifest, 'name' | 'random' | 'statement' | 'overlay' | 'proxy' | 'state'>
> {
  /** Without a `run`, the student says how it starts. */
  readonly proxy?: Partial<NonNullable<Manifest['proxy']>>;
  /** Without a `path`, the student says where it is. */
  readonly state?: string | Partial<Exclude<Manifest['state'], string | undefined>>;
}

/** As in harness/contract/schemas/rubric.schema.json. */
export interface Rubric extends ProgramRules {
  readonly version?: 1;
  readonly title: Text;
  /** For submissions with several programs: the rules of each, by folder name or model, and the title of its items. */
  readonly programs?: Readonly<
    Record<string, ProgramRules & { readonly title?: Text; readonly conditions?: Conditions }>
  >;
  /** Seeds for random runs, the same for all submissions. Hand-outs omit the hidden ones. */
  readonly seeds?: { readonly public?: readonly number[]; readonly hidden?: readonly number[] };
  /** Default: `process`. */
  readonly runtime?: RuntimeChoice;
  /** The course's versions, such as `3.12`. Grading requires them, and a program that needs others is at fault. */
  readonly toolchain?: Readonly<Partial<Record<ToolName, string>>>;
  /** What an autograder's image installs beyond its standard packages, by package manager. */
  readonly packages?: Readonly<Partial<Record<'apt' | 'dnf' | 'pip' | 'npm', readonly string[]>>>;
  /** A folder beside the rubric. Its files are laid over a copy of each submission before the build. */
  readonly overlay?: string;
  /** A folder beside the rubric. Its files are handed out, and replace nothing. Hand-outs and exports drop the field. */
  readonly starter?: string;
  /** A folder, relative to the rubric, with a program that must pass every function. Hand-outs and exports drop the field. */
  readonly solution?: string;
  /** A folder, relative to the rubric, with the teacher's manifest and adapter for each submission. Hand-outs drop the field. */
  readonly descriptions?: string;
  /** What the search of the items' `promises` may do to a program. */
  readonly conditions?: Conditions;
  readonly items: readonly RubricItem[];
}

const toolTitles = { python: 'Python', node: 'Node.js', go: 'Go', java: 'Java', rust: 'Rust' } as const;
export type ToolName = keyof typeof toolTitles;

/** An interpreter or a compiler. */
export interface ToolVersion {
  readonly name: ToolName;
  readonly version: string;
}

/** As in `Python 3.12`. */
export function toolLabel({ name, version }: ToolVersion): string {
  return `${toolTitles[name]} ${version}`;
}

/** `process`: real processes. `sim`: virtual time. */
export type Runtime = 'process' | 'sim';

/** `auto`: virtual time where that is possible, apart from starting the program and one run under faults. */
export type RuntimeChoice = Runtime | 'auto';

export interface RubricItem {
  readonly id: string;
  readonly title: Text;
  readonly points: number;
  /** Which of the rubric's `programs` is tested. */
  readonly program?: string;
  /** Names of directed tests (harness/directed), or the teacher's functions as `FILE:NAME`. */
  readonly tests?: readonly string[];
  /** Runs under random faults. */
  readonly random?: RandomRuns;
  /** Rules that every request of the search has to keep. */
  readonly promises?: readonly StatedPromise[];
  /** Overrides the rubric's, for the search of all the program's promises. */
  readonly conditions?: Conditions;
  /** The rules that a mistake in it may break. Breaking one costs another item only what that is worth beyond this loss. Default: all. */
  readonly excuses?: readonly RuleName[];
  /** The guarantee to check; by default the model's claim. */
  readonly guarantee?: Guarantee;
  /** Overrides the program's options. */
  readonly options?: OptionValues;
  readonly policy?: Policy;
  /** Overrides the rubric's. */
  readonly runtime?: RuntimeChoice;
  /** Items that must earn points before this one can. */
  readonly requires?: readonly string[];
  readonly visibility?: Visibility;
  /** Shown to students who lose points here. */
  readonly hints?: readonly Hint[];
}

export interface RandomRuns {
  /** How many of the rubric's seeds to run, in order. Default: 1. */
  readonly runs?: number;
  /** The duration of the workload. Default: 10. */
  readonly seconds?: number;
  readonly workload?: string;
  /** By default the model's faults. An empty list means none. */
  readonly faults?: readonly string[];
  readonly faultIntervalSeconds?: number;
  /** How many short seeds make up one run in virtual time. Default: 20. */
  readonly simulatedSeeds?: number;
  /** Some of those seeds have four or five nodes, as in `sim`, unless the rubric states a size. */
  readonly variesSize?: boolean;
  /** Nodes crash only if the tests of these earlier items earned points, so that a lack of durability is paid for once. */
  readonly crashesRequire?: readonly string[];
}

/**
 * How trials become points. `all`: every trial must pass, since one counterexample is a proof. `proportional`:
 * points in proportion to the trials passed. `atLeast`: this many must pass, for timing-sensitive items.
 */
export type Policy = 'all' | 'proportional' | { readonly atLeast: number };

export type Visibility = 'visible' | 'hidden' | 'after-due-date' | 'after-published';

/** One run for one item. */
export interface GradedTrial extends Coded {
  /** The name of a directed test, `seed 7`, or `seeds 7000–7019`. */
  readonly name: string;
  readonly outcome: TrialOutcome;
  /** Default: `process`. */
  readonly runtime?: Runtime;
  /** For a real run that takes the place of a simulated one, and for a search that was cut short. */
  readonly whyNotSimulated?: string;
  /** For Python or JavaScript that was simulated at its system calls: the feature that needed this. */
  readonly whyNative?: string;
  /** The invariants that were checked on the nodes' state. Absent if no state was sampled. */
  readonly invariants?: readonly string[];
  /** The history passed, but the state broke this invariant. If the outcome is `held`, a later item is charged for that. */
  readonly brokenInvariant?: string;
  /** For a search or a unit's test that failed. */
  readonly brokenPromise?: Pick<ItemPromise, 'rule' | 'item'>;
  /** For a search that failed: the seed of that run. */
  readonly seed?: number;
  /** For a search in which a node crashed by itself or hung: the error. */
  readonly crashOutput?: string;
  /** That node only reached the simulator's limit on CPU time or memory, and might have gone on. */
  readonly isAtLimit?: true;
  /** What was wrong in the history of a directed test. If the outcome is `held`, this item does not ask about that. */
  readonly symptoms?: readonly Symptom[];
  /** The level and expectations of its directed test held. Another guarantee broke, or the program did not recover after the steps. */
  readonly meetsOwnChecks?: true;
  /** It ran for another item, but its violation contradicts this one. */
  readonly isCharged?: true;
  /** The violation is only a missed deadline, so a rerun might pass. Beside other submissions, it leaves the trial `disturbed`. */
  readonly isLate?: true;
  /** It is undecided only because the situation of its test did not arise. The item's other trials decide without it. */
  readonly isSetAside?: true;
  /** All that went wrong is that the program did not serve a request. Only a test of availability calls that a violation. */
  readonly isUnavailable?: true;
  /** What a test that measures the program's pace found, unless the pace is ordinary. */
  readonly pace?: Pace;
  /** One sentence, translated where possible. */
  readonly why?: Text;
  /** For an inconclusive trial, if it is known. */
  readonly cause?: Cause;
  /** What happened to its real run from outside. The trial is then `disturbed`, unless it has a violation that they cannot explain. */
  readonly disturbances?: readonly Disturbance[];
  /** Found when it ended. Absent if there are none. */
  readonly doubts?: readonly Doubt[];
  /** By language: the parts of the failure's account, apart from `why`. */
  readonly advice?: Readonly<Record<string, readonly (Row & Partial<Pick<Part, 'kind'>>)[]>>;
  readonly problem?: Problem;
  /** The command that reproduces it on another machine. */
  readonly repeat: string;
  /** The run folder, relative to the gradebook. Not kept for trials that passed. */
  readonly evidence?: string;
  readonly seconds: number;
}

/** A sign that the toolchain, the sandbox or a path in the rubric may make the program fail. It withholds the points that the program loses. */
export interface Doubt {
  readonly why: Text;
  readonly cause: Cause;
  /** The version that may be too old. A rubric that states it dismisses the doubt. */
  readonly tool?: ToolVersion;
}

/**
 * - `held`, `violated`: decided by the checkers from the history alone;
 * - `vacuous`: no violation, but no evidence either: too few operations succeeded, no read saw a written value, or the
 *   fault had no effect;
 * - `undecided`: the checkers returned unknown;
 * - `disturbed`: the machine was overloaded, or may be at fault in another way;
 * - `broken`: the program did not start, never responded, or lacks the required routes.
 */
export type TrialOutcome = 'held' | 'violated' | 'vacuous' | 'undecided' | 'disturbed' | 'broken';

/** The order in which outcomes supply an item's reason. The last two need manual review. */
const precedence: readonly TrialOutcome[] = ['broken', 'violated', 'vacuous', 'disturbed', 'undecided'];

/** For an item that lost points, the trial that `why` describes. */
export function decidingTrial(trials: readonly GradedTrial[], isWithheld: boolean): GradedTrial | undefined {
  for (const outcome of isWithheld ? precedence.slice(-2) : precedence) {
    const matching = trials.filter((trial) => trial.outcome === outcome);
    const found = matching.find(({ isSetAside }) => isSetAside !== true) ?? matching[0];
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * - `passed`: all points; `failed`: some or all are lost;
 * - `vacuous`, `broken`: a trial had this outcome; no points;
 * - `blocked`: an item that it requires earned none, or another item's mistake keeps it from being tested;
 * - `withheld`: needs a rerun or manual review; no points until then.
 */
export type ItemStatus = 'passed' | 'failed' | 'vacuous' | 'broken' | 'blocked' | 'withheld';

/** One of a rubric's `programs`, such as a unit of the course. Without a title of its own, it has its id. */
export interface ItemUnit {
  readonly id: string;
  readonly title: Text;
}

export interface ItemGrade extends Coded {
  readonly id: string;
  readonly title: Text;
  /** Absent if the rubric has a single program. */
  readonly unit?: ItemUnit;
  readonly status: ItemStatus;
  readonly points: number;
  readonly max: number;
  /** For a `blocked` item, the id of the item that shows why. */
  readonly blockedBy?: string;
  /** Why it lost points, in one sentence. */
  readonly why?: Text;
  /** For a `withheld` item, if it is known. */
  readonly cause?: Cause;
  readonly visibility: Visibility;
  readonly hints?: readonly Hint[];
  /** If present, `status` and `points` are the teacher's. All other fields are about Ordeal's `original` result. */
  readonly decision?: Decision & { readonly original: Pick<ItemGrade, 'status' | 'points'> };
  readonly trials: readonly GradedTrial[];
  /** Violations that were seen during this item, and for which no item takes points. */
  readonly uncharged?: readonly GradedTrial[];
  /** It has kept points that a complete search might have taken. Only 1.2.0 and earlier gave those. */
  readonly mayBeTooHigh?: true;
}

export interface SubmissionGrade {
  /** The name of its folder or archive, without the extension. */
  readonly name: string;
  /** The student's name in the roster or, without one, in Gradescope's export. */
  readonly student?: string;
  /** Who handed it in, according to Gradescope's export. */
  readonly submitters?: readonly Submitter[];
  /** If it was assembled from single files of a Moodle download: how their names start, as in `Ana Ruiz_101`. */
  readonly moodlePrefix?: string;
  /** SHA-256 of its files. */
  readonly hash: string;
  readonly rubric: RubricName;
  /** SHA-256 of the teacher's description of it, if it has one. */
  readonly descriptionHash?: string;
  /** What its programs were built and run with. */
  readonly toolchain?: readonly ToolVersion[];
  readonly score: number;
  readonly max: number;
  /** If present, `score` is the teacher's, and need not be the sum of the items. */
  readonly decision?: Decision;
  /** It has been taken from `score`. */
  readonly penalty?: Penalty;
  /** A row of decisions that may be about it was rejected, or is about other work. */
  readonly isInDoubt?: true;
  /** What grades.csv has in the class list's column. Absent if nothing was entered. */
  readonly entered?: EnteredMark;
  /** The release that graded it, if the grade was kept from a gradebook of another release. */
  readonly release?: string;
  /** Whether `score` is provisional: it is in doubt, or leaves out a withheld item that no decision settles. */
  readonly needsPerson: boolean;
  readonly items: readonly ItemGrade[];
  readonly omitted?: readonly Omission[];
  /** Why no item could be run, such as a missing submission.json or a failed build. */
  readonly problem?: Problem;
  /** A remark for the teacher, which changes no points. At most one for each program. */
  readonly copies?: readonly UnitCopy[];
  readonly seconds: number;
}

/** A program that is a part of a unit, unchanged but for its comments. */
export interface UnitCopy {
  readonly unit: string;
  readonly of: 'starter' | 'solution';
}

/** A student as a platform knows them. What it does not know is empty. */
export interface Submitter {
  readonly name: string;
  /** The student number. */
  readonly id: string;
  readonly email: string;
}

/** The directed tests of an item that do not apply to a submission. */
export interface Omission {
  readonly id: string;
  readonly title: Text;
  /** Set if the whole item was left out, which lowers the maximum. That happens only without `--rubric`. */
  readonly points?: number;
  readonly tests: readonly { readonly name: string; readonly why: Text }[];
}

/** Identifies a rubric. Submissions of different models may have different ones. */
export interface RubricName {
  readonly title: Text;
  /** SHA-256 of its content, without titles and hints. */
  readonly hash: string;
  /** SHA-256 of the teacher's files. Only for a rubric with functions or an overlay. */
  readonly filesHash?: string;
  /** It was named by `--rubric`, and not fitted to the submission. */
  readonly isGiven?: true;
  readonly seeds: readonly number[];
  /** Those that students may know. Only for a rubric that also has hidden ones. */
  readonly publicSeeds?: readonly number[];
}

/** gradebook.json */
export interface Gradebook {
  readonly version: 1;
  /** The version of Ordeal whose checkers decided, then `+` and a hash of its code. */
  readonly release: string;
  /** How the programs were isolated, or `none`. */
  readonly sandbox: string;
  readonly submissions: readonly SubmissionGrade[];
  /** Students in the roster who have no submission. */
  readonly missing?: readonly string[];
  /** SHA-256 of the names of all submissions that were found. Shards of one class agree on it. */
  readonly classHash?: string;
  /** `number` starts at 1. */
  readonly shard?: { readonly number: number; readonly of: number };
  /** Submissions that a grading set out to grade, but did not finish. */
  readonly unfinished?: readonly string[];
  /** Fingerprints of the roster cells that gradings filled in, to tell them from a teacher's own. */
  readonly entered?: readonly string[];
  readonly reconciliation: Reconciliation;
  readonly decisions?: StoredDecisions;
  /** The class list, relative to the gradebook. Later gradings read it again. */
  readonly rosterFile?: string;
  /** Of the reports and the feedback. Later gradings keep it. */
  readonly language?: string;
}

/** Accounts for every file and every student. */
export interface Reconciliation {
  /** The files and folders that were found. Absent if they were not counted. */
  readonly files?: number;
  readonly leftOver: readonly LeftOver[];
  /** The submissions that were found, or whose grades were kept. */
  readonly submissions: number;
  /** Submissions without a grade, apart from those of other shards. */
  readonly ungraded: readonly string[];
  /** Submissions that had a grade in the output folder, and were not part of this grading. */
  readonly dropped: readonly string[];
  /** Absent if nothing is withheld. */
  readonly withheld?: readonly WithheldGroup[];
  /** Groups of submissions with the same files and rubric, but not the same score. Absent if there are none. */
  readonly unequal?: readonly (readonly string[])[];
  /** The submissions by the version of the tests that graded them. Absent if there is only one. */
  readonly versions?: readonly (readonly string[])[];
  /** The name under which this grading kept a grades.csv that may have been edited. */
  readonly keptCsv?: string;
  /** The names under which this command kept the previous gradebook and grades.csv, because a mark fell or disappeared. */
  readonly keptMarks?: readonly string[];
  /** The marks that this command changed. Absent if there are none. */
  readonly changes?: readonly MarkChange[];
  /** In a class from Moodle, the submissions whose reports its archive lacks. Absent if there are none. */
  readonly notReturned?: readonly string[];
  readonly roster?: {
    readonly students: number;
    readonly matched: number;
    /** The students whose grade is in grades.csv. */
    readonly entered: number;
    readonly missing: readonly string[];
    readonly unmatched: readonly string[];
    readonly notEntered: readonly NotEntered[];
    readonly scale?: RosterScale;
    readonly contradictions?: readonly Contradiction[];
    readonly ambiguities?: readonly Ambiguity[];
  };
}

/** The submissions that have items withheld for one cause or, if that is unknown, for one reason. */
export interface WithheldGroup extends Coded {
  readonly cause?: Cause;
  /** The reason of the first of these items. */
  readonly why: Text;
  readonly submissions: readonly string[];
}

/** The roster's column that receives the grades, and what full marks are in it. */
export interface RosterScale {
  readonly column: string;
  /** Where the maximum comes from. With `rubric`, points are entered as they are. With `unknown`, none are entered. */
  readonly source: 'roster' | 'out-of' | 'rubric' | 'unknown';
  /** The maxima that the roster or `--out-of` states. There are several if the rows differ. */
  readonly maxima: readonly number[];
}

/** A submission whose id and name do not point to the same student. None of these students gets a grade. */
export interface Contradiction {
  readonly submission: string;
  /** The students who have its id. Empty if the roster has nobody with it. */
  readonly byId: readonly string[];
  /** The students who have its name. */
  readonly byName: readonly string[];
}

/** A submission whose name can mean several students. None of them gets a grade. */
export interface Ambiguity {
  readonly submission: string;
  readonly students: readonly string[];
}

/** A file or folder that was not graded. */
export interface LeftOver {
  readonly name: string;
  /** Who handed it in beside a submission. Absent if it belongs to none. */
  readonly owner?: string;
}

/** Whether every item is withheld, so that the score of 0 says nothing. */
export function isUnscored({ needsPerson, items }: SubmissionGrade): boolean {
  return needsPerson && items.every(({ status }) => status === 'withheld');
}

/** Rounds to hundredths, the precision of item points. */
export function sumOf(items: readonly ItemGrade[], part: 'points' | 'max'): number {
  return Math.round(items.reduce((sum, item) => sum + item[part], 0) * 100) / 100;
}
