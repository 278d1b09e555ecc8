/** Plays the rows of a stage as the schedule of one run, and collects what the witnesses noted. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { simulatePlan } from '../../harness/campaign/trials/trial.ts';
import { planTrial } from '../../harness/campaign/trials/trialPlan.ts';
import { openCampaign } from '../../harness/campaign/workers.ts';
import { nsPerMs, type Op } from '../../harness/contract/event.ts';
import type { ScheduleEntry } from '../../harness/contract/schedule.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { Trace } from '../../harness/simulator/trace.ts';
import { ProgramSimulator } from '../../harness/guests/simulateProgram.ts';
import { runCommand } from '../command.ts';
import { simulatePlanOn } from '../harness/campaign/inProcess.ts';
import { Episode, Testimony, type Note, type Span } from './episode.ts';
import { guests, type Runtime, type Stage } from './table.ts';

interface Settings {
  readonly submission: string;
  readonly rules: string;
  readonly schedule: string;
  readonly timeLimit: number;
  readonly guarantee: string;
  readonly concurrency: number;
  readonly rate: number;
}

const warmUpMs = 1000;
/** Real processes need time to stop and to start, so their faults and the pauses between them are this much longer. */
const realSlackMs = 600;

/** For each row, a function that gives its episode, or throws if its fault did not happen. */
export function play(stage: Stage, runtime: Runtime): Promise<readonly (() => Episode)[]> {
  const { rows, program } = stage;
  const isSimulated = guests.includes(runtime);
  const slackMs = isSimulated ? 0 : realSlackMs;
  const faultMs = stage.faultMs + slackMs;
  const periodMs = faultMs + stage.calmMs + slackMs;
  const dueMs = (id: number): number => warmUpMs + id * periodMs;
  const entries = rows.map(({ fault, params }, id): ScheduleEntry => ({
    id,
    fault,
    params,
    atMs: dueMs(id),
    durationMs: faultMs,
    seed: `${id}`,
  }));
  return withTemporaryFolder('ordeal-witness-', async (folder) => {
    const env = { ID: '{id}', PORT: '{port}', PEERS: '{peers}', DATA: '{dataDir}', ...stage.env };
    const isPython = runtime === 'python' || runtime === 'native';
    const settings: Settings = {
      submission: 'test/witness/program',
      rules: JSON.stringify({
        env,
        ...(isPython && { run: ['python3', 'witness.py'] }),
        ...(program !== 'raft' && program),
      }),
      schedule: join(folder, 'schedule.json'),
      timeLimit: Math.ceil(dueMs(rows.length) / 1000),
      guarantee: 'convergence',
      concurrency: 1,
      rate: 2,
    };
    writeFileSync(settings.schedule, JSON.stringify(entries));
    const simulate = program === 'raft' ? ofRaft : inVirtualTime;
    const testimony = await (isSimulated
      ? simulate(settings, runtime)
      : onProcesses(settings, runtime, folder));
    return entries.map((entry) => () => new Episode(testimony, entry, dueMs(entry.id + 1)));
  });
}

/** The whole lines that hold one. */
function objectsIn<Line>(text: string): readonly Line[] {
  const lines = text.split('\n').filter((line) => line.startsWith('{') && line.endsWith('}'));
  return lines.map((line) => JSON.parse(line) as Line);
}

/** `zeroMs` is what the witness's clock showed when the history began. */
function notesIn(node: string, output: string, zeroMs: number): readonly Note[] {
  return objectsIn<Note>(output).map((note) => {
    const { ms, sentMs } = note;
    return { ...note, node, ms: ms - zeroMs, ...(sentMs !== undefined && { sentMs: sentMs - zeroMs }) };
  });
}

/** With a fixed latency, the simulated network does nothing but what the schedule says. */
const calmNetwork = { latency: '1ms' };

