/**
 * Plays the workload's edge cases (generator/edgeCase.ts), as the last follow-up. Their operations stay out of the history, whose
 * checkers and figures rely on unique values. Like progress/catchUp.ts it is an epilogue: it leaves the run as it was, unless a
 * case contradicts the spec. One event then records that case:
 *
 *   {"process": "nemesis", "f": "edge-case", "value": {"name": "added-again", "key": "s1000000", "steps": […], …}}
 *
 * A step with an unknown outcome may take effect at any time, so the case starts again on another key. One that is never
 * completed gets a caveat.
 */
import type { NodeId } from '../base/ids.ts';
import { orElse } from '../base/orElse.ts';
import type { EdgeCasePremise, PlayedCase, PlayedStep } from '../contract/edgeCase.ts';
import { edgeCaseEvent, type Op } from '../contract/event.ts';
import { faultEventsIn } from '../contract/faultEvent.ts';
import { message } from '../contract/messages/index.ts';
import { exitWarning } from '../faults/faultReports.ts';
import type { EdgeCase, EdgeStep } from '../generator/edgeCase.ts';
import { list, type Invocation } from '../generator/index.ts';
import { nodesOf, specOfWorkload } from '../generator/workload.ts';
import { firstWrongStep, isDefinedBy } from '../verdict/edgeCases.ts';
import { scriptStep, type FinishedRun, type Step } from './followUp.ts';
import type { RunnerOptions } from './runnerOptions.ts';
import { dispatching, sleep, type Waits } from './waits.ts';

/** Far beyond the numbers of a workload's keys. Each attempt takes the next ten. */
const firstKeyNumber = 1_000_000;
const numbersPerAttempt = 10;
const attemptsMax = 3;
const retryMs = 500;

/** A case that the claim defines, and the only node to ask, if it defines it only there. */
interface Question {
  readonly edgeCase: EdgeCase;
  readonly node?: NodeId | undefined;
  /** How long that node may take to show its own write. */
  readonly lagMs: number;
}

export function* edgeCases(run: FinishedRun, options: RunnerOptions): Iterable<Step> {
  const { port, clients, timings, progress } = run;
  if (options.asksEdgeCases !== true || !isServing(run)) return;
  const questions = questionsOf(run, options);
  if (questions.length === 0) return;
  const player = new Player(run);
  const limitMs = questions.reduce((sum, { lagMs }) => sum + lagMs, timings.finalReadsTimeoutMs);
  yield {
    ...scriptStep(player.playAll(questions), port.inMs(limitMs)),
    onExited: (node, why) => run.warn(exitWarning(node, why)),
    isEpilogue: true,
  };
  for (const { edgeCase } of questions)
    if (!player.judged.has(edgeCase))
      progress.caveats.push(message('edge-case-untested', { rule: message(`edge-rule.${edgeCase.name}`) }));
  if (player.violated.length === 0) return;
  // Nothing is recorded during an epilogue, so this takes a step of its own.
  yield {
    endNs: Infinity,
    dispatch(nowNs) {
      for (const value of player.violated) clients.recordNemesis({ f: edgeCaseEvent, value }, nowNs);
      return 'done';
    },
  };
}

/** False if the run already shows that the system is stuck. It cannot pass then. */
function isServing({ history, clients, progress, hasFinalReads, isAllDown }: FinishedRun): boolean {
  if (!hasFinalReads || isAllDown || progress.stall !== undefined) return false;
  if (clients.succeeded === 0 && history.some(({ type }) => type === 'invoke')) return false;
  return !faultEventsIn(history).some((event) => event.kind === 'recovery-write' && !event.ok);
}

/** The cases whose results follow both from the claim and from the levels that are checked. */
function questionsOf(run: FinishedRun, { description }: RunnerOptions): readonly Question[] {
  const { workload, clients, levels, roster } = run;
  const { claim } = description;
  // A write may leave earlier values as siblings, which no spec describes.
  if (claim.siblings === true) return [];
  const isDefined = (premises: readonly EdgeCasePremise[], showsOwn: boolean): boolean =>
    isDefinedBy(premises, claim.guarantees, showsOwn) && isDefinedBy(premises, levels, showsOwn);
  const showsOwn = claim.showsOwn !== undefined && !roster.isProxied;
  const mayLag = claim.showsOwn === 'eventually';
  const [node] = nodesOf(clients.workloadOptions);
  const atOneNode = { node, lagMs: mayLag ? claim.converges!.deadlineMs : 0 };
  return (workload.edgeCases ?? [])
    .filter((edgeCase) => edgeCase.canAsk(clients.service) && isDefined(edgeCase.definedBy, showsOwn))
    .map((edgeCase) => ({ edgeCase, ...(isDefined(edgeCase.definedBy, false) ? { lagMs: 0 } : atOneNode) }));
}

