/**
 * What each consistency level implies. A history that satisfies a level also satisfies every level that it implies, so
 * users only need to see the strongest ones.
 *
 *     strict-serializable ─┬─ strong-session-serializable ─┬─ serializable ── snapshot-isolation
 *                          │                               └─ strong-session-snapshot-isolation
 *                          ├─ strong-snapshot-isolation ── strong-session-snapshot-isolation ─┬─ snapshot-isolation
 *                          │                                                                  └─ transactional-causal
 *                          └─ linearizable ─┬─ regular ── no-lost-writes
 *                                           ├─ convergence, mutual-exclusion, never-oversold
 *                                           └─ sequential ─┬─ ccv ─┬─ monotonic-reads
 *                                                          │       └─ cc
 *                                                          └─ cm ──┬─ cc ─── writes-follow-reads, read-your-writes,
 *                                                                  │         monotonic-writes
 *                                                                  └─ pram ─ monotonic-reads, read-your-writes,
 *                                                                            monotonic-writes
 *
 *     snapshot-isolation and transactional-causal ── read-atomic ── read-committed ── read-uncommitted
 *
 * The diagram holds for the checkers as implemented, and a fuzz test verifies that no checker rejects a history that
 * a stronger one accepts. Some edges are absent on purpose:
 * - Causal consistency includes session order, so isolation levels that ignore sessions do not imply it.
 * - cc does not imply monotonic reads. It lets a session reorder concurrent writes for each read, so the session may
 *   read 1, 2 and then 1 again. ccv and PRAM forbid that.
 * - A regular register shows a session its own writes, but its checker ignores the value that an open cas matched.
 *
 * Sources: Jepsen's hierarchy of consistency models; Bouajjani et al. (POPL 2017) for cc, ccv and cm; Brzezinski et
 * al. (2004) for the session guarantees. These checkers test only what clients can observe, so here the four session
 * guarantees together are weaker than causal consistency.
 */
import { guarantees, type Guarantee } from '../contract/guarantee.ts';

const directlyImplied: Readonly<Record<Guarantee, readonly Guarantee[]>> = {
  linearizable: ['regular', 'sequential', 'convergence', 'mutual-exclusion', 'never-oversold'],
  'strict-serializable': ['strong-session-serializable', 'strong-snapshot-isolation', 'linearizable'],
  'mutual-exclusion': [],
  'never-oversold': [],
  convergence: [],
  'no-lost-writes': [],
  'read-your-writes': [],
  'monotonic-reads': [],
  'monotonic-writes': [],
  'writes-follow-reads': [],
  pram: ['read-your-writes', 'monotonic-reads', 'monotonic-writes'],
  cc: ['read-your-writes', 'monotonic-writes', 'writes-follow-reads'],
  ccv: ['cc', 'monotonic-reads'],
  regular: ['no-lost-writes'],
  'read-uncommitted': [],
  'read-committed': ['read-uncommitted'],
  'read-atomic': ['read-committed'],
  'transactional-causal': ['read-atomic'],
  'snapshot-isolation': ['read-atomic'],
  'strong-snapshot-isolation': ['strong-session-snapshot-isolation'],
  'strong-session-snapshot-isolation': ['snapshot-isolation', 'transactional-causal'],
  'strong-session-serializable': ['serializable', 'strong-session-snapshot-isolation'],
  serializable: ['snapshot-isolation'],
  cm: ['cc', 'pram'],
  sequential: ['ccv', 'cm'],
};

/** Whether every history that satisfies `stronger` also satisfies `weaker`. A level implies itself. */
export function implies(stronger: Guarantee, weaker: Guarantee): boolean {
  return implied.get(stronger)?.has(weaker) === true;
}

/** The transitive closure of the implications. */
const implied = new Map(guarantees.map((level) => [level, impliedBy(level)]));

function impliedBy(level: Guarantee): ReadonlySet<Guarantee> {
  return new Set([level, ...directlyImplied[level].flatMap((weaker) => [...impliedBy(weaker)])]);
}
