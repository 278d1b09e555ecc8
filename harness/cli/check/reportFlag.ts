/** `check --report FILE`. */
import { UsageError } from '../../contract/exit.ts';
import type { Language } from '../../contract/language.ts';
import { message } from '../../contract/messages/index.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import type { CheckedFile } from '../../check/evaluate.ts';
import { spelled } from '../spelling.ts';

/** Returns the function that writes the report and returns its path, to be called after the verdict is printed. */
export async function createReportWriter(
  target: string,
  histories: number,
  language: Language,
): Promise<(checked: CheckedFile) => string> {
  if (histories !== 1) throw new UsageError(message('cli.one-file', { flag: '--report', files: histories }));
  const { reportWriter } = await import('../../check/writeReport.ts');
  return reportWriter(
    target,
    `${spelled('npm run check --')} ${shellCommand(process.argv.slice(3))}`,
    language,
  );
}
