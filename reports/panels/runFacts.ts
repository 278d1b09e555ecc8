/** The facts in a report's header: what was tested, and against what. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { Results } from '../../harness/contract/results.ts';
import { describeTarget } from '../../harness/contract/target.ts';
import { applicableClaim, testedLevels } from '../data/claim.ts';
import { faultName } from '../data/faultNames.ts';
import { fieldName } from '../data/fieldNames.ts';
import { count, listed } from '../data/format.ts';
import type { HistoryView, ReportView } from '../data/view.ts';
import type { FactProps } from './fact.tsx';
import { verdictWord } from './validity.tsx';
import { checkWords } from './checkWords.ts';

const english = {
  ...checkWords.en,
  noFaults: 'none',
  against: 'checked against',
  ownChecks: "the workload's checks",
  claim: 'claim',
  invariants: 'invariants',
  excused: 'only for clients that stay on one node',
  unchecked: 'not checked',
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    ...checkWords.es,
    noFaults: 'ninguno',
    against: 'se comprobó',
    ownChecks: 'lo que exige la carga de trabajo',
    claim: 'promesa',
    invariants: 'invariantes',
    excused: 'solo para clientes que no cambian de nodo',
    unchecked: 'sin comprobar',
  },
};

/** The system, workload and faults of a run. */
export function runFacts(view: ReportView): FactProps[] {
  const { config, language = 'en' } = view;
  const label = (field: string): string => fieldName(field, language);
  const { facts } = describeTarget(config);
  const faults = Object.entries(view.results.faults)
    .filter(([, { injected }]) => injected > 0)
    .map(([fault, { injected }]) => `${faultName(fault, language)} ${count(injected, language)}×`);
  return [
    ...facts.map(([name, value], at) => ({
      // The name of a role follows the field.
      name: name.replace(/^\w+/, label),
      value,
      more: at === facts.length - 1 ? optionsText(view) : '',
    })),
    { name: label('workload'), value: config.workload },
    { name: label('nodes'), value: String(config.nodes) },
    ...(config.latency === undefined ? [] : [{ name: label('latency'), value: config.latency }]),
    {
      name: label('faults'),
      value: faults.length === 0 ? texts[language].noFaults : faults.join(', '),
    },
    { name: label('seed'), value: String(config.seed) },
  ];
}

/** The guarantees that were checked, plus the substitute checkers for guarantees that this workload cannot check. */
function checksOf({ judged, instead = {} }: Results['guarantee']): readonly string[] {
  return [...new Set([...judged, ...Object.values(instead).flat()])];
}

/** The checked guarantees and the claim. An unchecked claim comes last. */
export function verdictFacts(view: HistoryView, isRun: boolean): readonly FactProps[] {
  const { language = 'en' } = view;
  const words = texts[language];
  const guarantee = shownGuarantee(view.results);
  const { claimHeld } = guarantee;
  const { invariants = [] } = view.results;
  const claim = claimFact(guarantee, language);
  const checked = { name: words.against, value: listed(checksOf(guarantee), language) || words.ownChecks };
  const isChecked = claimHeld !== null;
  const isClaimShown = isRun || !isChecked;
  return [
    ...(isClaimShown && checked.value === claim.value ? [] : [checked]),
    ...(isRun && isChecked ? [claim] : []),
    ...(invariants.length === 0
      ? []
      : [{ name: words.invariants, value: count(invariants.length, language) }]),
    ...(isChecked ? [] : [claim]),
  ];
}

/** A pass leaves out the levels that it checked without testing them. */
function shownGuarantee({ valid, guarantee }: HistoryView['results']): Results['guarantee'] {
  if (valid !== true) return guarantee;
  const judged = testedLevels(guarantee.judged);
  const claimed = guarantee.claimed.filter(
    (level) => judged.includes(level) || !guarantee.judged.includes(level),
  );
  return { ...guarantee, judged, claimed };
}

function claimFact(guarantee: Results['guarantee'], language: Language): FactProps {
  const words = texts[language];
  const { claimHeld, held, violated } = guarantee;
  const claimed = applicableClaim(guarantee);
  const fact = (levels: readonly string[], more: string): FactProps => ({
    name: words.claim,
    value: listed(levels, language),
    more,
  });
  if (claimed.length === 0) return { name: words.claim, value: words.none };
  // The other parts of a violated claim may have held.
  const broken = claimed.filter((level) => violated.includes(level));
  if (claimHeld === false && broken.length > 0) return fact(broken, verdictWord(false, language));
  // A checked file has no `claimHeld`, and the headline gives the verdict.
  if (claimHeld !== null)
    return fact(
      claimed,
      claimHeld === undefined || claimHeld === true ? '' : verdictWord(claimHeld, language),
    );
  const open = claimed.filter((level) => !held.includes(level));
  if (open.length === 0) return fact(claimed, '');
  // A violated level leaves the claim open only if clients did not meet its condition.
  const isExcused = open.some((level) => violated.includes(level));
  return fact(open, isExcused ? words.excused : words.unchecked);
}

/** The bug, and the options that do not have their default values. */
function optionsText({ config, results, changedOptions }: ReportView): string {
  const options =
    changedOptions ??
    Object.entries(config.options)
      .map(([name, value]) => `${name}=${value}`)
      .filter((option) => results.repro.includes(option));
  return [...options, ...(config.bug === null ? [] : [`bug=${config.bug}`])].join(' ');
}
