/** The header of the report: the verdict, what was tested, and how to reproduce the run. */
import type { JSX } from 'preact';
import type { Explanation } from '../../harness/contract/explanation.ts';
import { stallKind, type Results } from '../../harness/contract/results.ts';
import { describeTarget } from '../../harness/contract/target.ts';
import type { Validity } from '../../harness/contract/verdict.ts';
import { applicableClaim } from '../data/claim.ts';
import { capitalised, count, listed, percent, plural } from '../data/format.ts';
import { visible } from '../data/text.ts';
import type { HistoryView, ReportView } from '../data/view.ts';
import { en } from '../story/en.ts';
import { Advice } from './advice.tsx';
import { Fact, type FactProps } from './fact.tsx';
import { Challenge, trafficFacts } from './traffic.tsx';
import { verdictWord, VerdictIcon, validityClass } from './validity.tsx';
import { ProblemText } from './problem.tsx';
import { unjudgedReadsNote, unreadNote } from '../data/unjudged.ts';

interface VerdictProps {
  readonly view: HistoryView;
  /** The explanation of the first violation, if there is one. */
  readonly explanation: Explanation | undefined;
}

interface HeaderProps extends VerdictProps {
  /** Describes the system or history under test. */
  readonly facts: readonly FactProps[];
  readonly isRun: boolean;
}

export function VerdictHeader({ view, explanation, facts, isRun }: HeaderProps): JSX.Element {
  const { results } = view;
  return (
    <header class={`verdict ${validityClass(results.valid)}`} id="verdict">
      <div class="verdict-head">
        <VerdictIcon valid={results.valid} size={56} />
        <div>
          <h1>{headline({ view, explanation })}</h1>
          <p class="lead">{explanation ? visible(explanation.what, 600) : leadOf(view, isRun)}</p>
          <Challenge results={results} />
          {explanation && <Advice explanation={explanation} />}
        </div>
      </div>
      <ProblemText view={view} />
      <dl class="facts">
        {[...facts, ...factsOf(view, isRun)].map((fact) => (
          <Fact key={fact.name} {...fact} />
        ))}
      </dl>
      {results.problem === undefined && <OutcomeBar view={view} />}
      {/* A run lists its warnings with its faults. */}
      {!isRun &&
        results.warnings.map((warning) => (
          <p key={warning} class="warning">
            {visible(warning, 600)}
          </p>
        ))}
      {results.repro !== undefined && (
        <div class="repro">
          <span>Reproduce</span>
          <code id="repro">{visible(results.repro, 1000)}</code>
          <button type="button" id="copy" hidden>
            Copy
          </button>
        </div>
      )}
    </header>
  );
}

/** The system, workload and faults of a run. */
export function runFacts(view: ReportView): FactProps[] {
  const { config } = view;
  const { facts } = describeTarget(config);
  return [
    ...facts.map(([name, value], at) => ({
      name,
      value,
      more: at === facts.length - 1 ? optionsText(view) : '',
    })),
    { name: 'workload', value: config.workload },
    { name: 'nodes', value: String(config.nodes) },
    ...(config.latency === undefined ? [] : [{ name: 'latency', value: config.latency }]),
    { name: 'faults', value: config.faults.length === 0 ? 'none' : config.faults.join(', ') },
    { name: 'seed', value: String(config.seed) },
  ];
}

/** The guarantees that were checked, plus the substitute checkers for guarantees that this workload cannot check. */
function checksOf({ results }: HistoryView): readonly string[] {
  const { judged, instead = {} } = results.guarantee;
  return [...new Set([...judged, ...Object.values(instead).flat()])];
}

const claimStatuses = new Map<Validity | undefined, string>([
  [true, 'no violation found'],
  [false, 'violated'],
  ['unknown', 'unknown'],
]);

/** The checked guarantees, the guarantees that held, and the run's metrics. An unchecked claim comes last. */
function factsOf(view: HistoryView, isRun: boolean): readonly FactProps[] {
  const { guarantee } = view.results;
  const { claimHeld, strongestHeld } = guarantee;
  const claim = claimFact(guarantee);
  const checked = { name: 'checked against', value: listed(checksOf(view)) || "the workload's checks" };
  const strongest = { name: 'strongest that held', value: listed(strongestHeld) };
  const isChecked = claimHeld !== null;
  return [
    ...(checked.value === claim.value ? [] : [checked]),
    ...(isRun && isChecked ? [claim] : []),
    ...(strongestHeld.length === 0 || strongest.value === checked.value ? [] : [strongest]),
    ...metricsOf(view),
    ...trafficFacts(view.results),
    ...(isChecked ? [] : [claim]),
  ];
}

function claimFact(guarantee: Results['guarantee']): FactProps {
  const { claimHeld, held, violated } = guarantee;
  const claimed = applicableClaim(guarantee);
  const fact = (levels: readonly string[], more: string): FactProps => ({
    name: 'claim',
    value: listed(levels),
    more,
  });
  if (claimed.length === 0) return { name: 'claim', value: 'none' };
  // The other parts of a violated claim may have held.
  const broken = claimed.filter((level) => violated.includes(level));
  if (claimHeld === false && broken.length > 0) return fact(broken, 'violated');
  // Older results have no `claimHeld`.
  if (claimHeld !== null) return fact(claimed, claimStatuses.get(claimHeld) ?? '');
  const open = claimed.filter((level) => !held.includes(level));
  if (open.length === 0) return fact(claimed, '');
  // A violated level leaves the claim open only if clients did not meet its condition.
  const isExcused = open.some((level) => violated.includes(level));
  return fact(open, isExcused ? 'only for clients that stay on one node' : 'not checked');
}

