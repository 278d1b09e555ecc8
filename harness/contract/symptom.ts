/**
 * What went wrong in a directed test, in terms that tell mistakes apart.
 * - `lost-write`: reads missed an acknowledged write, and no node that was asked had it;
 * - `stale-read`: a read missed an acknowledged write that other reads found;
 * - `unstable-read`: reads disagree on the order of writes, or on whether one took effect;
 * - `aborted-read`: a read returned a write that was reported as failed;
 * - `misordered-read`: replicas converged and lost nothing, but a client saw writes out of causal order;
 * - `diverged`: a replica lacks an update, but none went back behind its own;
 * - `not-refused`: an operation succeeded that must not;
 * - `wrong-result`: any other anomaly;
 * - `incomplete`: even without its violations, the run would have been too little for a pass.
 */
export type Symptom =
  | 'lost-write'
  | 'stale-read'
  | 'unstable-read'
  | 'aborted-read'
  | 'misordered-read'
  | 'diverged'
  | 'not-refused'
  | 'wrong-result'
  | 'incomplete';
