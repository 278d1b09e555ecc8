/** The environment panel: machine, versions, configuration and fault schedule. */
import type { JSX } from 'preact';
import { duration, plural, words } from '../data/format.ts';
import { visible, visibleJson } from '../data/text.ts';
import type { Json } from '../../harness/base/json.ts';
import type { ReportView } from '../data/view.ts';

/** Maximum number of schedule entries shown. The rest are in config.json. */
const scheduleMax = 200;

export function EnvironmentPanel({ view }: { readonly view: ReportView }): JSX.Element {
  const { schedule, ...config } = view.config;
  return (
    <section id="environment">
      <h2>Environment and configuration</h2>
      <div class="columns">
        <Facts
          name="Environment"
          facts={Object.entries(view.environment).map(([name, value]) => [name, String(value)])}
        />
        <Facts
          name="Configuration"
          facts={Object.entries(config).flatMap(([name, value]) => factsOf(name, value))}
        />
      </div>
      {schedule.length > 0 && <Schedule view={view} />}
    </section>
  );
}

/** A field of config.json as rows. A list takes one row; an object takes a row per field, as `options.reads` does. */
function factsOf(name: string, value: unknown): (readonly [name: string, value: string])[] {
  const text = (item: unknown): string => (typeof item === 'string' ? item : visibleJson(item as Json, 400));
  if (value === null) return [[name, '–']];
  if (Array.isArray(value)) return [[name, value.map(text).join(', ') || 'none']];
  if (typeof value !== 'object') return [[name, text(value)]];
  return Object.entries(value).map(([field, setting]) => [
    name === 'options' ? field : `${name} ${field}`,
    text(setting),
  ]);
}

/** A table of facts, in the order given. */
export function Facts({
  name,
  facts,
}: {
  readonly name: string;
  readonly facts: readonly (readonly [name: string, value: string])[];
}): JSX.Element {
  return (
    <table>
      <caption>{name}</caption>
      <tbody>
        {facts.map(([label, value]) => (
          <tr key={label}>
            <th scope="row">{words(visible(label, 60))}</th>
            <td>{visible(value, 400)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Schedule({ view }: { readonly view: ReportView }): JSX.Element {
  const { schedule } = view.config;
  return (
    <details>
      <summary>Fault schedule: {plural(schedule.length, 'planned fault')}</summary>
      {schedule.length > scheduleMax && (
        <p class="note">
          Showing {scheduleMax} of {schedule.length}.
        </p>
      )}
      <table class="figures">
        <thead>
          <tr>
            {['entry', 'fault', 'start', 'duration', 'parameters'].map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {schedule.slice(0, scheduleMax).map(({ id, fault, atMs, durationMs, params }) => (
            <tr key={id}>
              <td>{id}</td>
              <td>{visible(fault, 40)}</td>
              <td>{duration(atMs * 1e6)}</td>
              <td>{duration(durationMs * 1e6)}</td>
              <td>{visibleJson(params, 300)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}
