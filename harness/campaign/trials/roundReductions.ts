/** The ways to make a scenario of rounds simpler. */
import { roundEvents, type Round } from '../../contract/round.ts';
import { deltaDebug, type Constraints, type Current, type Reduction } from './reductions.ts';
import { withoutIdleFields } from './randomRounds.ts';
import { roundsIn, withRounds, type Scenario } from './scenario.ts';

const roundsOf = ({ scenario }: Current): readonly Round[] => roundsIn(scenario);

/** The run is the same up to the failure, so this needs no luck. */
export function* endAtFailure(current: Current, { keepsFinalReads }: Constraints): Iterable<Scenario> {
  const { scenario, history, failedNs = Infinity } = current;
  if (keepsFinalReads && failedNs === Infinity) return;
  const reached = history.filter(({ f, timeNs }) => f === roundEvents.start && timeNs <= failedNs).length;
  if (reached > roundsOf(current).length) return;
  const rounds = roundsOf(current).slice(0, reached);
  if (scenario.hasFinalReads || reached < roundsOf(current).length)
    yield { ...withRounds(scenario, rounds), hasFinalReads: false };
}

export const fewerRounds: Reduction = (current) =>
  deltaDebug(
    () => roundsOf(current),
    (rounds) => withRounds(current.scenario, rounds),
  );

/** Those that remove operations and faults come first. */
const simplifications: readonly Partial<Round>[] = [
  { followerReads: false },
  { followerWrites: 0 },
  { reads: false },
  { restarts: false },
  { tail: 0 },
  { backlog: 0 },
  { readsThenWrites: false },
  { earlyWrites: 0 },
  { writes: 0, awaitsWrites: false },
  { earlyWrites: 1 },
  { writes: 1 },
  { earlyChanges: 0 },
  { changes: 0 },
  { demands: false },
  { isHasty: false },
];

/** Each simplification is tried on all rounds at once, and then on each. */
export function* simplerRounds(current: Current): Iterable<Scenario> {
  for (const isForAll of [true, false])
    for (const simpler of simplifications)
      for (const index of isForAll ? [-1] : roundsOf(current).keys()) {
        const before = roundsOf(current);
        const rounds = before.map((round, at) =>
          isForAll || at === index ? simplified(round, simpler) : round,
        );
        if (rounds.some((round, at) => round !== before[at])) yield withRounds(current.scenario, rounds);
      }
}

/** The same round if it is that simple already. */
function simplified(round: Round, simpler: Partial<Round>): Round {
  const [name, value] = Object.entries(simpler)[0]!;
  const isSimpler = Number(value) < Number(round[name as keyof Round] ?? 0);
  return isSimpler ? withoutIdleFields({ ...round, ...simpler }) : round;
}
