/** Chooses the model, its size, its options, a planted bug and what to check. Every change starts a new session. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { models } from '../../../nodes/index.ts';
import { capitalised } from '../../../reports/data/format.ts';
import type { OptionSpec } from '../../contract/system.ts';
import { sessionLimits } from '../../campaign/session/session.ts';
import { modelTexts } from '../modelTexts.ts';
import {
  choicesFor,
  defaultSetup,
  quorumOptions,
  withBug,
  withGuarantee,
  withNodes,
  withOptions,
  withWorkload,
} from '../setupChoices.ts';
import { Select, type SelectProps } from './controls.tsx';
import type { PlayerProps } from './player.ts';

export function SetupPanel({ player }: PlayerProps): JSX.Element {
  const [isExpanded, setExpanded] = useState(false);
  const { words } = player;
  const { setup, run } = player.playground;
  const { main, bugs, guarantees } = choicesFor(setup);
  const texts = modelTexts(run.plan.model, player.language);
  const bug = bugs.find(({ name }) => name === setup.bug);
  return (
    <section class="setup" aria-label={words.setup}>
      <div class="line">
        <Choice
          label={words.model}
          value={setup.model}
          values={models.map(({ name }) => name)}
          onChange={(name) => player.configure(defaultSetup(name))}
        />
        <Choice
          label={words.nodes}
          value={setup.nodes}
          values={upTo(sessionLimits.nodes)}
          onChange={(nodes) => player.configure(withNodes(setup, nodes))}
        />
        {main.map((option) => (
          <ModelOption key={option.name} player={player} option={option} />
        ))}
        <Choice
          label={words.bug}
          value={setup.bug ?? ''}
          values={['', ...bugs.map(({ name }) => name)]}
          nameOf={(name) => name || words.none}
          onChange={(name) => player.configure(withBug(setup, name))}
        />
        <Choice
          label={words.check}
          value={setup.guarantee ?? ''}
          values={['', ...guarantees]}
          nameOf={(name) => name || words.itsClaim}
          onChange={(name) => player.configure(withGuarantee(setup, name))}
        />
        <button aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          {words.more}
        </button>
      </div>
      <p class={bug ? 'note planted' : 'note'}>{capitalised(bug ? texts.bug(bug) : texts.summary)}.</p>
      {isExpanded && <FurtherOptions player={player} />}
    </section>
  );
}

function FurtherOptions({ player }: PlayerProps): JSX.Element {
  const { words } = player;
  const { setup, run } = player.playground;
  const { further, workloads } = choicesFor(setup);
  return (
    <div class="more">
      <div>
        <Choice
          label={words.workload}
          value={run.plan.workload.name}
          values={workloads}
          onChange={(name) => player.configure(withWorkload(setup, name))}
        />
      </div>
      <div>
        <NumberField
          label={words.seed}
          value={setup.seed}
          onChange={(seed) => player.configure({ ...setup, seed })}
        />
      </div>
      {further.map((option) => (
        <div key={option.name}>
          <ModelOption player={player} option={option} />
          <p class="note">{modelTexts(run.plan.model, player.language).option(option)}</p>
        </div>
      ))}
    </div>
  );
}

function ModelOption({ player, option }: PlayerProps & { readonly option: OptionSpec }): JSX.Element {
  const { setup, run } = player.playground;
  const { name: label } = option;
  const meaning = modelTexts(run.plan.model, player.language).option(option);
  const value = run.plan.config.options[label] ?? option.default;
  const onChange = (chosen: string | number): void =>
    player.configure(withOptions(setup, { [label]: chosen }));
  if (option.type === 'number' && !quorumOptions.includes(label))
    return <NumberField label={label} value={Number(value)} onChange={onChange} />;
  const values = option.type === 'choice' ? option.choices : upTo(setup.nodes);
  return <Choice<string | number> {...{ label, meaning, value, values, onChange }} />;
}

function Choice<Value extends string | number>(
  props: SelectProps<Value> & { readonly meaning?: string },
): JSX.Element {
  return (
    <label title={props.meaning}>
      {props.label}
      <Select {...props} />
    </label>
  );
}

function NumberField({ label, value, onChange }: Omit<SelectProps<number>, 'values'>): JSX.Element {
  return (
    <label>
      {label}
      <input
        type="number"
        value={value}
        onChange={({ currentTarget }) => {
          if (currentTarget.value === '') currentTarget.valueAsNumber = value;
          else onChange(currentTarget.valueAsNumber);
        }}
      />
    </label>
  );
}

function upTo(count: number): readonly number[] {
  return Array.from({ length: count }, (_, at) => at + 1);
}
