/** What the runner, the verdict and the reports have to know of Maelstrom's rules (results/maelstrom/). */

/** How long Maelstrom leaves the nodes alone before its final reads. */
export const maelstromQuietMs = 10_000;

/** The kinds of failure for which Maelstrom rejects a run that keeps its guarantee. */
export const maelstromRuleKinds = [
  'malformed-message',
  'failed-echo',
  'stale-final-read',
  'wrong-poll',
] as const;
export type MaelstromRuleKind = (typeof maelstromRuleKinds)[number];

export function isMaelstromRule(kind: string): kind is MaelstromRuleKind {
  return maelstromRuleKinds.some((each) => each === kind);
}
