/** The controls of the requirements, and what their values in the page's address mean. */
import { Fragment, type JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { availabilityText, percentageOf } from '../../data/availability.ts';
import type { BenchView } from '../view.ts';
import { useWords } from '../../page/language.ts';
import { controlWords } from '../words/control.ts';
import type { Requirements } from '../../../harness/decision/requirements.ts';
import { stalenesses } from '../../../harness/decision/staleness.ts';
import { Panel } from '../../page/panel.tsx';
import { viewsBySize } from '../sizes.ts';
import { PageState } from '../state.ts';
import { answerOf } from './answer.ts';
import { decisionOf } from './data.ts';

const readPercents = [5, 25, 50, 75, 95, 99];
const nines = [0, 2, 3, 4, 5, 6];
/** The value that leaves each size its own number of failures. */
const bySize = -1;

type Value = string | number;

interface Control {
  readonly name: keyof Requirements;
  readonly legend: string;
  readonly values: readonly Value[];
  readonly label?: (value: Value) => string;
}

export interface RequirementControls {
  readonly choices: readonly Control[];
  /** What the benchmark itself required. */
  readonly initial: Requirements;
  /** Whether availability is computed, from the probability that a node is down. */
  readonly hasTolerances: boolean;
}

/** Undefined if there is nothing to choose. */
export function controlsOf(view: BenchView): RequirementControls | undefined {
  const words = controlWords[view.language];
  const decisions = viewsBySize(view).map(decisionOf);
  const profiles = decisions.flatMap((decision) => decision.profiles);
  // A pruned grid may lack the best size for other requirements.
  if (profiles.length < 2 || view.results.isGridPruned) return undefined;
  const { initial } = decisions[0]!;
  const { readPercent } = initial;
  const differsBySize = decisions.some((decision) => decision.initial.failures !== initial.failures);
  const hasProbes = view.subjects.some(({ measured }) => measured?.staleness);
  const tolerances = profiles.flatMap(({ tolerance }) => tolerance ?? []);
  const hasTolerances = tolerances.length > 0;
  const disks = [initial, ...tolerances].map(({ lostDisks }) => lostDisks);
  const choices: readonly (Control | false)[] = [
    {
      name: 'readPercent',
      legend: words.shareOfReads,
      values: ascending([...(readPercent % 100 === 0 ? [] : readPercents), readPercent]),
      label: (value) => `${value} %`,
    },
    {
      name: 'staleness',
      legend: words.toleratedStaleness,
      values: stalenesses.filter((staleness) => hasProbes || typeof staleness !== 'number'),
      label: (value) =>
        typeof value === 'number' ? `${value} ms` : value === 'any' ? words.any : words.noneLinearizable,
    },
    {
      name: 'failures',
      legend: words.failures,
      values: [
        ...(differsBySize ? [bySize] : []),
        ...ascending([0, 1, initial.failures, ...profiles.map(({ failures }) => failures)]),
      ],
      label: (value) => (value === bySize ? words.asMajority : String(value)),
    },
    hasTolerances && {
      name: 'lostDisks',
      legend: words.lostDisks,
      values: ['as-failures', ...ascending([0, 1, ...disks.filter((count) => count !== 'as-failures')])],
      label: (value) => (value === 'as-failures' ? words.asFailures : String(value)),
    },
    tolerances.some(({ regions }) => regions) && {
      name: 'lostRegions',
      legend: words.lostRegions,
      values: ascending([0, 1, ...[initial, ...tolerances].map(({ lostRegions = 0 }) => lostRegions)]),
    },
    hasTolerances && {
      name: 'nines',
      legend: words.availabilityNeeded,
      values: ascending([...nines, initial.nines]),
      label: (value) => (value === 0 ? words.any : availabilityText(10 ** -Number(value), view.language)),
    },
    ...flagControls(initial, words),
  ];
  return {
    choices: choices.filter((control) => control !== false),
    initial: differsBySize ? { ...initial, failures: bySize } : initial,
    hasTolerances,
  };
}

/** The requirements that only flags can set. Here they can be lifted. */
function flagControls(
  { guarantee = 'none', latencyMs = 0 }: Requirements,
  words: typeof controlWords.en,
): readonly (Control | false)[] {
  return [
    guarantee !== 'none' && {
      name: 'guarantee',
      legend: words.guarantee,
      values: [guarantee, 'none'],
      label: (value) => (value === 'none' ? words.none : guarantee),
    },
    latencyMs > 0 && {
      name: 'latencyMs',
      legend: words.highestMeanLatency,
      values: [latencyMs, 0],
      label: (value) => (value === 0 ? words.any : `${value} ms`),
    },
  ];
}

function ascending(values: readonly number[]): readonly number[] {
  return [...new Set(values)].sort((a, b) => a - b);
}

/** The requirements that an address changes. A value that no control offers is ignored. */
export function chosenIn(fields: URLSearchParams, controls: RequirementControls): Partial<Requirements> {
  const { choices, initial, hasTolerances } = controls;
  const percentage = fields.get('failurePercent') ?? '';
  const values: (readonly [keyof Requirements, Value | undefined])[] = [
    ...choices.map(
      ({ name, values: all }) => [name, all.find((one) => String(one) === fields.get(name))] as const,
    ),
    ['failureProbability', hasTolerances && isPercentage(percentage) ? Number(percentage) / 100 : undefined],
  ];
  return Object.fromEntries(values.filter(([name, value]) => value !== undefined && value !== initial[name]));
}

function isPercentage(text: string): boolean {
  return text.trim() !== '' && Number(text) >= 0 && Number(text) <= 100;
}

export function Controls(props: {
  readonly view: BenchView;
  readonly controls: RequirementControls;
}): JSX.Element {
  const words = useWords(controlWords);
  const { choices, initial, hasTolerances } = props.controls;
  const current = { ...initial, ...props.view.chosen };
  return (
    <Panel id="controls" title={words.title}>
      <div id="requirements">
        <ShortAnswers view={props.view} />
        {choices.map((control) => (
          <Choices key={control.name} {...control} current={current[control.name]} />
        ))}
        {hasTolerances && <FailurePercent current={percentageOf(current.failureProbability)} />}
      </div>
      <noscript>
        <p class="warning">{words.needScript}</p>
      </noscript>
      <p class="note">
        {props.view.results.search && words.aboutSearch}
        {words.aboutLatency} {hasTolerances ? words.aboutAvailability : words.onlyMeasured}
      </p>
    </Panel>
  );
}

/** On a phone the controls fill the screen, so the answers are repeated above them, at a fixed height. */
function ShortAnswers({ view }: { readonly view: BenchView }): JSX.Element {
  return (
    <div class="narrow short-answers" aria-hidden="true">
      {viewsBySize(view).map((one) => (
        <p key={one.size?.count}>{answerOf(decisionOf(one), view.language).sentence}</p>
      ))}
    </div>
  );
}

/** Without `autocomplete="off"`, a browser restores the values that it remembers, whatever the address says. */
function Choices(props: Control & { readonly current: Value | undefined }): JSX.Element {
  const { name, legend, values, current, label = String } = props;
  const { choose } = useContext(PageState);
  return (
    <div class="choosing control" role="radiogroup" aria-label={legend}>
      <span>{legend}</span>
      {values.map((value) => (
        <Fragment key={value}>
          <input
            type="radio"
            name={name}
            id={`${name}-${value}`}
            value={value}
            checked={value === current}
            autocomplete="off"
            onChange={() => choose(name, String(value))}
          />
          <label for={`${name}-${value}`}>{label(value)}</label>
        </Fragment>
      ))}
    </div>
  );
}

/** What is typed joins the state only while it is valid, and stays in the field only while that has the focus. */
function FailurePercent({ current }: { readonly current: number }): JSX.Element {
  const words = useWords(controlWords);
  const { fields, choose } = useContext(PageState);
  const [typed, setTyped] = useState<string>();
  const isInvalid = typed !== undefined && !isPercentage(typed);
  return (
    <div class="choosing control">
      <span id="failure-percent">{words.eachNodeIsDown}</span>
      <input
        type="number"
        name="failurePercent"
        min={0}
        max={100}
        step="any"
        autocomplete="off"
        aria-labelledby="failure-percent failure-unit"
        value={isInvalid || typed === fields.get('failurePercent') ? typed : current}
        onInput={({ currentTarget: { value } }) => {
          if (isPercentage(value)) choose('failurePercent', value, typed !== undefined);
          setTyped(value);
        }}
        onBlur={() => setTyped(undefined)}
      />
      <div id="failure-unit">{words.ofTheTime}</div>
      {isInvalid && (
        <b class="attention" role="alert">
          {words.invalidPercentage}
        </b>
      )}
    </div>
  );
}
