/** The registry of state machines that the log-based models can replicate (`--set machine=NAME`). */
import { OptionsError } from '../../harness/contract/options.ts';
import type { OptionSpec, OptionValues } from '../../harness/contract/system.ts';
import { keyValueRoutes } from './http.ts';
import { KeyValueMachine, type KeyValues } from './keyValue.ts';
import type { StateMachine } from './machine.ts';
import type { MachineRoute, Operation, Query } from './requests.ts';
import { sqlRoute } from './sql/http.ts';
import { SqlMachine, type SqlState } from './sql/sqlMachine.ts';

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
    'the replicated state machine: a key–value store or SQLite (POST /sql); SQLite supports only the register, bank, session and leader workloads',
} as const satisfies OptionSpec;

/** The state machine that these options select. Applies only to log-based models. */
export function machineOf(options: OptionValues): MachineName {
  return options[machineOption.name] === 'sql' ? 'sql' : 'kv';
}

/** Returns the options, or throws `OptionsError` for an unsupported combination. */
export function checkedMachine(options: OptionValues): OptionValues {
  if (machineOf(options) === 'sql' && options['proxy'] === 'on')
    throw new OptionsError([
      'proxies support only the key–value store: machine=sql cannot be combined with proxy=on',
    ]);
  return options;
}

export interface MachineSettings {
  readonly name: MachineName;
  /** Whether operations are atomic. False only with a planted bug of the SQL machine. */
  readonly isAtomic: boolean;
}

/** Creates a machine from a snapshot, or an empty one if `state` is null. */
export function createMachine({ name, isAtomic }: MachineSettings, state: MachineState | null): Machine {
  return name === 'sql'
    ? new SqlMachine(state as SqlState | null, { isAtomic })
    : new KeyValueMachine((state ?? []) as KeyValues);
}

/** The client routes of a machine. */
export function routesOfMachine(name: MachineName): readonly MachineRoute[] {
  return name === 'sql' ? [sqlRoute] : keyValueRoutes;
}

/** The client routes of all machines. A node rejects requests for a machine that it does not run. */
export const machineRoutes: readonly MachineRoute[] = [...keyValueRoutes, sqlRoute];
