/**
 * Lets the user set requirements and see the best configuration for them. The page is rendered with the initial
 * requirements, and its script (browser/benchMain.ts) renders `Choice` again for each change.
 */
import type { JSX } from 'preact';
import type { Tolerance } from '../../../harness/contract/bench.ts';
import { availabilityText, percentageOf } from '../../data/availability.ts';
import type { BenchView } from '../view.ts';
import { useLanguage, useWords } from '../../page/language.ts';
import { controlWords } from '../words/control.ts';
import { bySize, type DecisionData } from './answer.ts';
import type { Requirements } from '../../../harness/decision/requirements.ts';
import { stalenesses } from '../../../harness/decision/staleness.ts';
import { Panel } from '../../page/panel.tsx';

const readPercents = [5, 25, 50, 75, 95, 99];
const nines = [0, 2, 3, 4, 5, 6];

export function Controls(props: {
  readonly view: BenchView;
  readonly decisions: readonly DecisionData[];
}): JSX.Element {
  const words = useWords(controlWords);
  const { initial } = props.decisions[0]!;
  const profiles = props.decisions.flatMap((decision) => decision.profiles);
  const differsBySize = props.decisions.some((decision) => decision.initial.failures !== initial.failures);
  const hasProbes = props.view.subjects.some(({ measured }) => measured?.staleness);
  const hasBothKinds = initial.readPercent % 100 !== 0;
  const tolerances = profiles.flatMap(({ tolerance }) => tolerance ?? []);
  return (
    <Panel id="controls" title={words.title}>
      <div id="requirements">
        <Control
          name="readPercent"
          legend={words.shareOfReads}
          values={ascending([...(hasBothKinds ? readPercents : []), initial.readPercent])}
          initial={initial}
          label={(value) => `${value} %`}
        />
        <Control
          name="staleness"
          legend={words.toleratedStaleness}
          values={stalenesses.filter((staleness) => hasProbes || typeof staleness !== 'number')}
          initial={initial}
          label={(value) =>
            typeof value === 'number' ? `${value} ms` : value === 'any' ? words.any : words.noneLinearizable
          }
        />
        <Control
          name="failures"
          legend={words.failures}
          values={[
            ...(differsBySize ? [bySize] : []),
            ...ascending([0, 1, initial.failures, ...profiles.map(({ failures }) => failures)]),
          ]}
          initial={differsBySize ? { ...initial, failures: bySize } : initial}
          label={(value) => (value === bySize ? words.asMajority : String(value))}
        />
        {tolerances.length > 0 && <ToleranceControls tolerances={tolerances} initial={initial} />}
        <FlagControls initial={initial} />
      </div>
      <noscript>
        <p class="warning">{words.needScript}</p>
      </noscript>
      <p class="note">
        {props.view.results.search && words.aboutSearch}
        {words.aboutLatency} {tolerances.length > 0 ? words.aboutAvailability : words.onlyMeasured}
      </p>
    </Panel>
  );
}

/** The requirements that only flags can set. Here they can be lifted. */
function FlagControls({ initial }: { readonly initial: Requirements }): JSX.Element {
  const words = useWords(controlWords);
  const { guarantee = 'none', latencyMs = 0 } = initial;
  return (
    <>
      {guarantee !== 'none' && (
        <Control
          name="guarantee"
          legend={words.guarantee}
          values={[guarantee, 'none']}
          label={(value) => (value === 'none' ? words.none : guarantee)}
          initial={initial}
        />
      )}
      {latencyMs > 0 && (
        <Control
          name="latencyMs"
          legend={words.highestMeanLatency}
          values={[latencyMs, 0]}
          initial={initial}
          label={(value) => (value === 0 ? words.any : `${value} ms`)}
        />
      )}
    </>
  );
}

function ToleranceControls(props: {
  readonly tolerances: readonly Tolerance[];
  readonly initial: Requirements;
}): JSX.Element {
  const language = useLanguage();
  const words = useWords(controlWords);
  const { tolerances, initial } = props;
  const disks = [initial, ...tolerances].map(({ lostDisks }) => lostDisks);
  return (
    <>
      <Control
        name="lostDisks"
        legend={words.lostDisks}
        values={['as-failures', ...ascending([0, 1, ...disks.filter((count) => count !== 'as-failures')])]}
        initial={initial}
        label={(value) => (value === 'as-failures' ? words.asFailures : String(value))}
      />
      {tolerances.some(({ regions }) => regions) && (
        <Control
          name="lostRegions"
          legend={words.lostRegions}
          values={ascending([
            0,
            1,
            initial.lostRegions,
            ...tolerances.map(({ lostRegions = 0 }) => lostRegions),
          ])}
          initial={initial}
        />
      )}
      <Control
        name="nines"
        legend={words.availabilityNeeded}
        values={ascending([...nines, initial.nines])}
        initial={initial}
        label={(value) => (value === 0 ? words.any : availabilityText(10 ** -value, language))}
      />
      <label class="choosing control">
        <span>{words.eachNodeIsDown}</span>
        <input
          type="number"
          name="failurePercent"
          min={0}
          max={100}
          step="any"
          required
          value={percentageOf(initial.failureProbability)}
        />
        {words.ofTheTime}
      </label>
    </>
  );
}

function ascending(values: readonly number[]): readonly number[] {
  return [...new Set(values)].sort((a, b) => a - b);
}

function Control<Name extends keyof Requirements>(props: {
  readonly name: Name;
  readonly legend: string;
  readonly values: readonly Requirements[Name][];
  readonly initial: Requirements;
  readonly label?: (value: Requirements[Name]) => string;
}): JSX.Element {
  const { name, legend, values, initial, label = String } = props;
  return (
    <div class="choosing control" role="radiogroup" aria-label={legend}>
      <span>{legend}</span>
      {values.map((value) => (
        <>
          <input
            type="radio"
            name={name}
            id={`${name}-${value}`}
            value={value}
            checked={value === initial[name]}
          />
          <label for={`${name}-${value}`}>{label(value)}</label>
        </>
      ))}
    </div>
  );
}
