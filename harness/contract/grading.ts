/**
 * Grading: a rubric says what is asked of a submission and what that is worth; a gradebook says what became of it. Scores are
 * a pure function of submission, rubric, seeds and results.
 */
import type { Guarantee, OptionValues } from '../../nodes/kernel/model.ts';
import type { Problem } from './results.ts';
import type { ApiOverrides } from './submission.ts';

/** Words of a teacher: in one language for all, or by language (`en`, `es`). */
export type Text = string | Readonly<Record<string, string>>;

/** In the language that is asked for, else in English, else in the first that there is. */
export function textIn(text: Text, language: string): string {
  if (typeof text === 'string') return text;
  return text[language] ?? text['en'] ?? Object.values(text)[0] ?? '';
}

/** What a program is tested as, whatever its submission.json says. What is absent, that file decides. */
export interface ProgramRules {
  readonly model?: string;
  readonly nodes?: number;
  readonly options?: OptionValues;
  readonly durable?: boolean;
  readonly api?: ApiOverrides | string;
}

/** As in harness/contract/schemas/rubric.schema.json. */
export interface Rubric extends ProgramRules {
  readonly version?: 1;
  readonly title: Text;
  /** Where a submission holds several programs: the rules of each, by the name of its folder or of its model. */
  readonly programs?: Readonly<Record<string, ProgramRules>>;
  /** For random runs, the same for all submissions. The hidden ones are in no hand-out. */
  readonly seeds?: { readonly public?: readonly number[]; readonly hidden?: readonly number[] };
  readonly items: readonly RubricItem[];
}

export interface RubricItem {
  readonly id: string;
  readonly title: Text;
  readonly points: number;
  /** Which of the rubric's `programs` is asked. */
  readonly program?: string;
  /** Directed tests by their names (harness/directed): each forces one mistake to show. */
  readonly tests?: readonly string[];
  /** Runs under random faults. */
  readonly random?: RandomRuns;
  /** The level that is judged; the claim of the model when absent. */
  readonly guarantee?: Guarantee;
  /** Over the options of the program. */
  readonly options?: OptionValues;
  readonly policy?: Policy;
  /** Items that must have earned points before this one is tried. */
  readonly requires?: readonly string[];
  readonly visibility?: Visibility;
  /** What to think of, for whoever loses points here. */
  readonly hints?: readonly Text[];
}

export interface RandomRuns {
  /** So many of the rubric's seeds, in their order; one when absent. */
  readonly runs?: number;
  /** How long the load lasts; ten when absent. */
  readonly seconds?: number;
  readonly workload?: string;
  /** The defaults of the model when absent; none when empty. */
  readonly faults?: readonly string[];
  readonly faultIntervalSeconds?: number;
}

/**
 * How trials make points. `all`: one violation takes everything, since a counterexample is a proof. `proportional`: points
 * by the share of trials that held. `atLeast`: so many must hold, for what luck and a busy machine can spoil.
 */
export type Policy = 'all' | 'proportional' | { readonly atLeast: number };

export type Visibility = 'visible' | 'hidden' | 'after-due-date' | 'after-published';

/** One run for one item. */
export interface Trial {
  /** The name of a directed test, or `seed 7`. */
  readonly name: string;
  readonly outcome: TrialOutcome;
  /** Of a violation that is no proof: something did not happen in time, and might another time. */
  readonly isLate?: true;
  /** In a sentence, by language where it is known in several. */
  readonly why?: Text;
  /** Of a violation, by language: which promise it breaks, what it usually comes from, what to try. */
  readonly advice?: Readonly<Record<string, readonly { readonly label: string; readonly text: string }[]>>;
  readonly problem?: Problem;
  /** The command that repeats it elsewhere. */
  readonly repeat: string;
  /** The folder of the run, relative to the gradebook; of trials that held it is not kept. */
  readonly evidence?: string;
  readonly seconds: number;
}

/**
 * - `held`, `violated`: decided by the checkers from the history alone;
 * - `vacuous`: nothing was violated, and nothing was shown: too few operations succeeded, no read saw a written value, or the
 *   fault had no effect;
 * - `undecided`: the checkers did not decide it;
 * - `disturbed`: the machine was too busy to say;
 * - `broken`: the program did not start, answered nobody, or has no such routes.
 */
export type TrialOutcome = 'held' | 'violated' | 'vacuous' | 'undecided' | 'disturbed' | 'broken';

/** Which outcome names the reason where several would do, the plainest first; the last two wait for a person. */
const plainest: readonly TrialOutcome[] = ['broken', 'violated', 'vacuous', 'disturbed', 'undecided'];

/** Of an item without all its points: the trial that `why` tells of. */
export function decidingTrial(trials: readonly Trial[], isWithheld: boolean): Trial | undefined {
  for (const outcome of isWithheld ? plainest.slice(-2) : plainest) {
    const found = trials.find((trial) => trial.outcome === outcome);
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * - `passed`: all points; `failed`: some or all are lost;
 * - `vacuous`, `broken`: as of its trials, no points;
 * - `blocked`: an item that it requires earned none;
 * - `withheld`: a person has to decide, or it has to be repeated; no points until then.
 */
export type ItemStatus = 'passed' | 'failed' | 'vacuous' | 'broken' | 'blocked' | 'withheld';

export interface ItemGrade {
  readonly id: string;
  readonly title: Text;
  readonly status: ItemStatus;
  readonly points: number;
  readonly max: number;
  /** Of an item without all its points: why, in a sentence. */
  readonly why?: Text;
  readonly visibility: Visibility;
  readonly hints?: readonly Text[];
  readonly trials: readonly Trial[];
}

export interface SubmissionGrade {
  /** The name of its folder or archive, without the ending. */
  readonly name: string;
  /** SHA-256 of its files. */
  readonly hash: string;
  readonly rubric: RubricName;
  readonly score: number;
  readonly max: number;
  /** Whether something is withheld. */
  readonly needsPerson: boolean;
  readonly items: readonly ItemGrade[];
  /** Why nothing could be tried: no submission.json, a build that failed … */
  readonly problem?: Problem;
  readonly seconds: number;
}

/** Which rubric it was; submissions of several models may each have the default one of theirs. */
export interface RubricName {
  readonly title: Text;
  /** SHA-256 of its content, without titles and hints. */
  readonly hash: string;
  readonly seeds: readonly number[];
}

/** gradebook.json */
export interface Gradebook {
  readonly version: 1;
  /** Of Ordeal, whose checkers decided. */
  readonly release: string;
  /** How programs were kept from each other and from the machine; `none` if they were not. */
  readonly sandbox: string;
  readonly submissions: readonly SubmissionGrade[];
  /** Of the roster: who handed nothing in. */
  readonly missing?: readonly string[];
}
