/**
 * Other timings of a scenario. New latencies are not enough: if an edit narrows a race from a second to a millisecond, two
 * writes that are half a second apart never meet in it again. So the steps also move.
 */
import { createPrng } from '../../base/prng.ts';
import type { Round } from '../../contract/round.ts';
import { withAnyVisits } from '../trials/pauseReductions.ts';
import type { Scenario } from '../trials/scenario.ts';

type Pacing = (scenario: Scenario, clientsMax: number) => Scenario;

/** As many as a seed usually has. */
const clientsMaxDefault = 6;

/** As in scenario.schema.json. */
const timeLimitMsMax = 3_600_000;

const pacings: readonly Pacing[] = [
  (scenario) => scenario,
  (scenario, clientsMax) => atOnce(onOwnClients(scenario, clientsMax)),
  atOnce,
  paced({ factor: 0.1 }),
  paced({ factor: 0.5 }),
  paced({ factor: 3 }),
  // For a program that now takes longer to start or to elect a leader.
  paced({ delayMs: 1500 }),
];

/** The same in every replay. All have final reads, which show the damage if the read that once saw it now comes too early. */
export function otherTimings(
  scenario: Scenario,
  count: number,
  clientsMax = clientsMaxDefault,
): readonly Scenario[] {
  const { script } = scenario;
  return Array.from({ length: count }, (_, at) => ({
    ...pacings[at % pacings.length]!(withAnyVisits(scenario), clientsMax),
    script: script.kind === 'rounds' ? { ...script, steps: shifted(script.steps, at) } : script,
    timing: scenario.timing + at + 1,
    hasFinalReads: true,
  }));
}

/** An edit that adds or removes a message moves the moment at which a round has to end. Every second timing keeps the counts. */
function shifted(rounds: readonly Round[], number: number): readonly Round[] {
  if (number % 2 === 0) return rounds;
  const prng = createPrng(number);
  const moved = (count = 0): number => Math.max(0, count + prng.pick([-2, -1, 0, 0, 1, 2]));
  return rounds.map((round) => ({
    ...round,
    messagesBefore: moved(round.messagesBefore),
    messagesAfter: moved(round.messagesAfter),
  }));
}

/** Shrinking puts operations on one client if it can, where they can never overlap. */
function onOwnClients(scenario: Scenario, clientsMax: number): Scenario {
  const { operations } = scenario;
  if (operations === null) return scenario;
  const concurrency = Math.max(scenario.concurrency, Math.min(operations.length, clientsMax));
  return {
    ...scenario,
    concurrency,
    operations: operations.map((op, at) => ({ ...op, thread: at % concurrency })),
  };
}

/** Every client sends its operations without a pause. The faults stay where they are. */
function atOnce(scenario: Scenario): Scenario {
  const { operations } = scenario;
  return { ...scenario, operations: operations?.map((op) => ({ ...op, atUs: operations[0]!.atUs })) ?? null };
}

/** Multiplies the times between steps, and delays them all. The run never gets shorter. */
function paced({ factor = 1, delayMs = 0 }): Pacing {
  return (scenario) => {
    const { schedule, operations } = scenario;
    const firstMs = Math.min((operations?.[0]?.atUs ?? Infinity) / 1000, ...schedule.map(({ atMs }) => atMs));
    if (firstMs === Infinity) return scenario;
    const moved = (timeMs: number): number => delayMs + firstMs + factor * (timeMs - firstMs);
    const timeLimitMs = Math.max(scenario.timeLimitMs, Math.ceil(moved(scenario.timeLimitMs)));
    if (timeLimitMs > timeLimitMsMax) return scenario;
    return {
      ...scenario,
      timeLimitMs,
      schedule: schedule.map((entry) => {
        const atMs = Math.round(moved(entry.atMs));
        const endMs = Math.round(moved(entry.atMs + entry.durationMs));
        return { ...entry, atMs, durationMs: Math.max(endMs - atMs, 1) };
      }),
      operations:
        operations?.map((op) => ({ ...op, atUs: Math.round(1000 * moved(op.atUs / 1000)) })) ?? null,
    };
  };
}
