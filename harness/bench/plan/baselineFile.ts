/** Reads the bench.json of `--baseline`, and matches its subjects with those of the current benchmark. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { checkComparable } from './baseline.ts';
import { LatencyHistogram } from '../statistics/latencyHistogram.ts';
import type { BenchResults, BenchSubject } from '../../contract/bench.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import { schemaProblems } from '../../contract/schemas/validate.ts';
import { systemOf, type BenchPlan } from './plan.ts';
import { upgradeBaseline, type Baseline } from '../upgrade.ts';
import { byText } from '../../base/byText.ts';

/** Throws UsageError if the file has nothing to compare with the current benchmark. */
export function baselineFor(plan: BenchPlan, path: string, stored = readBaseline(path)): BenchResults {
  const earlier = matchSubjects(plan, stored);
  checkComparable(earlier, plan, path);
  return earlier;
}

export function readBaseline(path: string): Baseline {
  const file = statSync(path, { throwIfNoEntry: false })?.isDirectory() ? join(path, 'bench.json') : path;
  const fail = (what: Phrase): never => {
    throw new UsageError(message('bench-bad-baseline', { file, what }));
  };
  if (!existsSync(file)) fail(message('bench-baseline-missing'));
  let parsed: unknown;
  try {
    parsed = JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    fail(
      error instanceof SyntaxError
        ? message('bench-baseline-not-json')
        : message('bench-baseline-unreadable', { why: messageOf(error) }),
    );
  }
  const [problem] = schemaProblems('bench', parsed);
  if (problem !== undefined) fail(message('bench-baseline-invalid', { problem }));
  const results = parsed as BenchResults;
  const corrupt = firstCorruptSubject(results);
  if (corrupt !== undefined) fail(message('bench-baseline-corrupt', { name: corrupt }));
  return upgradeBaseline(results);
}

/** The first subject with a corrupt histogram. Checked now, so that the error does not come after minutes of measuring. */
function firstCorruptSubject({ subjects }: BenchResults): string | undefined {
  const isCorrupt = (histogram: string): boolean =>
    orElse(() => LatencyHistogram.decode(histogram), null) === null;
  return subjects.find(({ sim, real }) =>
    [sim, real].some((measured) =>
      measured?.loads
        .flatMap(({ read, write, all }) => [read, write, all])
        .some(({ response }) => isCorrupt(response.histogram)),
    ),
  )?.subject.name;
}

/** Matches subjects by their effective options, so `quorum n=3 r=1 w=1` is the same as `quorum r=1 w=1`. */
function matchSubjects(plan: BenchPlan, earlier: BenchResults): BenchResults {
  const identityOf = (subject: BenchSubject): string | null => {
    if (subject.placement?.some((region) => !plan.network.regions?.includes(region))) return null;
    try {
      const { options } = systemOf(plan, subject).config;
      return JSON.stringify([
        subject.model,
        subject.nodes,
        subject.placement,
        Object.entries(options).sort(byText),
      ]);
    } catch (error) {
      if (error instanceof UsageError) return null;
      throw error;
    }
  };
  const planned = new Map(plan.subjects.map((subject) => [identityOf(subject), subject]));
  const subjects = earlier.subjects.map((results) => {
    const identity = identityOf(results.subject);
    return { ...results, subject: (identity !== null && planned.get(identity)) || results.subject };
  });
  return { ...earlier, subjects };
}
