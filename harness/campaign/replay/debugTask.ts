/** The worker's side of `sim --debug`: one run finds the hash and the moment of the failure, and a second one is debugged. */
import type { NodeId } from '../../base/ids.ts';
import type { Language } from '../../contract/language.ts';
import { phrase, phraseOf } from '../../contract/messages/index.ts';
import type { Results } from '../../contract/results.ts';
import type { SourcedResponse, StatementMoment } from '../../contract/source.ts';
import { sendNote } from '../../engine/workerPool.ts';
import type { ExpectedFailure } from './debuggedRun.ts';
import type { Simulated } from '../../simulator/simulation.ts';
import { Trace } from '../../simulator/trace.ts';
import type { SimSubject } from '../subject.ts';
import { planScenario } from '../trials/planScenario.ts';
import type { Scenario } from '../trials/scenario.ts';
import { judgeTrial, trialOf, type Trial } from '../trials/trial.ts';
import { violationsOf } from '../violation.ts';

export interface DebugWork {
  readonly kind: 'debug';
  readonly scenario: Scenario;
  readonly node: NodeId;
  readonly language: Language;
}

export interface Debugged {
  /** The run without a debugger. */
  readonly trial: Trial;
  /** That of the debugged run; null if the user left before its end. */
  readonly hash: string | null;
}

/** Sends a note just before the debugger starts. */
export async function debugScenario(subject: SimSubject, work: DebugWork): Promise<Debugged> {
  const { scenario, node, language } = work;
  const plan = planScenario(subject.campaign, scenario);
  const trace = new Trace();
  const simulated = await subject.simulate(plan, trace);
  const responses = trace.source.recorded()?.responses.filter((one) => one.node === node) ?? [];
  const results = judgeTrial(plan, simulated);
  const trial = trialOf(plan, simulated, results);
  const failure =
    trial.kind === null
      ? undefined
      : {
          explanation: phrase`${trial.kind}: ${phraseOf(trial, trial.explanation)}`,
          hasHappened: momentOf(results, simulated),
          handler: handlerOf(results, simulated, responses),
        };
  sendNote('debugging');
  const hash = await subject.debug!(planScenario(subject.campaign, scenario), {
    node,
    language,
    failure,
    startUpNs: trace.startUpNs,
  });
  return { trial, hash };
}

function momentOf(results: Results, { history, timeNs }: Simulated): ExpectedFailure['hasHappened'] {
  const { internalFailure } = results;
  // A crash ends the run, and other steps may precede it at the same time.
  if (internalFailure?.timeNs === timeNs) return () => false;
  if (internalFailure !== undefined) return ({ nowNs }) => nowNs >= internalFailure.timeNs;
  const event = violationsOf(results, history)[0]?.event;
  return (simulation) => event !== undefined && simulation.history.length > event.index;
}

/** The handler of the violation's last operation. It is known only if exactly one response arrived as that ended. */
function handlerOf(
  results: Results,
  { history }: Simulated,
  responses: readonly SourcedResponse[],
): StatementMoment | undefined {
  const event = violationsOf(results, history)[0]?.event;
  if (results.internalFailure !== undefined || event === undefined || event.type === 'info') return undefined;
  const [only, other] = responses.filter(
    ({ node, timeNs }) => node === event.node && timeNs === event.timeNs,
  );
  return other === undefined ? only?.handler : undefined;
}
