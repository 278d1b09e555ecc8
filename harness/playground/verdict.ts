/** The verdict on a session so far, from the checks that every run gets. */
import { anomaliesOf } from '../../reports/data/anomalies.ts';
import { historyDataOf } from '../../reports/data/view.ts';
import { explainFirst } from '../../reports/story/explanation.ts';
import type { Sentences } from '../../reports/story/sentences.ts';
import { observationsOf } from '../../reports/story/witness.ts';
import { fieldsOf } from '../base/json.ts';
import { nodeBudget } from '../checkers/budget.ts';
import type { Explanation } from '../contract/explanation.ts';
import type { Results } from '../contract/results.ts';
import type { Validity } from '../contract/verdict.ts';
import type { Session } from '../campaign/session/session.ts';
import { replaySession, SessionRun } from '../campaign/session/sessionRun.ts';
import { Trace } from '../simulator/trace.ts';
import { asPlayed } from '../campaign/session/storedSession.ts';
import { judge } from '../results/judge.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { TrialPlan } from '../campaign/trials/trialPlan.ts';

export interface LiveVerdict {
  readonly valid: Validity;
  /** The cluster was healed and the final reads were made. Until then, `valid: true` covers only the history so far. */
  readonly isFinal: boolean;
  readonly results: Results;
}

/** A fraction of a second. A check that needs more is unknown. */
const searchNodesMax = 500_000;

export function liveResults(plan: TrialPlan, recorded: Recorded): Results {
  const effort = { budget: nodeBudget(searchNodesMax), isBrief: true };
  return judge(asPlayed(plan, recorded.history), recorded, effort);
}

/** Checks again whenever an operation has ended, or the run has. */
export class LiveCheck {
  private readonly run: SessionRun;
  private last: LiveVerdict | undefined;
  private eventsSeen = 0;
  private wasOver = false;

  constructor(run: SessionRun) {
    this.run = run;
  }

  get verdict(): LiveVerdict {
    const { history, isOver } = this.run.simulation;
    for (; this.eventsSeen < history.length; this.eventsSeen++)
      if (history[this.eventsSeen]?.type !== 'invoke') this.last = undefined;
    if (isOver !== this.wasOver) this.last = undefined;
    this.wasOver = isOver;
    return (this.last ??= this.check());
  }

  private check(): LiveVerdict {
    const { plan, history, simulation } = this.run;
    const { failure, isOver } = simulation;
    const results = liveResults(plan, { history, failure });
    return { valid: results.valid, isFinal: isOver && failure === null, results };
  }
}

export interface Violation {
  /** The operations that prove it, by the index of their invocation. */
  readonly offending: readonly number[];
  /** The one whose result is wrong. */
  readonly culprit: number | undefined;
  explain(sentences: Sentences): Explanation | undefined;
}

/** Diagnoses a violation in the history as a report does. That takes the messages, so it runs the session again to record them. */
export function violationOf(session: Session, results: Results): Violation {
  const trace = new MessageTrace();
  const { history } = replaySession(session, trace);
  const { config } = new SessionRun(session).plan;
  const run = { ...historyDataOf(history), results, config, trace: trace.recorded() };
  const found = anomaliesOf(run);
  const [first] = found;
  const named = first ? observationsOf(first.diagnosis.witness).map(({ operation }) => operation) : [];
  const proof = first?.minimal.length === 0 ? first.offending : (first?.minimal ?? []);
  return {
    offending: [...new Set([...named, ...proof].map(({ index }) => index))],
    culprit: named[0]?.index,
    explain: (sentences) => explainFirst(sentences, results, found, run),
  };
}

/** States take most of a trace's time and memory, and explanations use only the changes of role. */
class MessageTrace extends Trace {
  private readonly roles = new Map<string, unknown>();

  override state(node: string, status: unknown): void {
    const { role } = fieldsOf(status);
    if (role === this.roles.get(node)) return;
    this.roles.set(node, role);
    super.state(node, { role });
  }
}