async function inVirtualTime(settings: Settings, guest: Runtime): Promise<Testimony> {
  const { campaign, program } = await openCampaign({
    ...settings,
    ...calmNetwork,
    native: guest === 'native',
  });
  const simulator = new ProgramSimulator(program!);
  const trace = new Trace();
  try {
    const { history, failure } = await simulatePlanOn(simulator, planTrial(campaign, 1), trace);
    if (failure !== null) throw new Error(failure.explanation);
    const logs = trace.recorded().logs.filter(({ stream }) => stream === 'stdout');
    const last = logs.findLast(({ text }) => objectsIn(text).length > 0)!;
    const zeroMs = notesIn(last.node, last.text, 0)[0]!.ms - last.timeNs / nsPerMs;
    return new Testimony(
      history,
      logs.flatMap(({ node, text }) => notesIn(node, text, zeroMs)),
    );
  } finally {
    await simulator.close();
  }
}

/** Only Raft changes its members. A node that follows the leader shows that by its responses. */
async function ofRaft({ schedule, timeLimit, concurrency, rate }: Settings): Promise<Testimony> {
  const { campaign } = await openCampaign({
    model: 'raft',
    nodes: 5,
    schedule,
    timeLimit,
    concurrency,
    rate,
    ...calmNetwork,
  });
  const trace = new Trace();
  const { history } = simulatePlan(planTrial(campaign, 1), trace);
  const replicating = trace
    .recorded()
    .messages.filter(({ message }) => /append/i.test(JSON.stringify(message)));
  const notes = replicating.map(({ from, to, timeNs }) => ({
    saw: 'ping',
    node: to,
    peer: from,
    ms: timeNs / nsPerMs,
  }));
  return new Testimony(history, notes);
}

const networkFlags: Readonly<Partial<Record<Runtime, readonly string[]>>> = {
  links: ['--network', 'links'],
  namespaces: ['--network', 'netns'],
  sandbox: ['--network', 'netns', '--sandbox'],
};

/** Through the command, because only that enters namespaces of its own before it configures their network. */
async function onProcesses(settings: Settings, runtime: Runtime, out: string): Promise<Testimony> {
  const { submission, rules, schedule, timeLimit, guarantee, concurrency } = settings;
  const { stdout, stderr } = await runCommand([
    ...['jepsen', submission, '--rules', rules, '--schedule', schedule, '--guarantee', guarantee],
    ...['--time-limit', String(timeLimit), '--concurrency', String(concurrency), '--rate', '20'],
    ...['--seed', '1', '--out', out, ...networkFlags[runtime]!],
  ]);
  const folder = join(out, 'latest');
  if (!existsSync(join(folder, 'history.jsonl'))) throw new Error(stdout + stderr);
  const textOf = (...path: string[]): string => readFileSync(join(folder, ...path), 'utf8');
  const history = objectsIn<Op>(textOf('history.jsonl'));
  const notesFrom = (zeroMs: number): readonly Note[] =>
    readdirSync(join(folder, 'nodes'))
      .filter((name) => /^n\d$/.test(name))
      .flatMap((node) => notesIn(node, textOf('nodes', node, 'stdout.log'), zeroMs));
  const [leastMs, mostMs] = zeroBetween(history, notesFrom(0));
  return new Testimony(history, notesFrom((leastMs + mostMs) / 2), (mostMs - leastMs) / 2);
}

/** What the witnesses' clock may have shown when the history began. Each write was noted between its request and its response. */
function zeroBetween(history: readonly Op[], notes: readonly Note[]): Span {
  const writes = notes.filter(({ saw }) => saw === 'write');
  const leadsAt = (type: Op['type']): readonly number[] =>
    history.flatMap((op) => {
      const isWrite = op.type === type && op.f === 'write';
      const note = isWrite && writes.find(({ key, value }) => key === op.key && value === op.value);
      return note ? [note.ms - op.timeNs / nsPerMs] : [];
    });
  return [Math.max(...leadsAt('ok')), Math.min(...leadsAt('invoke'))];
}
