/** The flags that say what a run does; the same words for every command that runs something. */
import type { Command } from 'commander';
import { workloads } from '../../../workloads/index.ts';
import { faults, faultsDefault } from '../../faults/index.ts';
import { networkForms } from '../../latency/networks.ts';
import { runDefaults } from '../../run/repro.ts';
import { namesOf } from '../../contract/choice.ts';
import { seconds, wholeNumber } from '../flagValues.ts';
import { addModelFlags, type ModelFlags } from '../modelFlags.ts';

/** Seeds are printed and typed again: nine digits are enough. */
export const seedMax = 999_999_999;

/** How many clients there are at a time, or for each node. */
export type Clients = number | `${number}n`;

/** The flags that say what to run; the same words for every command that runs something. */
export interface PlanFlags extends ModelFlags {
  readonly workload?: string;
  readonly nodes?: number;
  readonly concurrency: Clients;
  readonly rate?: number;
  readonly timeLimit: number;
  readonly faults?: string;
  readonly faultInterval: number;
  readonly schedule?: string;
  readonly seed?: number;
  readonly network: string;
  readonly sandbox?: boolean;
  readonly latency?: string;
  readonly guarantee?: string;
}

/** Adds the flags of `PlanFlags` to a command. */
export function addPlanFlags(command: Command): Command {
  return addModelFlags(command)
    .option(
      '--workload <name>',
      `what clients do (default: the model's first; there are ${namesOf(workloads)})`,
    )
    .option('--nodes <n>', "size of the cluster (default: the model's)", wholeNumber(1, 25))
    .option(
      '--concurrency <n>',
      'clients at a time; 2n: twice as many as there are nodes',
      clients,
      runDefaults.concurrency,
    )
    .option(
      '--rate <n>',
      `operations per second at most, 0 for no limit (default: ${runDefaults.rate})`,
      wholeNumber(0, 1_000_000),
    )
    .option(
      '--time-limit <seconds>',
      'warm-up and faults; recovery, check and report follow',
      seconds(86_400),
      runDefaults.timeLimitSeconds,
    )
    .option(
      '--faults <names>',
      `comma-separated; all: all that the model survives; or none (default: those of ${faultsDefault.join(',')} that the model survives; there are ${namesOf(faults)})`,
    )
    .option(
      '--fault-interval <seconds>',
      'mean time between faults',
      seconds(3600),
      runDefaults.faultIntervalSeconds,
    )
    .option(
      '--schedule <file>',
      'the faults of this file instead of drawn ones: a JSON array of entries, or config.json of a run',
    )
    .option(
      '--seed <n>',
      'repeats the plan of an earlier run (default: random, printed)',
      wholeNumber(0, seedMax),
    )
    .option(
      '--network <kind>',
      'how nodes are connected: links, or netns, where each node has a network namespace of its own and no way out but its links',
      'links',
    )
    .option(
      '--sandbox',
      'hide from each node what it does not need of this machine, and limit its resources; needs --network netns',
    )
    .option(
      '--latency <network>',
      `how long messages travel between nodes, whatever faults add: ${networkForms} (default: no delay)`,
    )
    .option('--guarantee <level>', 'judge against this level instead of the claimed one');
}

function clients(text: string): Clients {
  return /^[1-9]n$/.test(text) ? (text as Clients) : wholeNumber(1, 1000)(text);
}
