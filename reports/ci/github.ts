/** Output for GitHub Actions: a Markdown summary, and an annotation for each failure. */
import { legible } from '../data/text.ts';
import type { Case, CaseOutcome, Suite } from './cases.ts';

const icons: Readonly<Record<CaseOutcome, string>> = {
  passed: '✅',
  failed: '❌',
  skipped: '❔',
  error: '💥',
};

/** A table for each suite. */
export function githubSummary(suites: readonly Suite[]): string {
  return suites
    .map(({ name, seed, cases }) =>
      [
        `### ${escapeMarkdown(name)}${seed === undefined ? '' : ` seed ${seed}`}`,
        '',
        '| | check | details |',
        '|---|---|---|',
        ...cases.map(
          (one) =>
            `| ${icons[one.outcome]} | ${escapeMarkdown(one.name)} | ${escapeMarkdown(one.message ?? '')} |`,
        ),
        '',
      ].join('\n'),
    )
    .join('\n');
}

/** One `::error` workflow command per failed case. */
export function githubAnnotations(suites: readonly Suite[]): string {
  return suites
    .flatMap(({ name, cases }) => cases.filter(isFailure).map((one) => annotationOf(name, one)))
    .map((line) => `${line}\n`)
    .join('');
}

function isFailure({ outcome }: Case): boolean {
  return outcome === 'failed' || outcome === 'error';
}

function annotationOf(suite: string, { name, message = '', detail = '' }: Case): string {
  const title = escapeData(`${suite}: ${name}`).replaceAll(':', '%3A').replaceAll(',', '%2C');
  return `::error title=${title}::${escapeData(`${message}\n${detail}`.trim())}`;
}

/** Escapes workflow command data. An unescaped newline would start another command. */
function escapeData(text: string): string {
  return legible(text).replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

/** Escapes text for one table cell. */
function escapeMarkdown(text: string): string {
  return legible(text)
    .replace(/[\\`*_{}[\]()#+!|~-]/g, '\\$&')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replace(/\s+/g, ' ')
    .trim();
}
