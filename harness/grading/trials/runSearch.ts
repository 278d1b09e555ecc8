/** Runs the search of a program's promises: in the simulator or, if that cannot complete it, on real processes. */
import type { Cause } from '../../contract/cause.ts';
import { existsSync } from 'node:fs';
import { textIn, type GradedTrial } from '../../contract/grading.ts';
import { inEveryLanguage, message, phraseOf, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { searchName } from '../../contract/statement.ts';
import { isAboutCpuLimit } from '../../engine/refusal.ts';
import { runJobs } from '../jobs.ts';
import { isVoid } from '../scoring/disturbed.ts';
import type { PlannedTrial } from './plan.ts';
import { onlySimulated, runOnce, type ItemContext } from './runPlanned.ts';
import { realRunsAtOnce, withDrawnRealRuns, withoutTimedPromises } from './searchTrial.ts';

/** Undefined if interrupted. */
type Searched = Promise<GradedTrial | undefined>;

/** Returns the one trial that stands for the search, or undefined if interrupted. */
export async function runSearch(
  trial: PlannedTrial,
  context: ItemContext,
): Promise<readonly GradedTrial[] | undefined> {
  const search = trial.runtimes.includes('sim') ? searchSimulated : searchReal;
  const result = await search(trial, context);
  return result && [result];
}

async function searchSimulated(trial: PlannedTrial, context: ItemContext): Searched {
  const result = await runOnce(onlySimulated(trial), 'sim', context);
  if (result === undefined) return undefined;
  if (!('whyNot' in result)) {
    if (result.outcome === 'held') return withOverlappingClients(result, trial, context);
    if (result.brokenPromise !== undefined || isVoid(result)) return result;
    if (result.crashOutput !== undefined)
      return withCoded({
        ...result,
        cause: { kind: 'crash' } satisfies Cause,
        whyNotSimulated: cutShort(message('promise.node-crashed')),
      });
  }
  const why = 'whyNot' in result ? result.whyNot : whyOf(result);
  const unfinished = unfinishedSearch(why, { ...result, runtime: 'sim' });
  // At its limit on CPU time, the simulator refuses a compiled program or a Python `while` loop. So there is no run to confirm.
  if (isAboutCpuLimit(why)) return { ...unfinished, crashOutput: '', isAtLimit: true };
  // The promises may still count as kept.
  if (result.cause?.isRare === true) return withOverlappingClients(unfinished, trial, context);
  // Runs that were simulated would show no more on real processes, and nothing would bound a storm there.
  if (result.cause !== undefined || !trial.runtimes.includes('process')) return unfinished;
  const real = await searchReal(trial, context);
  return real && withCoded({ whyNotSimulated: why, ...real });
}

/**
 * The simulator does not switch threads everywhere, so a real run follows a search that has found nothing. JavaScript has none.
 * It counts only if it breaks a promise that no timing can excuse, as a crash does, or is void.
 */
async function withOverlappingClients(
  simulated: GradedTrial,
  trial: PlannedTrial,
  context: ItemContext,
): Searched {
  const program = withoutTimedPromises(context.program);
  if (trial.hasRealRun !== true || context.language === 'JavaScript' || program === undefined)
    return simulated;
  const real = await runOnce({ ...trial, hasFaults: false }, 'process', { ...context, program });
  if (real === undefined) return undefined;
  return 'whyNot' in real || (real.brokenPromise === undefined && !isVoid(real)) ? simulated : real;
}

/** Plays the runs that the simulator would have, until one of them settles the search. */
async function searchReal(trial: PlannedTrial, context: ItemContext): Searched {
  const { first, count } = trial.seeds!;
  const settled = new AbortController();
  const signal = AbortSignal.any([settled.signal, ...(context.signal ? [context.signal] : [])]);
  const drawing = {
    ...context,
    program: withDrawnRealRuns(context.program),
    studentOptions: withDrawnRealRuns(context.studentOptions ?? context.program),
    identity: [...context.identity, 'drawn'],
    signal,
  };
  const runs: GradedTrial[] = [];
  const seeds = Array.from({ length: count }, (_, at) => first + at);
  // Without namespaces, the clusters might want the same ports.
  const together = context.program.network === 'netns' && ({ isSideBySide: true } as const);
  const play = async (seed: number): Promise<void> => {
    const one = { ...trial, ...together, options: { ...trial.options, seed } };
    const run = await runOnce(one, 'process', drawing);
    if (run === undefined || 'whyNot' in run) return;
    runs.push(run);
    if (run.brokenPromise !== undefined || run.outcome === 'broken') settled.abort();
  };
  // Each would otherwise build the program for itself.
  while (seeds.length > 0 && !signal.aborted && awaitsBuild(context)) await play(seeds.shift()!);
  await runJobs(seeds, { jobs: together ? realRunsAtOnce : 1, signal }, play);
  return context.signal?.aborted === true ? undefined : verdictOfRealRuns(runs);
}

function awaitsBuild({ equipped, buildCache = '' }: ItemContext): boolean {
  return equipped?.program.commands.build !== undefined && !existsSync(buildCache);
}

/** As in the simulator, runs without evidence are set aside while they are fewer than half. There is at least one run. */
function verdictOfRealRuns(runs: readonly GradedTrial[]): GradedTrial {
  const deciding = runs.find(({ brokenPromise }) => brokenPromise !== undefined) ?? runs.find(isVoid);
  if (deciding !== undefined) return deciding;
  const others = runs.filter(({ outcome }) => outcome !== 'held');
  const open = others.find(({ outcome }) => outcome !== 'vacuous' || 2 * others.length > runs.length);
  if (open !== undefined) return unfinishedSearch(message('promise.not-real', { why: whyOf(open) }), open);
  const seconds = runs.reduce((sum, run) => sum + run.seconds, 0);
  return { ...runs.find(({ outcome }) => outcome === 'held')!, seconds };
}

function unfinishedSearch(
  why: Phrase,
  {
    runtime = 'process',
    repeat,
    evidence,
    cause,
  }: Pick<GradedTrial, 'runtime' | 'repeat' | 'evidence' | 'cause'>,
): GradedTrial {
  return withCoded({
    name: searchName,
    outcome: 'undecided',
    runtime,
    why: inEveryLanguage(cutShort(why)),
    cause: cause ?? ({ kind: 'search' } satisfies Cause),
    ...(runtime === 'sim' && { whyNotSimulated: cutShort(why) }),
    repeat,
    ...(evidence !== undefined && { evidence }),
    seconds: 0,
  });
}

function cutShort(why: Phrase): Phrase {
  return message('promise.cut-short', { why });
}

function whyOf(trial: GradedTrial): Phrase {
  return phraseOf(trial, textIn(trial.why ?? '', 'en'));
}
