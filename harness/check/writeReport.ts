/** Writes the HTML report of a checked file. Load it lazily: most checks take less time than loading the renderer. */
import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { renderCheckReport, type CheckReportInput } from '../../reports/checkReport.ts';
import { deadlineBudget } from '../checkers/budget.ts';
import { messageOf, UsageError } from '../contract/exit.ts';
import { orElse } from '../base/orElse.ts';
import type { Language } from '../contract/language.ts';
import { phraseIn, phraseOf } from '../contract/messages/index.ts';
import { Unchecked } from '../history/formats/unchecked.ts';
import { partitioned } from '../history/partitioned.ts';
import { linearizeBudgetMs } from '../verdict/linearizations.ts';
import { recordedIn } from '../engine/explainStored.ts';
import type { CheckedFile } from './evaluate.ts';

/** Throws UsageError immediately if `target` may be a history. The returned function throws it if the write fails. */
export function reportWriter(
  target: string,
  repro: string,
  language: Language = 'en',
): (checked: CheckedFile) => string {
  // `--report a.edn b.edn` is an easy mistake.
  if (
    !/\.html?$/i.test(target) &&
    orElse(() => statSync(target).isFile() && statSync(target).size > 0, false)
  )
    throw new UsageError(`--report would overwrite ${target}; give the report a name that ends in .html`);
  return ({ row, input: { spec, recording }, outcome, account, repeatedWarnings = [] }) => {
    const warnings = row.warnings.filter((warning) => !repeatedWarnings.includes(warning));
    const { file, run, config } = recording.source;
    const html = renderCheckReport({
      outcome: {
        ...outcome,
        history: orElse(() => partitioned(outcome.history, spec), outcome.history),
      },
      spec,
      title: row.file,
      hasUnknownUnit: recording.hasUnknownUnit,
      ...(run && { model: run.model, claimed: run.claim.guarantees }),
      ...(config && recordsIn(dirname(file))),
      config,
      problem: row.problem,
      failover: row.failover,
      account,
      // A violation in the history stays the subject of the report.
      failure: outcome.valid === false ? undefined : row.internalFailure,
      warnings: [
        ...warnings.map((warning) => phraseIn(phraseOf(row, warning), language)),
        ...ignoredColumnsOf(row),
      ],
      repro,
      language,
      budget: deadlineBudget(() => performance.now(), linearizeBudgetMs),
    });
    try {
      mkdirSync(dirname(target), { recursive: true });
      writeFileSync(target, html);
      return target;
    } catch (error) {
      throw new UsageError(`--report ${target} cannot be written: ${messageOf(error)}`);
    }
  };
}

/** The terminal and the JSON output list these columns with the mapping, which a report does not show. */
function ignoredColumnsOf({ file, table }: CheckedFile['row']): string[] {
  const unchecked = new Unchecked();
  for (const name of table?.ignoredColumns ?? []) unchecked.addField(name, true);
  return unchecked.warnings(file);
}

function recordsIn(folder: string): Pick<CheckReportInput, 'records' | 'background'> {
  const { messages, states = [], mistake, outputOf } = recordedIn(folder);
  return {
    background: { mistake, ...(outputOf && { outputOf }) },
    records: { ...(messages && { messages }), ...(states.length > 0 && { states }) },
  };
}
