/** Reads the bench.json of `--baseline`, and matches its subjects with those of the current benchmark. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../contract/orElse.ts';
import { checkComparable } from './baseline.ts';
import { LatencyHistogram } from '../statistics/latencyHistogram.ts';
import type { BenchResults, Subject } from '../../contract/bench.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import { schemaProblems } from '../../contract/schemas/validate.ts';
import { systemOf, type BenchPlan } from './plan.ts';

/** Throws UsageError if the file has nothing to compare with the current benchmark. */
export function baselineFor(plan: BenchPlan, path: string, stored = readBaseline(path)): BenchResults {
  const earlier = inTermsOf(plan, stored);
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
    fail(error instanceof SyntaxError ? 'is not valid JSON' : `cannot be read: ${messageOf(error)}`);
  }
  const [problem] = schemaProblems('bench', read);
  if (problem !== undefined) fail(`is not a benchmark result: ${problem}`);
  const results = read as BenchResults;
  const damaged = damagedIn(results);
  if (damaged !== undefined) fail(`is corrupt: cannot decode the latency histogram of ${damaged}`);
  return results;
}

/** The first subject with a corrupt histogram. Checked now, so that the error does not come after minutes of measuring. */
function damagedIn({ subjects }: BenchResults): string | undefined {
  const isDamaged = (histogram: string): boolean =>
    orElse(() => LatencyHistogram.decode(histogram), null) === null;
  return subjects.find(({ sim, real }) =>
    [sim, real].some((measured) => measured?.loads.some(({ all }) => isDamaged(all.response.histogram))),
  )?.subject.name;
}

/** Matches subjects by their effective options, so `quorum n=3 r=1 w=1` is the same as `quorum r=1 w=1`. */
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
