/** Earlier releases stored a flag for each change to the simulator, in place of a revision. */
import type { Scenario } from '../trials/scenario.ts';

/** The revision that first wrote each flag. A release left out those that could not affect the run. */
const revisionOfFlag: ReadonlyMap<string, number> = new Map([
  ['observesNodes', -1],
  ['sparesKeys', -1],
  ['knowsRegions', -1],
  ['hasStrictSockets', -1],
  ['hasDurableSetup', -1],
  ['breaksFiles', 0],
  ['followsProtocol', 1],
  ['losesDirectWrites', 1],
  ['slowsRetries', 1],
]);

/** Replaces the flags by the revision that wrote them. */
export function withRevision(stored: Scenario): Scenario {
  const fields = Object.entries(stored);
  const scenario = Object.fromEntries(fields.filter(([name]) => !revisionOfFlag.has(name))) as Scenario;
  const revisions = fields
    .filter(([, value]) => value === true)
    .flatMap(([name]) => revisionOfFlag.get(name) ?? []);
  return revisions.length === 0 ? scenario : { revision: Math.max(...revisions), ...scenario };
}
