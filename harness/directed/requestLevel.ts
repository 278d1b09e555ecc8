/** The consistency level of a step's request, which the history's operations do not show. */
import type { Expected } from '../checkers/expectations.ts';
import type { RunConfig } from '../contract/config.ts';
import type { OperationStep } from './directedTest.ts';

/** Empty unless the step's expectation depends on it. A request without a level needs a quorum. */
export function requestLevel(
  step: OperationStep,
  options: RunConfig['options'] = {},
): Pick<Expected, 'level' | 'quorum'> {
  const named = step.level ?? options['level'];
  if (step.dependsOnLevel !== true || typeof named !== 'string') return {};
  const level = step.omits === 'level' ? null : named;
  const quorum = options[step.ask === 'read' ? 'r' : 'w'];
  const needsQuorum = level === null || level === 'QUORUM';
  return needsQuorum && typeof quorum === 'number' ? { level, quorum } : { level };
}
