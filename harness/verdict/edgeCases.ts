/** Judges the edge cases that a history records (contract/edgeCase.ts), by stepping through their spec. */
import { fieldsOf, isObject, type Json } from '../base/json.ts';
import type { Checker } from '../checkers/checker.ts';
import { conclude } from '../checkers/conclude.ts';
import type { Claim } from '../contract/claim.ts';
import {
  edgeCaseNames,
  type EdgeCasePremise,
  type PlayedCase,
  type PlayedStep,
} from '../contract/edgeCase.ts';
import { edgeCaseEvent } from '../contract/event.ts';
import { guarantees, type Guarantee } from '../contract/guarantee.ts';
import { joined, message, phrase, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { Anomaly } from '../contract/verdict.ts';
import type { History } from '../history/columns/history.ts';
import { describeInput, describeOperation } from '../specs/describe.ts';
import { specNamed } from '../specs/index.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { implies } from './levels.ts';

/** Whether these levels imply one of the premises. As in `Workload.entails`, `showsOwn` counts only along with convergence. */
export function isDefinedBy(
  premises: readonly EdgeCasePremise[],
  levels: readonly Guarantee[],
  showsOwn: boolean,
): boolean {
  const isImplied = (weaker: Guarantee): boolean => levels.some((level) => implies(level, weaker));
  return premises.some((premise) =>
    premise === 'own' ? showsOwn && isImplied('convergence') : isImplied(premise),
  );
}

/** The position of the first step whose result the spec rules out, if there is one. */
export function firstWrongStep(spec: SequentialSpec, steps: readonly PlayedStep[]): number | undefined {
  let state = spec.init();
  for (const [at, step] of steps.entries()) {
    if (step.result === undefined || step.isInert === true) continue;
    state = spec.step(state, step, { value: step.result });
    if (state === 'inconsistent') return at;
  }
  return undefined;
}

/** Counts only the cases whose results these levels define. Some stored runs did not wait for a node that may lag. */
export function edgeCases(levels: readonly Guarantee[], showsOwn?: Claim['showsOwn']): Checker {
  const isProof = ({ definedBy, waitedMs }: PlayedCase): boolean =>
    isDefinedBy(definedBy, levels, showsOwn === true || waitedMs !== undefined);
  return {
    name: 'edge-cases',
    ...withCoded({ meaning: message('checks-edge-cases') }),
    evidence: ['success'],
    ignoresOperations: true,
    check: (history) => {
      const defined = casesIn(history).filter(({ definedBy }) =>
        isDefinedBy(definedBy, levels, showsOwn !== undefined),
      );
      const early = defined.find((played) => !isProof(played));
      const doubt = early && message('edge-case-read-early', { rule: message(`edge-rule.${early.name}`) });
      return conclude(defined.filter(isProof).flatMap(anomaliesOf), {}, doubt);
    },
  };
}

/**
 * The levels that the recorded cases refute, whatever the history's operations show. A case is one session on a key of its own,
 * so it also refutes `sequential`.
 */
export function levelsRefutedIn(history: History): readonly Guarantee[] {
  const wrong = casesIn(history).filter((played) => anomaliesOf(played).length > 0);
  return guarantees.filter((level) =>
    wrong.some(({ definedBy }) => isDefinedBy([...definedBy, 'sequential'], [level], false)),
  );
}

function casesIn(history: History): readonly PlayedCase[] {
  const cases: PlayedCase[] = [];
  if (history.events.fNames.find(edgeCaseEvent) < 0) return cases;
  for (const { process, f, value } of history.ops())
    if (process === 'nemesis' && f === edgeCaseEvent && isPlayedCase(value)) cases.push(value);
  return cases;
}

/** Another tool's history may have an event of the same name. */
function isPlayedCase(value: Json): value is PlayedCase {
  const { name, definedBy, steps } = fieldsOf(value);
  const hasSteps = Array.isArray(steps) && (steps as readonly Json[]).every(isObject);
  return edgeCaseNames.some((known) => known === name) && Array.isArray(definedBy) && hasSteps;
}

/** At most one. */
function anomaliesOf({ name, spec: specName, key, steps, waitedMs }: PlayedCase): readonly Anomaly[] {
  const spec = specNamed(specName);
  const at = spec && firstWrongStep(spec, steps);
  if (at === undefined) return [];
  const violation = message('edge-case-violated', {
    rule: message(`edge-rule.${name}`),
    where: key === undefined ? message('on-unused-keys') : message('on-unused-key', { key }),
    before: joined(steps.slice(0, at).map(describeStep), '; '),
    wrong: describeStep(steps[at]!),
  });
  const explanation =
    waitedMs === undefined ? violation : message('edge-case-waited', { violation, seconds: waitedMs / 1000 });
  return [withCoded({ kind: name, ops: [], explanation, ...(key !== undefined && { key }) })];
}

function describeStep({ f, value, node, result }: PlayedStep): Phrase {
  if (result !== undefined)
    return message('step-at', { step: describeOperation({ f, value }, { value: result }), node });
  return message('step-at', {
    step: phrase`${f}(${describeInput({ f, value })}) → ${message('failed')}`,
    node,
  });
}
