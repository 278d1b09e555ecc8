/**
 * Lets the reader set requirements and see the best subjects for them. The page has no script: it contains the result for every
 * combination, and the style sheet hides those that contradict a radio button.
 */
import type { JSX } from 'preact';
import { milliseconds } from '../data/format.ts';
import { describeLinearizability, describeNodeDown } from './metrics.ts';
import { ranked, readPercents, stalenesses, failuresSurvivedBy, type Requirements } from './requirements.ts';
import { Table } from './table.tsx';
import type { BenchView, SubjectView } from './view.ts';

const shownMax = 3;

/** The choices for which the benchmark has data. */
function choicesOf(subjects: readonly SubjectView[]): {
  readonly [Name in keyof Requirements]: readonly Requirements[Name][];
} {
  const hasProbes = subjects.some(({ measured }) => measured?.staleness);
  const failures = new Set([0, 1, ...subjects.map(failuresSurvivedBy)]);
  return {
    readPercent: readPercents,
    failures: [...failures].sort((a, b) => a - b),
    staleness: stalenesses.filter((staleness) => hasProbes || typeof staleness !== 'number'),
  };
}

export function controlsStyle({ subjects }: BenchView): string {
  const ids = Object.entries(choicesOf(subjects)).flatMap(([name, values]) =>
    values.map((value) => `${name}-${value}`),
  );
  return `${ids.map((id) => `#controls:has(#${id}:not(:checked)) .${id}`).join(',')}{display:none}`;
}

export function Controls({ view: { subjects } }: { readonly view: BenchView }): JSX.Element | null {
  const [load, other] = subjects.flatMap((subject) => subject.load ?? []);
  if (!load || !other) return null;
  const choices = choicesOf(subjects);
  const combinations = choices.readPercent.flatMap((readPercent) =>
    choices.failures.flatMap((failures) =>
      choices.staleness.map((staleness) => ({ readPercent, failures, staleness })),
    ),
  );
  return (
    <section id="controls">
      <h2>Which one fits your workload?</h2>
      <Control
        name="readPercent"
        legend="Share of reads"
        values={choices.readPercent}
        initial={choices.readPercent.find((value) => value === Math.round(100 * load.readShare)) ?? 50}
        label={(value) => `${value} %`}
      />
      <Control
        name="failures"
        legend="Node failures to survive"
        values={choices.failures}
        initial={subjects.some((subject) => failuresSurvivedBy(subject) > 0) ? 1 : 0}
        label={String}
      />
      <Control
        name="staleness"
        legend="Tolerated staleness"
        values={choices.staleness}
        initial="linearizable"
        label={(value) =>
          typeof value === 'number' ? `${value} ms` : value === 'any' ? 'any' : 'none: linearizable'
        }
      />
      <div aria-live="polite">
        {combinations.map((requirements) => (
          <Result key={Object.values(requirements).join()} subjects={subjects} requirements={requirements} />
        ))}
      </div>
      <p class="note">
        The mean latency combines the measured read and write latencies according to your share of reads. A
        staleness of 10 ms means that 99.9 % of reads see a write that was acknowledged 10 ms earlier. Only
        failures that were measured count.
      </p>
    </section>
  );
}

function Control<Value extends string | number>(props: {
  readonly name: keyof Requirements;
  readonly legend: string;
  readonly values: readonly Value[];
  readonly initial: Value;
  readonly label: (value: Value) => string;
}): JSX.Element {
  const { name, legend, values, initial, label } = props;
  return (
    <div class="choosing control" role="radiogroup" aria-label={legend}>
      <span>{legend}</span>
      {values.map((value) => (
        <>
          <input type="radio" name={name} id={`${name}-${value}`} checked={value === initial} />
          <label for={`${name}-${value}`}>{label(value)}</label>
        </>
      ))}
    </div>
  );
}

function Result({
  subjects,
  requirements,
}: {
  readonly subjects: readonly SubjectView[];
  readonly requirements: Requirements;
}): JSX.Element {
  const found = ranked(subjects, requirements, shownMax);
  const [best] = found;
  const classes = Object.entries(requirements).map(([name, value]) => `${name}-${value}`);
  return (
    <div class={`result ${classes.join(' ')}`}>
      <p class="sentence">
        {best ? (
          <>
            <b>{best.name}</b> is the best choice, with a mean latency of {milliseconds(best.meanMs)}.
          </>
        ) : (
          'No configuration is known to meet these requirements.'
        )}
      </p>
      {best && (
        <Table head={['', 'mean', 'read median', 'write median', 'availability', 'consistency']}>
          {found.map((subject) => (
            <tr key={subject.name}>
              <th scope="row">{subject.name}</th>
              <td>{milliseconds(subject.meanMs)}</td>
              <td>{milliseconds(subject.load?.read.response.at.p50)}</td>
              <td>{milliseconds(subject.load?.write.response.at.p50)}</td>
              <td>{describeNodeDown(subject)}</td>
              <td>{describeLinearizability(subject)}</td>
            </tr>
          ))}
        </Table>
      )}
    </div>
  );
}
