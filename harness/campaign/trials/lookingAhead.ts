/**
 * Runs the next attempts of a shrink while it still waits for the present one. Most attempts do not fail, so a second copy of the
 * shrink, which is told that none does, names those that are likely to come. The shrink itself gets the results that it asks for, in
 * its own order, so it ends with the same scenario however many run at once.
 */
import type { Attempt, Candidate } from './shrink.ts';

/** Must ask for the same candidates whenever it gets the same results. */
export type Search<Result> = (attempt: (candidate: Candidate) => Promise<Attempt>) => Promise<Result>;

interface Started {
  result(): Promise<Attempt>;
  /** Its result is not needed. */
  cancel(): void;
}

const notFailed: Attempt = { hasFailed: false, history: [], steps: 0 };

/** At most `width` attempts are wanted at any time. Only an error of one that the search asks for is thrown. */
export async function lookingAhead<Result>(
  search: Search<Result>,
  start: (candidate: Candidate) => Started,
  width: number,
): Promise<Result> {
  const results: Attempt[] = [];
  const ahead: { readonly key: string; readonly started: Started }[] = [];
  const cancelAll = (): void => ahead.splice(0).forEach(({ started }) => started.cancel());
  let nextGuess: NextGuess;
  try {
    return await search(async (candidate) => {
      if (ahead[0]?.key !== JSON.stringify(candidate)) {
        cancelAll();
        ahead.push({ key: JSON.stringify(candidate), started: start(candidate) });
        if (width > 1) nextGuess = guessing(search, [...results, notFailed]);
      }
      while (ahead.length < width) {
        const guess = await nextGuess();
        if (guess === undefined) break;
        ahead.push({ key: JSON.stringify(guess), started: start(guess) });
      }
      const result = await ahead.shift()!.started.result();
      results.push(result);
      return result;
    });
  } finally {
    cancelAll();
  }
}

/** Undefined once the search would have ended. */
type NextGuess = () => Promise<Candidate | undefined>;

/** The candidates that the search asks for after it has had these results, as long as none fails. */
function guessing(search: Search<unknown>, results: readonly Attempt[]): NextGuess {
  const known = results.values();
  let asked = Promise.withResolvers<Candidate | undefined>();
  let answer = Promise.withResolvers<Attempt>();
  const end = (): void => asked.resolve(undefined);
  search((candidate) => {
    const { value } = known.next();
    if (value !== undefined) return Promise.resolve(value);
    answer = Promise.withResolvers();
    asked.resolve(candidate);
    return answer.promise;
  }).then(end, end);
  return async () => {
    const candidate = await asked.promise;
    if (candidate === undefined) return undefined;
    asked = Promise.withResolvers();
    answer.resolve(notFailed);
    return candidate;
  };
}
