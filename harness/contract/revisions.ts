/**
 * Revisions of how a run is played. A stored scenario has to replay the run that it recorded, so a change that would alter that
 * run applies only from a revision on. Everything else is played under the newest.
 */

/** That of a scenario which names none. */
export const firstRevision = 1;
export const newestRevision = 2;

/** The revision from which each behaviour applies. */
const since = {
  /** A test function's partition without a mode is `silent`, and not `drop`. */
  'silent-partitions': 2,
  /** A failed assertion records its `caller`, which the hash of a run covers. */
  'assertion-callers': 2,
  /** A directed test that needs no restart does not restart a program that is not durable. */
  'no-needless-restart': 2,
  /** In rounds, a leaderless program's pace leaves out the time spent waiting for a leader that never showed. */
  'leaderless-pace': 2,
} as const;

export function applies(behaviour: keyof typeof since, revision: number = newestRevision): boolean {
  return revision >= since[behaviour];
}
