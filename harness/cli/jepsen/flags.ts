/** The flags of `jepsen`, and the settings of a run that they make. Defaults belong to the engine; help only mentions them. */
import { Option, type Command } from 'commander';
import type { RunSettings } from '../../contract/runOptions.ts';
import { faultsDefault, usualFaults } from '../../faults/index.ts';
import { situationSecondsMin } from '../../faults/situationEntries.ts';
import { runDefaults } from '../../results/repro.ts';
import {
  addMaelstromAliases,
  concurrencyFlag,
  isMaelstromAlias,
  maelstromFlags,
  nodesFlag,
} from '../maelstromFlags.ts';
import { modelFlags } from '../modelFlags.ts';
import { argumentSettings } from '../pathArgument.ts';
import { reporterFlag } from '../reporters.ts';
import { addAlias, addFlags, commonFlags, flag } from '../sharedFlags.ts';

/** Flags that are not settings themselves. */
const otherFlags = new Set(['json', 'reporter', 'language', 'repeat', 'item']);

export function addRunFlags(command: Command): Command {
  const { concurrency, rate, timeLimitSeconds } = runDefaults;
  const addedFaults = usualFaults(true).filter((fault) => !faultsDefault.includes(fault));
  addFlags(command, {
    [commonFlags]: [
      ...modelFlags(),
      flag('system'),
      flag('test'),
      flag('faults', {
        byDefault: `${faultsDefault.join()}, if the system claims to survive them. From ${situationSecondsMin} s on, built-in models add ${addedFaults.join()}`,
      }),
      flag('time-limit', { byDefault: `${timeLimitSeconds}s` }),
      flag('seed'),
      flag('seeds', { help: 'try n seeds, and stop at the first violation' }),
    ],
    'System under test:': [
      flag('submission', { byDefault: 'the nearest submission.json' }),
      flag('manifest'),
      flag('rules'),
      flag('item'),
      nodesFlag(),
    ],
    'Workload:': [
      flag('workload'),
      flag('guarantee', { byDefault: 'what the system claims' }),
      concurrencyFlag(concurrency),
      flag('rate', { byDefault: rate }),
    ],
    'Faults and network:': [
      flag('fault-interval', { help: 'mean time between random faults, which then replace the situations' }),
      flag('torn-writes'),
      new Option('--host-faults', 'allow faults on the hosts that your test lists'),
      flag('schedule'),
      flag('latency'),
      new Option(
        '--network <kind>',
        'links (proxies), netns (namespaces) or, for databases, loopback (default: links; netns for databases)',
      ),
      flag('sandbox', { help: 'isolate each node and limit its resources; needs --network netns' }),
    ],
    'Maelstrom:': maelstromFlags(),
    'Output:': [
      flag('out', { byDefault: 'runs' }),
      reporterFlag(),
      flag('json', { help: "print results.json, with the run folder's path added" }),
    ],
  });
  addAlias(command, '--repeat', 'seeds');
  return addMaelstromAliases(command);
}

/** Returns only the flags that the user typed, so that a challenge or a submission can supply the rest. */
export function settingsIn(command: Command): RunSettings {
  const typed = Object.entries(command.opts()).filter(
    ([name]) =>
      command.getOptionValueSource(name) === 'cli' && !otherFlags.has(name) && !isMaelstromAlias(name),
  );
  const { seeds, ...settings }: RunSettings & { readonly seeds?: number } = Object.fromEntries(typed);
  return { ...settings, ...(seeds !== undefined && { repeat: seeds }), ...argumentSettings(command) };
}
