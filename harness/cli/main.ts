/**
 * The command line, and the only composition root: `npm run jepsen|sim|node|cluster -- …` and `npx ordeal …` come here;
 * `check` has a program of its own (checkMain.ts).
 */
import { relative } from 'node:path';
import { projectFile } from '../build/projectFile.ts';
import { runCommandLine } from './commandLine.ts';
import { commandNamed, commandNames } from './commands.ts';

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
  npm run jepsen -- --model raft               test the reference Raft under faults
  npm run jepsen -- --submission my-program    test your own program
  npm run check -- history.edn                 check a recorded history
  npm run sim -- --model raft --seeds 1000     simulate a thousand runs
  npm run jepsen -- --help                     show the flags of a command

Manual: ${relative('.', projectFile('README.md'))}
`;
}

runCommandLine({ commandNamed, overview });
