/** The lines of a campaign that passed: what was tested, how the system behaved, and what was not tested. */
import { listed } from '../../../reports/data/format.ts';
import { failoverLines } from '../../../reports/data/failover.ts';
import { invariantName } from '../../../reports/story/invariantNames.ts';
import type { SimResult } from '../../campaign/result.ts';
import type { Account } from '../../campaign/trials/account.ts';
import { guarantees } from '../../contract/guarantee.ts';
import type { Language } from '../../contract/language.ts';
import type { Checked } from '../../results/checked.ts';
import { implies } from '../../verdict/levels.ts';
import { kindLines } from '../behaviourLines.ts';
import { systemName } from '../summary.ts';
import { summaryWords } from '../summaryWords.ts';
import { sharedWords } from '../words.ts';
import { simWords } from './words.ts';

/** The guarantees that say nothing about how soon a read shows another client's write. */
const allowingStaleReads: readonly string[] = [
  ...guarantees.filter((level) => implies('sequential', level)),
  'sequential',
  'convergence',
  'no-lost-writes',
];

export function testedLines(result: SimResult, { tested }: Account, language: Language): readonly string[] {
  const words = summaryWords[language];
  const { campaign } = simWords[language];
  const { seeds, vacuous, operations, tests, invariants = [] } = result;
  const { workload, nodes, faults } = tested;
  const subject = words.subject(systemName(tested), workload);
  const totals = [
    campaign.runs(seeds),
    ...(vacuous > 0 ? [campaign.vacuous(vacuous)] : []),
    sharedWords[language].operations(operations),
  ];
  const parts = [
    campaign.onNodes(subject, listed(nodes.map(String), language), nodes.at(-1)!),
    totals.join(', '),
    ...(tests !== undefined && tests.passed.length > 0 ? [campaign.tests(tests.passed.length)] : []),
    ...(invariants.length > 0
      ? [words.invariants(invariants.length, invariantName(invariants[0]!, language))]
      : []),
  ];
  return [
    `  ${words.tested}: ${parts.join('; ')}`,
    `  ${words.faults}: ${faults.length > 0 ? faults.join(', ') : campaign.noFaults}`,
  ];
}

export function behavedLines(result: SimResult, account: Account, language: Language): readonly string[] {
  const { valid, checked } = result;
  const { tested, byKind, untested } = account;
  const words = simWords[language].campaign;
  const hasReads = byKind.some(({ kind }) => kind === 'read');
  return [
    ...kindLines(byKind, { valid, hasFaults: tested.faults.length > 0, isCampaign: true }, language),
    ...(hasReads && checked && allowsStaleReads(checked) ? [`  ${words.staleAllowed}`] : []),
    ...(untested.some(({ code }) => code === 'failover') ? [] : failoverLines(result, language)),
  ];
}

export function untestedLines({ untested, missedFaults }: Account, language: Language): readonly string[] {
  return [
    ...notInjectedLines(missedFaults, language),
    ...untested.map(({ what, how }) => `  ${summaryWords[language].untested(what, how)}`),
  ];
}

export function notInjectedLines(faults: readonly string[], language: Language): readonly string[] {
  return faults.length === 0 ? [] : [`  ${simWords[language].campaign.notInjected}: ${faults.join(', ')}`];
}

/** False if in doubt: any other check may look at the age of a read. */
function allowsStaleReads({ checks, inPart }: Checked): boolean {
  return checks.length > 0 && [...checks, ...inPart].every((check) => allowingStaleReads.includes(check));
}
