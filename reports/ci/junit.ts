/** JUnit XML, which Jenkins, GitLab, GitHub, Azure and CodeGrade read. It follows the Surefire schema. */
import { legible } from '../data/text.ts';
import type { Case, Suite } from './cases.ts';

export function junitXml(name: string, suites: readonly Suite[]): string {
  const all = suites.flatMap(({ cases }) => cases);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${attributes({ name, ...countsOf(all) })}>`,
    ...suites.flatMap((suite) => [
      `  <testsuite ${attributes({ name: suite.name, ...countsOf(suite.cases) })}>`,
      ...(suite.seed === undefined
        ? []
        : [`    <properties><property name="seed" value="${suite.seed}"/></properties>`]),
      ...suite.cases.map((one) => caseOf(suite, one)),
      '  </testsuite>',
    ]),
    '</testsuites>',
    '',
  ].join('\n');
}

/** The child element for each outcome; a passing case has none. */
const elements = { failed: 'failure', error: 'error', skipped: 'skipped' } as const;

function caseOf(
  { name: classname }: Suite,
  { name, seconds, outcome, message = '', detail = '' }: Case,
): string {
  const open = `    <testcase ${attributes({ classname, name, time: seconds.toFixed(3) })}`;
  if (outcome === 'passed') return `${open}/>`;
  const element = elements[outcome];
  const kind = outcome === 'skipped' ? {} : { type: outcome };
  const openingTag = `${element} ${attributes({ message, ...kind })}`;
  return `${open}><${openingTag}>${escaped(`${message}\n${detail}`.trim())}</${element}></testcase>`;
}

function countsOf(cases: readonly Case[]): Readonly<Record<string, string>> {
  const count = (wanted: Case['outcome']): string =>
    String(cases.filter(({ outcome }) => outcome === wanted).length);
  const time = cases.reduce((sum, { seconds }) => sum + seconds, 0).toFixed(3);
  return {
    tests: String(cases.length),
    failures: count('failed'),
    errors: count('error'),
    skipped: count('skipped'),
    time,
  };
}

function attributes(values: Readonly<Record<string, string>>): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}="${escaped(value).replaceAll('\n', '&#10;')}"`)
    .join(' ');
}

/** XML cannot represent most control characters, so `legible` writes them as escapes. */
function escaped(text: string): string {
  return legible(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}
