/** The environment panel: machine, versions, configuration and fault schedule. */
import type { JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import { isHeld } from '../../harness/faults/heldFault.ts';
import { withoutValues } from '../../harness/text/hiddenValues.ts';
import { duration, plural, pluralEs } from '../data/format.ts';
import { visible, visibleJson } from '../data/text.ts';
import type { Json } from '../../harness/base/json.ts';
import type { ReportView } from '../data/view.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';
import { Facts } from './fact.tsx';

const english = {
  title: 'Environment and configuration',
  environment: 'Environment',
  configuration: 'Configuration',
  option: '',
  schedule: (faults: number) => `Fault schedule: ${plural(faults, 'planned fault')}`,
  showing: (shown: number, all: number) => `Showing ${shown} of ${all}.`,
  columns: ['entry', 'fault', 'start', 'duration', 'parameters'],
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    title: 'Entorno y configuración',
    environment: 'Entorno',
    configuration: 'Configuración',
    option: 'opción ',
    schedule: (faults) => `Calendario: ${pluralEs(faults, 'fallo previsto', 'fallos previstos')}`,
    showing: (shown, all) => `Se muestran ${shown} de ${all}.`,
    columns: ['entrada', 'fallo', 'inicio', 'duración', 'parámetros'],
  },
};

/** Maximum number of schedule entries shown. The rest are in config.json. */
const scheduleMax = 200;

export function EnvironmentPanel({ view }: { readonly view: ReportView }): JSX.Element {
  const words = useWords(texts);
  const { schedule, ...config } = withoutValues(view.config);
  // The other entries only allow a fault. The system's reactions decide when it starts and ends.
  const timed = schedule.filter((entry) => entry.params['situation'] === undefined && !isHeld(entry));
  return (
    <Panel id="environment" title={words.title}>
      <div class="columns">
        <Facts
          name={words.environment}
          facts={Object.entries(view.environment).map(([name, value]) => [name, String(value)])}
        />
        <Facts
          name={words.configuration}
          facts={Object.entries(config).flatMap(([name, value]) => factsOf(name, value, words.option))}
        />
      </div>
      {timed.length > 0 && <Schedule schedule={timed} />}
    </Panel>
  );
}

/** A field of config.json as rows. A list takes one row; an object takes a row per field, as `options.reads` does. */
function factsOf(
  name: string,
  value: unknown,
  optionPrefix: string,
): (readonly [name: string, value: string])[] {
  const text = (item: unknown): string => (typeof item === 'string' ? item : visibleJson(item as Json, 400));
  if (value === null) return [[name, '–']];
  if (Array.isArray(value)) return [[name, value.map(text).join(', ') || '–']];
  if (typeof value !== 'object') return [[name, text(value)]];
  return Object.entries(value).map(([field, setting]) => [
    name === 'options' ? optionPrefix + field : `${name} ${field}`,
    text(setting),
  ]);
}

function Schedule({ schedule }: Pick<ReportView['config'], 'schedule'>): JSX.Element {
  const words = useWords(texts);
  const language = useLanguage();
  return (
    <details>
      <summary>{words.schedule(schedule.length)}</summary>
      {schedule.length > scheduleMax && <p class="note">{words.showing(scheduleMax, schedule.length)}</p>}
      <div class="scroll" tabindex={0}>
        <table class="figures">
          <thead>
            <tr>
              {words.columns.map((name) => (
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
                <td>{duration(atMs * 1e6, language)}</td>
                <td>{duration(durationMs * 1e6, language)}</td>
                <td>{visibleJson(params, 300)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </details>
  );
}
