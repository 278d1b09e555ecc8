/**
 * A host: the process that loads and runs an isolated program, with the code that the worker would otherwise use. The program may
 * take it over, so the worker trusts nothing that it sends. See README.md.
 */
import { ProgramError } from '../../contract/exit.ts';
import { keepHeapSmall } from '../javascript/heap.ts';
import { javascript } from '../javascript/language.ts';
import { launchOf } from '../languages.ts';
import type { Guest, Machine } from '../machine.ts';
import { PipePair } from '../pipePair.ts';
import { takeLosses } from '../losses.ts';
import { Turns } from '../turns.ts';
import { Watchdog } from '../watchdog.ts';
import { HostedNode, refusedFeature } from './hostedNode.ts';
import { descriptors, type Call, type Loaded, type Programs } from './protocol.ts';
import { WorkerLine } from './workerLine.ts';

const pipes = new PipePair(descriptors.output, descriptors.input);
/** By script. */
const creators = new Map<string, (machine: Machine) => Guest>();
let watchdog: Watchdog | undefined;

async function load(programs: Programs): Promise<void> {
  for (const { origin, precompiled } of programs) {
    const [language, { script }] = launchOf(origin);
    // Python's processes have watchdogs of their own.
    if (language === javascript) watchdog ??= new Watchdog(descriptors.output);
    creators.set(script, await language.load(script, origin, precompiled));
  }
}

function refusalOf(error: unknown): Loaded {
  if (!(error instanceof ProgramError)) return { unsupported: refusedFeature(error) };
  const { kind, explanation, failure } = error.problem;
  return { problem: [kind === 'build' ? 'build' : 'start', explanation, failure?.output ?? ''] };
}

/** A call ends in the turn after the one in which it began, when its promises have settled. */
function serve(first: unknown): Promise<void> {
  const turns = new Turns(watchdog);
  const line = new WorkerLine(pipes, watchdog);
  const nodes = new Map<string, HostedNode>();
  let current: HostedNode | undefined;
  return turns.run(() => {
    if (takeLosses().length > 0) line.emit('lost');
    const call = (current === undefined ? first : line.endCall(current.callEnd)) as Call | undefined;
    if (call === undefined) return false;
    current = nodes.get(call[0]) ?? new HostedNode({ line, turns, creators, watchdog });
    nodes.set(call[0], current);
    current.handle(call);
    return true;
  });
}

async function main(): Promise<void> {
  keepHeapSmall();
  const programs = pipes.exchange('running') as Programs | undefined;
  if (programs === undefined) return;
  const loaded = await load(programs).then((): Loaded => ({}), refusalOf);
  await serve(pipes.exchange(loaded));
}

void main().finally(() => process.exit());
