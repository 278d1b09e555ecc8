/** The registry of machines: what a model with a log can replicate (`--set machine=NAME`). */
import { OptionsError } from '../kernel/options.ts';
import type { OptionSpec, OptionValues } from '../kernel/model.ts';
import { keyValueRoutes } from './http.ts';
import { KeyValueMachine, type KeyValues } from './keyValue.ts';
import type { StateMachine } from './machine.ts';
import type { MachineRoute, Operation, Query } from './requests.ts';
import { loadSqlite } from './sql/databases.ts';
import { sqlRoute } from './sql/http.ts';
import { SqlMachine, warmUp, type SqlState } from './sql/sqlMachine.ts';

export type MachineName = 'kv' | 'sql';

export type { Operation, Query };
export type MachineState = KeyValues | SqlState;
export type Machine = StateMachine<Operation, Query, MachineState>;

export const machineOption = {
  name: 'machine',
  type: 'choice',
  choices: ['kv', 'sql'],
  default: 'kv',
  isKept: true,
  meaning:
    'the replicated state machine: a key–value store, or SQLite (POST /sql; workloads register, bank, session, leader)',
} as const satisfies OptionSpec;

/** The machine that a node with these options has; only of models with a log. */
export function machineOf(options: OptionValues): MachineName {
  return options[machineOption.name] === 'sql' ? 'sql' : 'kv';
}

/** The options, unless they ask for what there is not. Throws `OptionsError`. */
export function checkedMachine(options: OptionValues): OptionValues {
  if (machineOf(options) === 'sql' && options['proxy'] === 'on')
    throw new OptionsError([
      'proxies support only the key–value store: machine=sql cannot be combined with proxy=on',
    ]);
  return options;
}

/** What must be loaded before a machine of this name is made. */
export async function prepareMachine(name: MachineName): Promise<void> {
  if (name !== 'sql') return;
  await loadSqlite();
  warmUp();
}

export interface MachineSettings {
  readonly name: MachineName;
  /** All that an operation does happens, or nothing (not so: a planted bug of the relational machine). */
  readonly isAtomic: boolean;
}

/** A machine in a state that one of that name has saved, or in its first one. */
export function createMachine({ name, isAtomic }: MachineSettings, state: MachineState | null): Machine {
  return name === 'sql'
    ? new SqlMachine(state as SqlState | null, { isAtomic })
    : new KeyValueMachine((state ?? []) as KeyValues);
}

/** The client routes of a machine. */
export function routesOfMachine(name: MachineName): readonly MachineRoute[] {
  return name === 'sql' ? [sqlRoute] : keyValueRoutes;
}

/** The client routes of all machines: a node refuses those of the machines that it has not. */
export const machineRoutes: readonly MachineRoute[] = [...keyValueRoutes, sqlRoute];