/** Convergence time, lost writes and stale reads. If a metric is missing, the checks panel gives the reason. */
function metricsOf({ results: { figures, checkers } }: HistoryView): readonly FactProps[] {
  const { convergedMs = null, lost = null, staleReads = null } = figures ?? {};
  const loss = figures?.isLostOrRepeated ? 'wrong totals' : 'lost writes';
  return [
    ...(convergedMs === null ? [] : [{ name: 'convergence time', value: `${count(convergedMs)} ms` }]),
    ...(lost === null
      ? []
      : [{ name: loss, value: `${lost === 0 ? 'none' : count(lost)}${unreadNote(checkers)}` }]),
    ...(staleReads === null
      ? []
      : [
          {
            name: 'stale reads',
            value: `${count(staleReads.stale)} of ${count(staleReads.reads)}${unjudgedReadsNote(checkers)}`,
          },
        ]),
  ];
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

/** A pass is never called "correct": a history can reveal a violation, but cannot prove that there is none. */
export function headline({ view: { results }, explanation }: VerdictProps): string {
  const { ok, fail, info } = results.operations;
  if (explanation) return visible(explanation.headline);
  const failure = results.internalFailure;
  if (failure?.kind === stallKind) return 'The system stalled';
  if (failure)
    return visible(
      failure.kind === 'crash' ? `${failure.node} crashed` : `Invariant violated: ${failure.kind}`,
    );
  if (results.valid === true) return capitalised(en.headline.clean(ok + fail + info));
  if (results.valid === false) return capitalised(en.headline.violated());
  if (results.problem) return capitalised(en.headline.unchecked());
  const [gap] = results.gaps ?? [];
  return capitalised(en.headline.unknown(gap && visible(gap.text, 400)));
}

/** The sentence under the headline, when there is no violation to explain. */
function leadOf({ results, bands }: HistoryView, isRun: boolean): string {
  // This reason starts with the program's name, which must not be capitalised.
  if (results.problem !== undefined) return `${visible(results.reasons[0] ?? '', 300)}.`;
  if (results.internalFailure?.kind === stallKind)
    return `${visible(results.internalFailure.explanation.split('\n', 1)[0]!, 600)}.`;
  if (results.internalFailure)
    return visible(results.internalFailure.explanation.replaceAll(/\n\s*/g, ' '), 600);
  const [gap] = results.valid === 'unknown' ? (results.gaps ?? []) : [];
  const reasons = results.reasons
    .filter((reason) => reason !== gap?.text)
    .map((reason) => `${capitalised(visible(reason, 300))}.`.replace(/\.\.$/, '.'));
  if (gap !== undefined)
    return ['No violation was found, but that alone is not a pass.', ...reasons].join(' ');
  if (results.valid !== true) return reasons.join(' ') || verdictWord(results.valid);
  const { judged, held } = results.guarantee;
  const levels = listed(judged.filter((level) => held.includes(level)).map((level) => visible(level)));
  const passed =
    levels === '' ? 'The history passed every check' : `The history passed the checks for ${levels}`;
  if (!isRun) return `${passed}.`;
  return `${passed}, with ${bands.length === 0 ? 'no faults' : plural(bands.length, 'fault')} injected.`;
}

/** The share of each outcome, in words and as a bar. */
function OutcomeBar({ view }: { readonly view: HistoryView }): JSX.Element {
  const { ok, fail, info } = view.results.operations;
  const all = ok + fail + info;
  const parts = [
    { name: 'ok', number: ok, from: 0 },
    { name: 'fail', number: fail, from: ok },
    { name: 'info', number: info, from: ok + fail },
  ] as const;
  const scale = (number: number): number => (all === 0 ? 0 : (number * 1000) / all);
  const text = parts
    .map(({ name, number }) => `${count(number)} ${name} (${percent(number, all)})`)
    .join(', ');
  return (
    <div class="outcomes">
      <svg
        viewBox="0 0 1000 12"
        preserveAspectRatio="none"
        role="img"
        aria-labelledby="outcomes-t outcomes-d"
      >
        <title id="outcomes-t">Operations by outcome</title>
        <desc id="outcomes-d">{text}</desc>
        {parts.map(({ name, number, from }) => (
          // A rare outcome still gets a visible sliver.
          <rect
            key={name}
            class={`bars ${name}`}
            x={scale(from)}
            width={number === 0 ? 0 : Math.max(4, scale(number))}
            height={12}
          />
        ))}
      </svg>
      <ul>
        {parts.map(({ name, number }) => (
          <li key={name}>
            <svg width="13" height="13" viewBox="0 0 13 13" aria-hidden="true">
              <rect class={`bars ${name}`} width="13" height="13" />
            </svg>
            <b>{count(number)}</b> {name} <small>{percent(number, all)}</small>
          </li>
        ))}
      </ul>
    </div>
  );
}
