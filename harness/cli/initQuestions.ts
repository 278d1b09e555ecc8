/** What `ordeal init` asks on a terminal, and what it says instead without one. */
import { createInterface } from 'node:readline/promises';
import { Interrupted, UsageError } from '../contract/exit.ts';
import {
  offeredModels,
  Project,
  promiseOf,
  suggestionIn,
  type Conclusion,
  type InitSettings,
  type Suggestion,
} from '../init/index.ts';
import type { ReplyFacts } from '../contract/protocol.ts';
import { shellQuote } from '../text/shellQuote.ts';
import type { Language } from '../contract/language.ts';
import { joined, message, phraseIn, type Phrase } from '../contract/messages/index.ts';
import { spelled } from './spelling.ts';

export type Ask = (question: Phrase) => Promise<string>;

const runExample = 'python3 node.py {port} {peerPorts}';

/** `subject` names the program in an `init` command. Throws UsageError or Interrupted. */
export async function completed(
  folder: string,
  given: InitSettings,
  language: Language,
  subject: string = shellQuote(folder),
): Promise<InitSettings> {
  if (canStart(given) && (given.model !== undefined || !process.stdin.isTTY)) return given;
  if (!process.stdin.isTTY)
    throw new UsageError(message('init.needs-commands', { advice: startAdvice(folder, subject) }));
  return onTerminal(language, (ask) => interview(folder, given, language, ask));
}

const replyShownMax = 300;

/** Each fact as its flag, beside a reply that it was taken from. */
export function factNotes({ facts = [] }: Conclusion): readonly Phrase[] {
  return facts.map(({ name, pattern, reply, isSure }) =>
    message(isSure ? 'init.fact' : name === 'missing' ? 'init.guessed-missing' : 'init.unsure-fact', {
      flag: `--${name} ${shellQuote(pattern)}`,
      reply: JSON.stringify(reply.slice(0, replyShownMax)),
    }),
  );
}

/** An empty answer confirms the proposal. Throws Interrupted. */
export function askFacts(unsure: NonNullable<Conclusion['unsure']>, language: Language): Promise<ReplyFacts> {
  return onTerminal(language, async (ask) => {
    const facts: Record<string, string> = {};
    for (const { name, pattern } of unsure)
      facts[name] = (await ask(message('init.ask-fact', { name, pattern }))) || pattern;
    return facts;
  });
}

async function onTerminal<Answers>(
  language: Language,
  converse: (ask: Ask) => Promise<Answers>,
): Promise<Answers> {
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  // Unlike `question`, this keeps the lines of a pasted block.
  const lines = terminal[Symbol.asyncIterator]();
  try {
    return await converse(async (question) => {
      if (question !== '') process.stderr.write(`${phraseIn(question, language)}\n`);
      terminal.prompt();
      const line = await lines.next();
      if (line.done === true) throw new Interrupted(message('init.interrupted'));
      return line.value.trim();
    });
  } finally {
    terminal.close();
  }
}

function canStart({ run, start, compose }: InitSettings): boolean {
  return (run ?? start ?? compose) !== undefined;
}

function startAdvice(folder: string, subject: string): Phrase {
  const suggestion = suggestionIn(new Project(folder));
  const command = `  ${spelled('npm run init --')} ${subject}`;
  if (suggestion === undefined)
    return message('init.give-commands', {
      command: `${command} --start 'node kv.js 5001' --start 'node kv.js 5002'`,
    });
  const flags = stepsOf(suggestion).map(([flag, text]) => `--${flag} ${shellQuote(text)}`);
  return message('init.check-commands', {
    file: suggestion.file,
    command: [command, ...flags].join(' \\\n    '),
  });
}

function stepsOf(suggestion: Suggestion): readonly (readonly [flag: string, command: string])[] {
  return (['build', 'start', 'client'] as const).flatMap((flag) =>
    [suggestion[flag] ?? []].flat().map((command) => [flag, command] as const),
  );
}

/** Asks only for what the flags leave open. */
export async function interview(
  folder: string,
  given: InitSettings,
  language: Language,
  ask: Ask,
): Promise<InitSettings> {
  const settings = canStart(given) ? given : { ...given, ...(await askCommands(folder, given, ask)) };
  const model = given.model ?? (await askPromise(ask, language));
  return { ...settings, ...(model !== undefined && { model }) };
}

async function askCommands(folder: string, given: InitSettings, ask: Ask): Promise<InitSettings> {
  const found = suggestionIn(new Project(folder));
  if (found !== undefined) {
    const { build = found.build, client = found.client } = given;
    const steps = stepsOf({ ...found, build, client }).map(
      ([flag, command]) => `  ${flag.padEnd(6)}  ${command}`,
    );
    const answer = await ask(message('init.ask-suggested', { file: found.file, steps: steps.join('\n') }));
    if (/^(y|yes|s|s[ií])$/i.test(answer)) return { build, start: found.start, client };
  }
  const start = await askLines(ask, message('init.ask-start'));
  const [first = await ask(message('init.ask-run', { example: runExample }))] = start;
  const build = given.build ?? ((await ask(message('init.ask-build'))) || undefined);
  // A command with placeholders stands for every node.
  if (start.length === 0 || /(?<!\$)\{(id|index|port)\}/.test(first)) return { build, run: first };
  const client = given.client ?? (await askLines(ask, message('init.ask-client')));
  return { build, start, client };
}

async function askLines(ask: Ask, question: Phrase): Promise<readonly string[]> {
  const lines: string[] = [];
  for (let line = await ask(question); line !== ''; line = await ask('')) {
    const before = lines.at(-1)?.endsWith('\\') === true ? lines.pop()!.slice(0, -1) : '';
    lines.push(before + line);
  }
  return lines;
}

async function askPromise(ask: Ask, language: Language): Promise<string | undefined> {
  const names = offeredModels;
  const menu = names.map((name, at) => `  ${at + 1}  ${name.padEnd(15)}  ${promiseOf(name, language)}`);
  let answer = await ask(joined([message('init.ask-promise'), ...menu], '\n'));
  while (answer !== '') {
    const model = names.includes(answer) ? answer : names[Number(answer) - 1];
    if (model !== undefined) return model;
    answer = await ask(message('init.ask-again', { max: names.length }));
  }
  return undefined;
}
