/**
 * The command line, and the only composition root: `npm run jepsen|sim|node|cluster -- …` and `npx ordeal …` come here;
 * `check` has a program of its own (checkMain.ts).
 */
import { relative } from 'node:path';
import { runCommandLine } from './commandLine.ts';
import { commandNamed, commandNames } from './commands.ts';
import { projectFile } from './ownCommand.ts';

/** What `--help` prints: each command in the words of its own help. */
async function overview(): Promise<string> {
  const names = commandNames.filter((name) => !name.startsWith('bench-'));
  const width = Math.max(...names.map((name) => name.length)) + 2;
  const lines = await Promise.all(
    names.map(async (name) => `  ${name.padEnd(width)}${(await commandNamed(name)).description()}`),
  );
  return `Usage: npm run COMMAND -- [options]

Commands:
${lines.join('\n')}

Examples:
  npm run jepsen -- --model raft                 a cluster under faults, and the verdict
  npm run jepsen -- --model raft --bug ack-before-commit
  npm run jepsen -- --submission my-program      a program of your own; the folder has a submission.json
  npm run check -- runs/latest                   the same history judged again; or FILE, a history of your own
  npm run sim -- --model raft --seeds 1000       a thousand runs in virtual time
  npm run jepsen -- --help                       all flags of a command, with examples

Manual: ${relative('.', projectFile('README.md'))}
`;
}

runCommandLine({ commandNamed, overview });
