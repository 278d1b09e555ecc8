/** `--reporter junit=FILE` and `--reporter github`: verdicts for CI systems, in addition to the normal output. */
import { appendFileSync } from 'node:fs';
import { InvalidArgumentError, Option } from 'commander';
import { githubAnnotations, githubSummary } from '../../reports/ci/github.ts';
import { junitXml } from '../../reports/ci/junit.ts';
import type { Suite } from '../../reports/ci/cases.ts';
import type { Language } from '../contract/language.ts';
import { writeAtomically } from '../store/runFolder.ts';
import { outputFile } from './flagValues.ts';

export interface Reporter {
  readonly kind: string;
  readonly file?: string;
}

/** The flags that choose how a verdict is shown. */
export interface OutputFlags {
  readonly language: Language;
  readonly reporter: readonly Reporter[];
  readonly json?: boolean | undefined;
}

const forms = 'junit=FILE or github';

/** `extraKinds`: additional reporter kinds that a command supports, each of which writes a file. */
export function reporterFlag(...extraKinds: readonly string[]): Option {
  const known = [...extraKinds.map((kind) => `${kind}=FILE`), forms].join(', ');
  return new Option('--reporter <kind>', `also report to a CI system: ${known}; repeatable`)
    .default([], 'none')
    .argParser((text: string, earlier: readonly Reporter[]) => [...earlier, parseReporter(text, extraKinds)]);
}

function parseReporter(text: string, extraKinds: readonly string[]): Reporter {
  const at = text.indexOf('=');
  const [kind, file] = at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
  if (kind === 'github' && at < 0) return { kind };
  if (['junit', ...extraKinds].includes(kind) && file !== '') return { kind, file: outputFile(file) };
  throw new InvalidArgumentError(
    `Expected ${[...extraKinds.map((name) => `${name}=FILE`), forms].join(', ')}.`,
  );
}

/** Annotations go to stderr, which GitHub also reads, because stdout may have to be JSON. */
export function reportTo(reporters: readonly Reporter[], name: string, suites: readonly Suite[]): void {
  for (const { kind, file } of reporters) {
    if (kind === 'junit' && file !== undefined) writeAtomically(file, junitXml(name, suites));
    if (kind !== 'github') continue;
    const summary = process.env['GITHUB_STEP_SUMMARY'];
    if (summary !== undefined) appendFileSync(summary, `${githubSummary(suites)}\n`);
    process.stderr.write(githubAnnotations(suites));
  }
}
