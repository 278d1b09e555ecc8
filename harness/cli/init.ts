/** `ordeal init`: writes a submission.json from flags or a few questions, and tries it. */
import { createInterface } from 'node:readline/promises';
import { Command } from 'commander';
import { models } from '../../nodes/index.ts';
import { legible } from '../../reports/data/text.ts';
import { namesOf } from '../text/choice.ts';
import { exitCodes, Interrupted, ProgramError, UsageError } from '../contract/exit.ts';
import { runLimits, type RunResult } from '../contract/runOptions.ts';
import { shellQuote } from '../text/shellQuote.ts';
import { draftManifest, manifestToCreate, writeAndTry, type InitSettings } from '../engine/init.ts';
import { wholeNumber } from './flagValues.ts';
import { spelled } from './spelling.ts';
import { stopOnSignals } from './stopOnSignals.ts';

type Flags = Partial<InitSettings> & { readonly force?: boolean };

const runExample = 'python3 node.py --id {id} --port {port} --peers {peerPorts}';
const examples = `
On a terminal, it asks for what is missing. Commands may use the placeholders
in harness/docs/your-program.md.

Examples:
  npm run init -- my-store --model eventual --run 'node store.js {port} {peerPorts}'
  npm run init -- --model raft --build make --run 'ID={id} ./raft' --ports 7001,7002,7003`;

export function initCommand(): Command {
  const list = (text: string): string[] => text.split(',').map((item) => item.trim());
  return new Command('init')
    .description('Create a submission.json for your program, then try a write and a read')
    .argument('[dir]', "the program's folder", '.')
    .option('--model <name>', 'the reference model that your program implements')
    .option('--run <command>', 'command that starts one node')
    .option('--build <command>', 'command to run once, before the nodes start')
    .option('--nodes <n>', 'cluster size', wholeNumber(...runLimits.nodes))
    .option('--ports <list>', 'ports that your program hard-codes', (text) =>
      list(text).map(wholeNumber(1024, 65_535)),
    )
    .option('--hosts <list>', 'hosts that your program hard-codes', list)
    .option('--in-memory', 'the program loses its data in a crash')
    .option('--force', 'overwrite an existing submission.json')
    .addHelpText('after', examples)
    .action(init);
}

async function init(folder: string, flags: Flags): Promise<void> {
  const file = manifestToCreate(folder, flags.force === true);
  const manifest = draftManifest(folder, await promptForMissing(flags));
  const note = (line: string): void => void process.stderr.write(`${legible(line)}\n`);
  note(`writing ${file}, and trying a write and a read`);
  const stop = stopOnSignals(() => note('stopping'));
  const result = await writeAndTry(folder, manifest, {
    signal: stop.signal,
    onFix: (fields) => note(`the program's API differs from the default; trying ${JSON.stringify(fields)}`),
  }).finally(() => stop.release());
  if (stop.signal.aborted) throw new Interrupted(`interrupted before ${file} could be tested`);
  const explanation = failureOf(result);
  if (explanation !== undefined)
    throw new ProgramError({
      kind: result.problem?.kind ?? 'no-answer',
      explanation: `${explanation}\nEdit ${file}, then try again: ${result.repro}`,
    });
  // Hard-coded ports can be partitioned only in namespaces.
  const network = manifest.ports === undefined ? '' : ' --network netns';
  const lines = [
    `✓ ${manifest.name} started, and responded to a write and a read`,
    ...result.warnings.map((warning) => `  ! ${warning}`),
    `next  ${spelled('npm run jepsen --')} --submission ${shellQuote(folder)}${network}`,
  ];
  process.stdout.write(`${legible(lines.join('\n'))}\n`);
  process.exitCode = exitCodes.valid;
}

function failureOf({ problem, valid, reasons, warnings }: RunResult): string | undefined {
  return problem?.explanation ?? (valid === true ? undefined : [...reasons, ...warnings].join('\n  '));
}

/** Prompts only if a required flag is missing. */
async function promptForMissing(flags: Flags): Promise<InitSettings> {
  const { model, run } = flags;
  if (model !== undefined && run !== undefined) return { ...flags, model, run };
  if (!process.stdin.isTTY)
    throw new UsageError(
      `--model and --run are required when stdin is not a terminal. Example: --model eventual --run '${runExample}'`,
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
