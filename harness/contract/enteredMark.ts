/** The mark that goes into a class list: a score on the list's scale. */

export interface EnteredMark {
  /** In hundredths, unless the list takes the rubric's points as they are. */
  readonly mark: number;
  readonly outOf: number;
}

/**
 * Why a graded student's cell in the roster stayed as it was: an item is `withheld`, a `decision` is in doubt, they have
 * `several` submissions with different scores, the class's scores have different `maxima`, the column's `scale` is unknown, or the
 * cell holds the teacher's own grade or comment.
 */
export interface NotEntered {
  readonly student: string;
  readonly why: 'withheld' | 'decision' | 'several' | 'maxima' | 'scale' | 'grade-kept' | 'comment-kept';
}

/** The score of a submission that does not wait for the teacher. */
export interface FinalScore {
  readonly score: number;
  readonly max: number;
  readonly entered?: EnteredMark;
}

/** A mark that a command changed. `before` or `after` is absent if the mark was waiting for the teacher then. */
export interface MarkChange {
  readonly submission: string;
  readonly before?: FinalScore;
  readonly after?: FinalScore;
}

/**
 * Rounds a number that is not negative as spreadsheets do: a half goes up. The double nearest to 4.675 is a little less than that, so
 * the last digits, which hold only the error of binary arithmetic, are dropped first.
 */
export function roundedTo(decimals: number, value: number): number {
  const factor = 10 ** decimals;
  return Math.round(Number((value * factor).toPrecision(13))) / factor;
}

/** `max` must be above zero. */
export function onScale({ score, max }: FinalScore, outOf: number): EnteredMark {
  return { mark: roundedTo(2, (score * outOf) / max), outOf };
}
