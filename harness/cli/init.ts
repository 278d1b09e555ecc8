/** `ordeal init`: writes a submission.json from a demonstration, a compose file, flags or a few questions, and tries it. */
import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import { legible } from '../../reports/data/text.ts';
import { exitCodes, ProgramError, UsageError } from '../contract/exit.ts';
import { replyFacts } from '../contract/protocol.ts';
import { loadAdapter } from '../targets/submission/adapter.ts';
import { shellQuote } from '../text/shellQuote.ts';
import {
  composeFileIn,
  demonstratedDraft,
  draftOf,
  isUneditedDraft,
  manifestToCreate,
  resumedDraft,
  tryAndWrite,
  withPastedClient,
  type Draft,
  type Conclusion,
  type InitSettings,
} from '../init/index.ts';
import type { Language } from '../contract/language.ts';
import { commandIn } from '../text/commandIn.ts';
import { joined, message, phrase, phraseIn, withCoded, type Phrase } from '../contract/messages/index.ts';
import { wholeNumber } from './flagValues.ts';
import { askFacts, completed, factNotes } from './initQuestions.ts';
import { commonFlags, flag } from './sharedFlags.ts';
import { spelled } from './spelling.ts';
import { stopOnSignals } from './stopOnSignals.ts';
import { print, printNote } from './terminal.ts';
import { purposes } from './purposes.ts';

type Flags = InitSettings & {
  readonly force?: boolean;
  readonly rubric?: string;
  readonly only?: string;
  readonly language: Language;
};

const examples = `
Without --start or --run, it goes on through the manifest's adapter, reads the
compose file, or asks on a terminal.
--run may use the placeholders in harness/docs/your-program.md.

Examples:
  npm run init -- my-store
  npm run init -- my-store --start 'node kv.js 5001' --start 'node kv.js 5002'
  npm run init -- --start ./cluster.sh --client './kv put a 7; ./kv get a'
  npm run init -- --model eventual --run 'node store.js {port} {peerPorts}'
  npm run init -- --build make --run 'ID={id} ./raft' --ports 7001,7002,7003`;

export function initCommand(): Command {
  const list = (text: string): string[] => text.split(',').map((item) => item.trim());
  const repeated = (text: string, earlier: readonly string[] = []): string[] => [...earlier, text];
  return new Command('init')
    .description(purposes.init)
    .argument('[dir]', "the program's folder", '.')
    .optionsGroup(commonFlags)
    .addOption(
      new Option('--start <command>', 'command with which you start a node or the cluster; repeatable')
        .argParser(repeated)
        .conflicts(['run', 'compose', 'ports', 'hosts']),
    )
    .option('--client <command>', 'commands that write a key, then read it; repeatable', repeated)
    .option('--written <pattern>', 'the reply that acknowledges a write')
    .option('--value <pattern>', "where a reply has the value: 'VALUE (\\S+)'")
    .option('--missing <pattern>', 'the reply to a read of a missing key')
    .addOption(flag('model', { help: 'the reference model that your program implements' }))
    .option('--force', 'overwrite an existing submission.json')
    .optionsGroup('Cluster:')
    .option('--run <command>', 'command with placeholders that starts any one node')
    .addOption(
      new Option('--compose <file>', "the compose file, relative to the program's folder").conflicts('run'),
    )
    .option('--build <command>', 'command to run once, before the nodes start')
    .addOption(flag('nodes'))
    .option('--ports <list>', 'ports that your program hard-codes', (text) =>
      list(text).map(wholeNumber(1, 65_535)),
    )
    .option('--hosts <list>', 'hosts that your program hard-codes', list)
    .option('--in-memory', 'the program loses its data in a crash')
    .optionsGroup('What to grade:')
    .addOption(
      flag('rubric', { help: "draft a submission's description for this rubric, in the sandbox" }).conflicts([
        'model',
        'inMemory',
      ]),
    )
    .option('--only <name>', 'with --rubric: the submission, student or team in the class')
    .addHelpText('after', examples)
    .action(init);
}

