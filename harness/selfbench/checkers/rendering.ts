/** The timed part of the report case: rendering the page of a history that has been checked. */
import { check } from '../../check/library.ts';
import { renderReport } from '../../engine/renderReport.ts';
import type { History } from '../../history/columns/history.ts';
import type { Work } from './benchCase.ts';

export function renderWork(history: History): Work {
  const result = check(history, { spec: 'cas-register', guarantee: 'linearizable' });
  const describe = (html: string): string =>
    html.includes('Not linearizable') ? 'invalid' : 'no violation is shown';
  return { operations: history.length / 2, expected: 'invalid', run: () => describe(renderReport(result)) };
}
