/** What `ordeal init` asks on a terminal, and what it says instead without one. */
import { createInterface } from 'node:readline/promises';
import { Interrupted, UsageError } from '../contract/exit.ts';
import { offeredModels, promiseOf } from '../init/claims.ts';
import { suggestionIn, type Suggestion } from '../init/demonstration/readme.ts';
import type { InitSettings } from '../init/draft.ts';
import { Project } from '../init/project.ts';
import { shellQuote } from '../text/shellQuote.ts';
import { spelled } from './spelling.ts';

export type Ask = (question: string) => Promise<string>;

const runExample = 'python3 node.py {port} {peerPorts}';

/** Throws UsageError or Interrupted. */
export async function completed(folder: string, given: InitSettings): Promise<InitSettings> {
  if (canStart(given) && (given.model !== undefined || !process.stdin.isTTY)) return given;
  if (!process.stdin.isTTY)
    throw new UsageError(`there is no compose file, so init needs --start or --run.\n${startAdvice(folder)}`);
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  // Unlike `question`, this keeps the lines of a pasted block.
  const lines = terminal[Symbol.asyncIterator]();
  try {
    return await interview(folder, given, async (question) => {
      if (question !== '') process.stderr.write(`${question}\n`);
      terminal.prompt();
      const line = await lines.next();
      if (line.done === true) throw new Interrupted('interrupted; nothing was written');
      return line.value.trim();
    });
  } finally {
    terminal.close();
  }
}

function canStart({ run, start, compose }: InitSettings): boolean {
  return (run ?? start ?? compose) !== undefined;
}

function startAdvice(folder: string): string {
  const suggestion = suggestionIn(new Project(folder));
  const command = `  ${spelled('npm run init --')} ${shellQuote(folder)}`;
  if (suggestion === undefined)
    return `Give it the commands with which you start the nodes:\n${command} --start 'node kv.js 5001' --start 'node kv.js 5002'`;
  const flags = stepsOf(suggestion).map(([flag, text]) => `--${flag} ${shellQuote(text)}`);
  return `${suggestion.file} suggests these commands. Check them, then run:\n${[command, ...flags].join(' \\\n    ')}`;
}

function stepsOf(suggestion: Suggestion): readonly (readonly [flag: string, command: string])[] {
  return (['build', 'start', 'client'] as const).flatMap((flag) =>
    [suggestion[flag] ?? []].flat().map((command) => [flag, command] as const),
  );
}

/** Asks only for what the flags leave open. */
export async function interview(folder: string, given: InitSettings, ask: Ask): Promise<InitSettings> {
  const settings = canStart(given) ? given : { ...given, ...(await askCommands(folder, given, ask)) };
  const model = given.model ?? (await askPromise(ask));
  return { ...settings, ...(model !== undefined && { model }) };
}

async function askCommands(folder: string, given: InitSettings, ask: Ask): Promise<InitSettings> {
  const found = suggestionIn(new Project(folder));
  if (found !== undefined) {
    const { build = found.build, client = found.client } = given;
    const steps = stepsOf({ ...found, build, client }).map(
      ([flag, command]) => `  ${flag.padEnd(6)}  ${command}`,
    );
    const answer = await ask([`${found.file} suggests:`, ...steps, 'Run these commands? (y/N)'].join('\n'));
    if (/^y(es)?$/i.test(answer)) return { build, start: found.start, client };
  }
  const start = await askLines(ask, 'Which commands start the nodes? One per line, then an empty line');
  const [first = await ask(`Which command starts any one node? For example: ${runExample}`)] = start;
  const build =
    given.build ?? ((await ask('Which command builds the program? (Enter for none)')) || undefined);
  // A command with placeholders stands for every node.
  if (start.length === 0 || /(?<!\$)\{(id|index|port)\}/.test(first)) return { build, run: first };
  const client =
    given.client ??
    (await askLines(ask, 'Which commands write a key, then read it? (Enter to let init search)'));
  return { build, start, client };
}

async function askLines(ask: Ask, question: string): Promise<readonly string[]> {
  const lines: string[] = [];
  for (let line = await ask(question); line !== ''; line = await ask('')) {
    const before = lines.at(-1)?.endsWith('\\') === true ? lines.pop()!.slice(0, -1) : '';
    lines.push(before + line);
  }
  return lines;
}

async function askPromise(ask: Ask): Promise<string | undefined> {
  const names = offeredModels;
  const menu = names.map((name, at) => `  ${at + 1}  ${name.padEnd(15)}  ${promiseOf(name)}`);
  let answer = await ask(['What does the program promise? (Enter to let init choose)', ...menu].join('\n'));
  while (answer !== '') {
    const model = names.includes(answer) ? answer : names[Number(answer) - 1];
    if (model !== undefined) return model;
    answer = await ask(`Type a name, or a number from 1 to ${names.length}`);
  }
  return undefined;
}
