/**
 * Lets the user set requirements and see the best configuration for them. The page is rendered with the initial
 * requirements, and its script (browser/benchMain.ts) renders `Choice` again for each change.
 */
import type { JSX } from 'preact';
import type { Tolerance } from '../../../harness/contract/bench.ts';
import { availabilityText, percentageOf } from '../../data/availability.ts';
import type { BenchView } from '../view.ts';
import type { DecisionData } from './answer.ts';
import type { Requirements } from './requirements.ts';
import { stalenesses } from './staleness.ts';
import { Panel } from '../../page/panel.tsx';

const readPercents = [5, 25, 50, 75, 95, 99];
const nines = [0, 2, 3, 4, 5, 6];

export function Controls(props: { readonly view: BenchView; readonly decision: DecisionData }): JSX.Element {
  const { profiles, initial } = props.decision;
  const hasProbes = props.view.subjects.some(({ measured }) => measured?.staleness);
  const hasBothKinds = initial.readPercent % 100 !== 0;
  const tolerances = profiles.flatMap(({ tolerance }) => tolerance ?? []);
  return (
    <Panel id="controls" title="Change the requirements">
      <div id="requirements">
        <Control
          name="readPercent"
          legend="Share of reads"
          values={ascending([...(hasBothKinds ? readPercents : []), initial.readPercent])}
          initial={initial}
          label={(value) => `${value} %`}
        />
        <Control
          name="staleness"
          legend="Tolerated staleness"
          values={stalenesses.filter((staleness) => hasProbes || typeof staleness !== 'number')}
          initial={initial}
          label={(value) =>
            typeof value === 'number' ? `${value} ms` : value === 'any' ? 'any' : 'none: linearizable'
          }
        />
        <Control
          name="failures"
          legend="Node failures to survive"
          values={ascending([0, 1, initial.failures, ...profiles.map(({ failures }) => failures)])}
          initial={initial}
        />
        {tolerances.length > 0 && <ToleranceControls tolerances={tolerances} initial={initial} />}
        <FlagControls initial={initial} />
      </div>
      <noscript>
        <p class="warning">These controls need JavaScript.</p>
      </noscript>
      <p class="note">
        {props.view.results.search &&
          'These controls choose among the measured deployments. To search all placements for other requirements, run the benchmark with them as flags. '}
        The mean latency combines the read and write latencies according to your share of reads. A staleness
        of 10 ms means that 99.9 % of reads see a write that was acknowledged 10 ms earlier.{' '}
        {tolerances.length > 0
          ? 'Availability is that of reads or of writes, whichever is lower. It assumes that nodes fail independently, and leaves out the time for failovers.'
          : 'Only failures that were measured count.'}
      </p>
    </Panel>
  );
}

/** The requirements that only flags can set. Here they can be lifted. */
function FlagControls({ initial }: { readonly initial: Requirements }): JSX.Element {
  const { guarantee = 'none', latencyMs = 0 } = initial;
  return (
    <>
      {guarantee !== 'none' && (
        <Control name="guarantee" legend="Guarantee" values={[guarantee, 'none']} initial={initial} />
      )}
      {latencyMs > 0 && (
        <Control
          name="latencyMs"
          legend="Highest mean latency"
          values={[latencyMs, 0]}
          initial={initial}
          label={(value) => (value === 0 ? 'any' : `${value} ms`)}
        />
      )}
    </>
  );
}

function ToleranceControls(props: {
  readonly tolerances: readonly Tolerance[];
  readonly initial: Requirements;
}): JSX.Element {
  const { tolerances, initial } = props;
  const disks = [initial, ...tolerances].map(({ lostDisks }) => lostDisks);
  return (
    <>
      <Control
        name="lostDisks"
        legend="Lost disks to survive"
        values={['as-failures', ...ascending([0, 1, ...disks.filter((count) => count !== 'as-failures')])]}
        initial={initial}
        label={(value) => (value === 'as-failures' ? 'those of the failed nodes' : String(value))}
      />
      {tolerances.some(({ regions }) => regions) && (
        <Control
          name="lostRegions"
          legend="Lost regions to survive"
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
        legend="Availability needed"
        values={ascending([...nines, initial.nines])}
        initial={initial}
        label={(value) => (value === 0 ? 'any' : availabilityText(10 ** -value))}
      />
      <label class="choosing control">
        <span>Each node is down</span>
        <input
          type="number"
          name="failurePercent"
          min={0}
          max={100}
          step="any"
          required
          value={percentageOf(initial.failureProbability)}
        />
        % of the time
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
