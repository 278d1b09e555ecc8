/** Spells out the steps that take each node away in turn. */
import type { OperationStep, Step, Turns } from './directedTest.ts';

/** Keeps the values of different turns apart, and below those of retried writes. */
const valueStep = 3;

/** Time for a deposed leader to hear of its successor, so that the next turn does not pay for this one. */
const rejoining: Step = { wait: 300, isPaced: true };

/** A leader that is spared is node 1. */
export function stepsOfTurns(
  { withoutEachNode: fault, steps, sparesLeader, isOnce, staysAway }: Turns,
  nodes: number,
  hasLeader: boolean,
  hasFixedLeader: boolean,
): readonly Step[] {
  const numbers = Array.from({ length: nodes }, (_, at) => at + 1);
  const targetOf = (away: number, position: number): OperationStep['at'] => {
    const others = numbers.filter((number) => number !== away);
    if (hasFixedLeader) return 1;
    // Without a leader, every remaining node has to serve.
    return hasLeader ? others : others[position % others.length]!;
  };
  const isSpared = hasFixedLeader || (hasLeader && sparesLeader === true);
  const candidates = numbers.slice(isSpared ? 1 : 0);
  const turns = isOnce === true ? candidates.slice(0, 1) : candidates;
  const returning: readonly Step[] = [{ stop: fault.start }, ...(hasLeader ? [rejoining] : [])];
  return turns.flatMap((away): readonly Step[] => [
    { ...fault, nodes: [away] },
    ...steps.map((step, position) => ({
      ...step,
      ...(typeof step.value === 'number' && { value: step.value + valueStep * away }),
      at: targetOf(away, position),
    })),
    ...(staysAway === true ? [] : returning),
  ]);
}
