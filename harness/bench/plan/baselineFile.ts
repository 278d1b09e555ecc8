/** The results of an earlier benchmark: read from its file, and put in the terms of what is asked now. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { checkComparable } from './baseline.ts';
import { LatencyHistogram } from '../statistics/latencyHistogram.ts';
import type { BenchResults, Subject } from '../../contract/bench.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import { schemaProblems } from '../../contract/schemas/validate.ts';
import { systemOf, type BenchPlan } from './plan.ts';

/** Throws UsageError where nothing in the file or folder can be compared with what is asked now. */
export function baselineFor(plan: BenchPlan, path: string): BenchResults {
  const earlier = inTermsOf(plan, readBaseline(path));
  checkComparable(earlier, plan, path);
  return earlier;
}

export function readBaseline(path: string): BenchResults {
  const file = statSync(path, { throwIfNoEntry: false })?.isDirectory() ? join(path, 'bench.json') : path;
  const fail = (what: string): never => {
    throw new UsageError(
      `--baseline '${file}' ${what}. Give the bench.json of an earlier benchmark, or its folder`,
    );
  };
  if (!existsSync(file)) fail('does not exist');
  let read: unknown;
  try {
    read = JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    fail(error instanceof SyntaxError ? 'is no JSON' : `cannot be read: ${messageOf(error)}`);
  }
  const [problem] = schemaProblems('bench', read);
  if (problem !== undefined) fail(`has no results of a benchmark: ${problem}`);
  const results = read as BenchResults;
  const damaged = damagedIn(results);
  if (damaged !== undefined) fail(`is damaged: nobody can read the latencies of ${damaged}`);
  return results;
}

/** Whose histograms are no histograms: better told now than when everything was measured. */
function damagedIn({ subjects }: BenchResults): string | undefined {
  const isDamaged = (histogram: string): boolean => {
    try {
      LatencyHistogram.decode(histogram);
      return false;
    } catch {
      return true;
    }
  };
  return subjects.find(({ sim, real }) =>
    [sim, real].some((measured) => measured?.loads.some(({ all }) => isDamaged(all.response.histogram))),
  )?.subject.name;
}

/** `quorum n=3 r=1 w=1` of then is `quorum r=1 w=1` of now: what was not typed has its default. */
function inTermsOf(plan: BenchPlan, earlier: BenchResults): BenchResults {
  const meaningOf = (subject: Subject): string | null => {
    try {
      const { options } = systemOf(plan, subject).config;
      return JSON.stringify([subject.model, subject.nodes, Object.entries(options).sort()]);
    } catch (error) {
      if (error instanceof UsageError) return null;
      throw error;
    }
  };
  const asked = new Map(plan.subjects.map((subject) => [meaningOf(subject), subject]));
  const subjects = earlier.subjects.map((results) => {
    const meaning = meaningOf(results.subject);
    return { ...results, subject: (meaning !== null && asked.get(meaning)) || results.subject };
  });
  return { ...earlier, subjects };
}
