/** Compares a run's settings with what a verdict needs, to say what to change after a gap. */
import { testsReferenceModel, type RunConfig } from '../../contract/config.ts';
import { message, phrase, phraseOf, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { whyNoProgress } from '../../contract/replication.ts';
import type { Gap, GapCode } from '../../contract/results.ts';
import { networkNamed } from '../../latency/networks.ts';
import { lengthenedTimeouts, roundTripOf, timeoutNames, type RoundTrip } from '../../latency/timeouts.ts';
import { timingsDefault } from '../../run/runnerOptions.ts';
import type { RunFacts } from './scene.ts';

const afterHealing: readonly GapCode[] = ['no-final', 'no-read', 'no-write'];
/** The gaps that failed operations leave. The others have causes of their own, and name them. */
const ofFailures: readonly GapCode[] = ['no-success', 'no-response', ...afterHealing];

/** With fewer operations, all those of one kind can fail by chance. */
const operationsMin = 100;
/** A run needs room for an election at its start, and for another after each fault. */
const timeoutsPerRunMin = 10;
/** A request may take this many round trips between nodes. */
const roundTripsPerRequest = 2;

/** Adds advice to the first gap, which becomes the headline. */
export function withAdvice(gaps: readonly Gap[], run: RunFacts): readonly Gap[] {
  const { config } = run;
  const [first, ...others] = gaps;
  if (first === undefined || !ofFailures.includes(first.code) || config.test !== undefined) return gaps;
  const advice = adviceFor(run, gaps);
  if (advice === undefined) return gaps;
  return [withCoded({ ...first, text: phrase`${phraseOf(first, first.text)}. ${advice}` }), ...others];
}

function adviceFor({ description, config }: RunFacts, gaps: readonly Gap[]): Phrase | undefined {
  if (!testsReferenceModel(config)) return adviceForProgram(config);
  if (whyNoProgress(description) === 'too-few') return message('advice.more-nodes', { nodes: config.nodes });
  return adviceForModel(config, gaps);
}

/** The timeouts of a reference model are known, so the advice can give values. */
function adviceForModel(config: RunConfig, gaps: readonly Gap[]): Phrase | undefined {
  const { model, options, timeLimitSeconds } = config;
  const roundTrip = roundTripIn(config);
  const ms = Math.round(roundTrip.usualMs);
  if (roundTripsPerRequest * ms >= timingsDefault.attemptTimeoutMs)
    return message('advice.lower-latency', { ms, timeoutMs: timingsDefault.attemptTimeoutMs });
  const lengthened = lengthenedTimeouts(model, options, roundTrip);
  const timeoutMs = Math.max(
    0,
    ...timeoutNames(model).map((name) => Number(lengthened[name] ?? options[name] ?? 0)),
  );
  const seconds = Math.max(Math.ceil((timeoutsPerRunMin * timeoutMs) / 1000), secondsForRate(config));
  const flags = Object.entries(lengthened).map(([name, value]) => `--set ${name}=${value}`);
  if (flags.length > 0) {
    if (seconds > timeLimitSeconds) flags.push(`--time-limit ${seconds}`);
    return message('advice.longer-timeouts', { ms, flags: flags.join(' ') });
  }
  // Neither a longer run nor fewer faults help a system that does not serve once the faults are healed.
  if (gaps.some(({ code }) => afterHealing.includes(code))) return undefined;
  if (gaps.every(({ code }) => code !== 'no-success')) return undefined;
  if (seconds > timeLimitSeconds)
    return message('advice.longer-run', { seconds: Math.max(seconds, 2 * timeLimitSeconds) });
  return config.faults.length > 0 ? message('advice.calmer-run') : undefined;
}

/** The error that the gap quotes is the better lead, unless the network was slow. */
function adviceForProgram(config: RunConfig): Phrase | undefined {
  const ms = Math.round(roundTripIn(config).usualMs);
  return ms >= slowRoundTripMs ? message('advice.check-timeouts', { ms }) : undefined;
}

/** Election timeouts commonly start at 150 ms, and must span several round trips. */
const slowRoundTripMs = 50;

function secondsForRate({ rate }: RunConfig): number {
  return rate === null ? 0 : Math.ceil(operationsMin / rate);
}

/** Between the run's nodes, under `--latency`. */
function roundTripIn({ latency, nodes }: RunConfig): RoundTrip {
  const { places, between } = latency === undefined ? { places: [], between: {} } : networkNamed(latency);
  // A single node may have a proxy in front of it.
  return roundTripOf({ places: places.slice(0, Math.max(2, nodes)), between });
}