class Player {
  /** The cases that got a verdict, and what happened in those that contradict the spec. */
  readonly judged = new Set<EdgeCase>();
  readonly violated: PlayedCase[] = [];
  private readonly run: FinishedRun;
  private keyNumber = firstKeyNumber;

  constructor(run: FinishedRun) {
    this.run = run;
  }

  *playAll(questions: readonly Question[]): Waits {
    // The pause keeps the first request out of the event with which the run would have ended.
    yield* sleep(this.run.port, 1);
    // An earlier follow-up may have left operations open.
    yield* this.perform([]);
    for (const question of questions)
      for (let attempt = 0; attempt < attemptsMax && !this.judged.has(question.edgeCase); attempt++) {
        if (attempt > 0) yield* sleep(this.run.port, retryMs);
        yield* this.attempt(question);
      }
  }

  /** Plays a case on an unused key, up to the first step that is wrong or has no usable outcome. */
  private *attempt({ edgeCase, node, lagMs }: Question): Waits {
    const { name, definedBy } = edgeCase;
    const { port, workload } = this.run;
    const spec = specOfWorkload(workload)!;
    const { setup, steps } = edgeCase.script(this.keyNumber);
    this.keyNumber += numbersPerAttempt;
    const played: PlayedStep[] = [];
    let session: Op['process'] | undefined;
    for (const [at, step] of [...setup, ...steps].entries()) {
      const { expects, ...operation } = step;
      const deadlineNs = port.inMs(lagMs);
      let isWrong: boolean | undefined;
      do {
        if (isWrong === true) yield* sleep(this.run.port, retryMs);
        const completion = yield* this.ask({ ...operation, thread: 0, ...(node && { node }) });
        session ??= completion.process;
        const isUsable = completion.type === 'ok' || (completion.type === 'fail' && expects !== undefined);
        if (!isUsable || completion.process !== session) return;
        played[at] = playedStepOf(step, completion);
        isWrong = orElse(() => firstWrongStep(spec, played) !== undefined, undefined);
      } while (isWrong === true && step.f === 'read' && port.nowNs < deadlineNs);
      if (isWrong === false) continue;
      // The spec throws for a result of the wrong type, which may be the mapping's fault.
      if (isWrong === undefined || at < setup.length) return;
      const key = step.key !== undefined && { key: step.key };
      const wait = lagMs > 0 && { waitedMs: lagMs };
      this.violated.push({ name, definedBy, spec: spec.name, ...key, steps: played, ...wait });
      break;
    }
    this.judged.add(edgeCase);
  }

  /** A failure that is no refusal may only mean "not the leader". It had no effect, so the client can try the other nodes. */
  private *ask(invocation: Invocation): Waits<Op> {
    const retriesMax = nodesOf(this.run.clients.workloadOptions).length;
    for (let retries = 0; ; retries++) {
      const completion = (yield* this.perform([invocation]))!;
      if (completion.type !== 'fail' || completion.refusal !== undefined || retries === retriesMax)
        return completion;
    }
  }

  /** Waits until the clients are idle, and returns their last event. */
  private *perform(invocations: readonly Invocation[]): Waits<Op | undefined> {
    const { clients, port } = this.run;
    let last: Op | undefined;
    clients.playUnrecorded(list(invocations), (op) => (last = op));
    yield* dispatching(() => clients.dispatch(port.nowNs));
    return last;
  }
}

function playedStepOf({ f, value, expects }: EdgeStep, completion: Op): PlayedStep {
  return {
    f,
    value,
    node: completion.node!,
    ...(completion.type === 'ok' && { result: completion.value }),
    ...(expects === 'no-effect' && { isInert: true }),
  };
}
