/**
 * The CLI's entry point and only composition root, for `npm run jepsen|sim|node|cluster -- …` and `npx ordeal …`.
 * `check` has its own entry point (checkMain.ts).
 */
import { relative } from 'node:path';
import { projectFile } from '../build/projectFile.ts';
import { runCommandLine } from './commandLine.ts';
import { commandNamed, commandNames } from './commands.ts';

/** The top-level `--help`, which lists each command with its description. */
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