async function init(folder: string, { language, rubric, ...flags }: Flags): Promise<void> {
  if (rubric !== undefined) {
    const { initDescription } = await import('./initDescription.ts');
    return initDescription({ ...flags, path: folder, rubric, language }, draftFor);
  }
  if (flags.only !== undefined) throw new UsageError(message('description.only-needs-rubric'));
  const note = (line: Phrase): void => printNote(legible(phraseIn(line, language)));
  const file = manifestToCreate(folder, flags.force === true);
  const compose =
    (flags.run ?? flags.start) === undefined ? (flags.compose ?? composeFileIn(folder)) : undefined;
  const resumed = resumedDraft(file, flags);
  // In the trial, an error would name a copy of the file.
  const { client, protocol } = resumed?.manifest ?? {};
  if (client !== undefined) await loadAdapter(resolve(folder, client));
  if ((protocol ?? flags.client) === undefined && replyFacts.some((name) => name in flags))
    throw new UsageError(message('init.facts-need-client'));
  const settings =
    resumed?.settings ??
    (await completed(folder, { ...flags, ...(compose !== undefined && { compose }) }, language));
  const stop = stopOnSignals(() => note(message('init.stopping')));
  let result: Conclusion;
  try {
    const draft = resumed ?? (await draftFor(folder, settings, note, stop.signal));
    note(message('init.trying', { file }));
    result = await tryAndWrite(folder, draft, language, stop.signal);
  } finally {
    stop.release();
  }
  if (result.unsure === undefined || !process.stdin.isTTY) return report(folder, file, result, language);
  for (const line of factNotes(result)) note(phrase`  ${line}`);
  return init(folder, { language, ...(await askFacts(result.unsure, language)) });
}

/** Throws ProgramError if the manifest does not work yet. */
function report(folder: string, file: string, result: Conclusion, language: Language): void {
  const { manifest, failure } = result;
  const notes = [...factNotes(result), ...result.notes].map((line) => phrase`  ${line}`);
  // Hard-coded ports can be partitioned only in namespaces, which hosts turn on.
  const network = manifest.ports === undefined || manifest.hosts !== undefined ? '' : ' --network netns';
  const command = commandIn(
    `${spelled('npm run jepsen --')} --submission ${shellQuote(folder)}${network}`,
    language,
  );
  if (failure !== undefined) {
    const again = commandIn(`${spelled('npm run init --')} ${shellQuote(folder)}`, language);
    const next = adviceAfter(result, folder, file, again) ?? message('init.untested', { file, command });
    throw new ProgramError(
      withCoded({
        kind: (result.gap ?? result.unsure) === undefined ? 'start' : 'api',
        explanation: joined([failure, ...notes, next], '\n'),
      }),
    );
  }
  const lines = [
    phrase`✓ ${message('init.responded', { name: manifest.name })}`,
    ...notes,
    message('init.next', { command }),
  ];
  print(legible(phraseIn(joined(lines, '\n'), language)));
  process.exitCode = exitCodes.valid;
}

/** How to go on from the manifest. `again` is the command that does so. */
function adviceAfter(result: Conclusion, folder: string, file: string, again: string): Phrase | undefined {
  const { manifest, gap, unsure } = result;
  const forced = `${again} --force`;
  const command = isUneditedDraft(file) ? again : forced;
  if (unsure !== undefined) {
    const flags = unsure.map(({ name, pattern }) => `--${name} ${shellQuote(pattern)}`);
    return message('init.state-facts', { command: [command, ...flags].join(' ') });
  }
  const doctor = `${spelled('npm run doctor --')} ${shellQuote(folder)}`;
  if (manifest.protocol?.write !== undefined && gap === 'operations')
    return message('init.check-facts', { doctor, command });
  if (manifest.client === undefined) return gap && message('init.see-adapters', { file, command: forced });
  // No request was sent, so the adapter is not the cause. Once the manifest is edited, it is no draft any more.
  if (gap === undefined) return message('init.check-start', { file, command: forced });
  return message('init.check-adapter', {
    file: resolve(folder, manifest.client),
    command,
  });
}

async function draftFor(
  folder: string,
  settings: InitSettings,
  note: (line: Phrase) => void,
  signal: AbortSignal,
): Promise<Draft> {
  const { start, compose } = settings;
  if ((start ?? settings.client) !== undefined) note(message('demo.running'));
  const draft = await (start === undefined
    ? withPastedClient(folder, draftOf(folder, settings), signal)
    : demonstratedDraft(folder, settings, signal));
  if (compose !== undefined) note(message('compose.read', { file: compose }));
  for (const line of draft.notes) note(phrase`  ${line}`);
  return draft;
}
