/**
 * The data folder with which a server starts, such as the one that `initdb` makes. It costs as much as many seeds, so a campaign
 * makes it once, and each seed gets a copy. The command is simulated too, so that a replay starts from the same bytes.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createPrng } from '../base/prng.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { storedPhrase } from '../contract/messages/stored.ts';
import { Scheduler } from '../simulator/scheduler.ts';
import { threadsMax, Unsupported, type Launch, type Machine } from './machine.ts';
import { native } from './native/language.ts';
import type { NativeGuest } from './native/nativeGuest.ts';
import { copyEntries } from './nodeFiles.ts';
import type { Sockets } from './sockets/sockets.ts';
import { dataDirectory, epochMs } from './virtualProcess.ts';

export interface DataRecipe extends Pick<Launch, 'dropsRoot'> {
  /** It runs in an empty data folder, without a network. */
  readonly command: readonly string[];
  /** That of the program. */
  readonly folder: string;
}

/** In virtual time. The command starts this long before the runs do. */
const limitMs = 600_000;
const pollMs = 100;

/** Returns a folder in `shared`, which all workers of a campaign have in common. Throws Unsupported. */
export async function firstDataOf(recipe: DataRecipe, shared: string): Promise<string> {
  const folder = join(shared, createHash('sha256').update(JSON.stringify(recipe)).digest('hex'));
  // Whoever creates it does the work. If that worker dies, the campaign ends.
  const draft = `${folder}-draft`;
  while (!existsSync(folder)) {
    if (mkdirSync(draft, { recursive: true }) === undefined) {
      await sleep(pollMs);
      continue;
    }
    try {
      if (existsSync(folder)) break;
      await make(recipe, join(draft, 'data'));
      renameSync(join(draft, 'data'), folder);
    } finally {
      rmSync(draft, { recursive: true, force: true });
    }
  }
  return folder;
}

async function make({ command, folder, dropsRoot }: DataRecipe, target: string): Promise<void> {
  const launch = { ...native.parse(command, folder)!, subfolder: dataDirectory, dropsRoot };
  const create = await native.load(launch.script, { command, folder, runsInPlace: true, env: {} });
  const scheduler = new Scheduler();
  let ending: Phrase | undefined;
  const guest = create(
    loneMachine(launch, folder, scheduler, (how) => {
      ending = how;
      guest.ended();
    }),
  ) as NativeGuest;
  const isBusy = (): boolean => ending === undefined && scheduler.nowUs < 1000 * limitMs;
  try {
    guest.isMeantToEnd = true;
    guest.endInput();
    guest.run();
    while (isBusy()) if (!scheduler.step()) break;
    if (guest.exitStatus !== 0)
      throw new Unsupported(message('own.first-data', { how: ending ?? message('own.never-ended') }));
    copyEntries(guest.dataFolder, target);
  } finally {
    guest.ended();
    await create.close?.();
  }
}

function loneMachine(
  launch: Launch,
  folder: string,
  scheduler: Scheduler,
  onEnd: (how: Phrase) => void,
): Machine {
  const unsupported = (feature: string): never => {
    throw new Unsupported(feature);
  };
  const refuse = (): never => unsupported('sockets');
  const noNetwork: Sockets = {
    address: '127.0.0.1',
    lookUp: refuse,
    listen: refuse,
    connect: refuse,
    bind: refuse,
    isHeld: refuse,
    isUnreachable: refuse,
  };
  const ignore = (): void => undefined;
  return {
    ...launch,
    env: {},
    hostname: 'n1',
    pid: 100,
    preempts: false,
    tracesLines: false,
    losesPower: false,
    incarnation: 1,
    hasNewDisk: true,
    hasEndlessInput: false,
    workingDirectory: folder,
    prng: createPrng('first-data'),
    files: () => unsupported('files'),
    sockets: () => noNetwork,
    losesPowerAtCall: () => false,
    monotonicUs: () => scheduler.nowUs,
    wallMs: () => epochMs - limitMs + scheduler.nowUs / 1000,
    schedule: (delayUs, run) => scheduler.after(delayUs, run),
    isRead: () => false,
    write: ignore,
    note: ignore,
    countCalls: ignore,
    awaitImmediates: ignore,
    exit: (why) => onEnd(storedPhrase(why)),
    exceeded: (_, why) => onEnd(why),
    tooManyThreads: () => onEnd(message('thread-limit', { limit: threadsMax })),
    abort(error) {
      throw error;
    },
    unsupported,
  };
}
