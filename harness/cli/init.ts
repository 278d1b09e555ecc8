/** `ordeal init`: writes a submission.json from a compose file, flags or a few questions, and tries it. */
import { resolve } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { Command, Option } from 'commander';
import { models } from '../../nodes/index.ts';
import { legible } from '../../reports/data/text.ts';
import { namesOf } from '../text/choice.ts';
import { exitCodes, Interrupted, ProgramError, UsageError } from '../contract/exit.ts';
import { runLimits } from '../contract/runOptions.ts';
import { shellQuote } from '../text/shellQuote.ts';
import { manifestToCreate, tryAndWrite } from '../init/init.ts';
import { composeFileIn, draftOf, type InitSettings } from '../init/draft.ts';
import { wholeNumber } from './flagValues.ts';
import { spelled } from './spelling.ts';
import { stopOnSignals } from './stopOnSignals.ts';

type Flags = InitSettings & { readonly force?: boolean };

const runExample = 'python3 node.py --id {id} --port {port} --peers {peerPorts}';
const examples = `
Without --run, it reads the folder's compose file, or asks on a terminal.
Commands may use the placeholders in harness/docs/your-program.md.

Examples:
  npm run init -- my-store
  npm run init -- my-store --model eventual --run 'node store.js {port} {peerPorts}'
  npm run init -- --model raft --build make --run 'ID={id} ./raft' --ports 7001,7002,7003`;

export function initCommand(): Command {
  const list = (text: string): string[] => text.split(',').map((item) => item.trim());
  return new Command('init')
    .description('Create a submission.json for your program, then try a write and a read')
    .argument('[dir]', "the program's folder", '.')
    .option('--model <name>', 'the reference model that your program implements')
    .option('--run <command>', 'command that starts one node')
    .addOption(
      new Option('--compose <file>', "the compose file, relative to the program's folder").conflicts('run'),
    )
    .option('--build <command>', 'command to run once, before the nodes start')
    .option('--nodes <n>', 'cluster size', wholeNumber(...runLimits.nodes))
    .option('--ports <list>', 'ports that your program hard-codes', (text) =>
      list(text).map(wholeNumber(1, 65_535)),
    )
    .option('--hosts <list>', 'hosts that your program hard-codes', list)
    .option('--in-memory', 'the program loses its data in a crash')
    .option('--force', 'overwrite an existing submission.json')
    .addHelpText('after', examples)
    .action(init);
}

async function init(folder: string, flags: Flags): Promise<void> {
  const file = manifestToCreate(folder, flags.force === true);
  const compose = flags.run === undefined ? (flags.compose ?? composeFileIn(folder)) : undefined;
  const draft = draftOf(
    folder,
    compose === undefined ? await promptForMissing(flags) : { ...flags, compose },
  );
  const note = (line: string): void => void process.stderr.write(`${legible(line)}\n`);
  if (compose !== undefined) note([`read ${compose}`, ...draft.notes].join('\n  '));
  note(`writing ${file}, and trying a write and a read`);
  const stop = stopOnSignals(() => note('stopping'));
  const result = await tryAndWrite(folder, draft, stop.signal).finally(() => stop.release());
  const { manifest, failure, adapter } = result;
  const notes = result.notes.map((line) => `  ${line}`);
  // Hard-coded ports can be partitioned only in namespaces, which hosts turn on.
  const network = manifest.ports === undefined || manifest.hosts !== undefined ? '' : ' --network netns';
  const command = `${spelled('npm run jepsen --')} --submission ${shellQuote(folder)}${network}`;
  if (failure !== undefined) {
    const next =
      adapter === undefined
        ? `${file} is untested. Run init again with --force, or edit it and run: ${command}`
        : `Wrote a commented adapter. Fill in ${resolve(folder, adapter)}, then run: ${command}`;
    throw new ProgramError({
      kind: adapter === undefined ? 'start' : 'api',
      explanation: [failure, ...notes, next].join('\n'),
    });
  }
  const lines = [
    `✓ ${manifest.name} started, and responded to a write and a read`,
    ...notes,
    `next  ${command}`,
  ];
  process.stdout.write(`${legible(lines.join('\n'))}\n`);
  process.exitCode = exitCodes.valid;
}

/** Prompts only if a required flag is missing. */
async function promptForMissing(flags: Flags): Promise<InitSettings> {
  const { model, run } = flags;
  if (run !== undefined && (model !== undefined || !process.stdin.isTTY)) return flags;
  if (!process.stdin.isTTY)
    throw new UsageError(
      `--run is required when there is no compose file and stdin is not a terminal. Example: --model eventual --run '${runExample}'`,
    );
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const closed = new AbortController();
  terminal.once('close', () => closed.abort());
  const ask = async (question: string): Promise<string> =>
    (await terminal.question(`${question}\n> `, closed)).trim();
  try {
    const answers = {
      model: model ?? (await ask(`Which model does the program implement? (${namesOf(models)})`)),
      run: run ?? (await ask(`Which command starts one node? For example: ${runExample}`)),
      build: flags.build ?? (await ask('Which command builds it? (Enter for none)')),
      inMemory:
        flags.inMemory ?? !/^y/i.test(await ask('Does a node keep its data when it is killed? (y/N)')),
    };
    const { build, ...rest } = answers;
    return { ...flags, ...rest, ...(build !== '' && { build }) };
  } catch (error) {
    throw closed.signal.aborted ? new Interrupted('interrupted; nothing was written') : error;
  } finally {
    terminal.close();
  }
}
