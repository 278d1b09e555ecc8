/**
 * The CLI's entry point and only composition root, for `npm run jepsen|sim|node|cluster -- …` and `npx --no-install ordeal …`.
 * `check` has its own entry point (checkMain.ts).
 */
import { relative } from 'node:path';
import { projectFile } from '../build/projectFile.ts';
import { runCommandLine } from './commandLine.ts';
import { commandNamed, commandNames } from './commands.ts';
import { intendedFlag } from './guesses.ts';
import { purposes } from './purposes.ts';

/** The top-level `--help`, which lists each command with its description. */
function overview(): string {
  const width = Math.max(...commandNames.map((name) => name.length)) + 2;
  const lines = Object.entries(purposes).map(([name, purpose]) => `  ${name.padEnd(width)}${purpose}`);
  return `Usage: npm run COMMAND -- [path] [options]

Commands:
${lines.join('\n')}

Examples:
  # Describe your program once, then test it under faults
  npm run init -- my-program
  npm run jepsen -- my-program
  # Simulate a thousand runs of the reference Raft
  npm run sim -- --model raft --seeds 1000
  # Check a recorded history
  npm run check -- history.edn
  # Show the flags of a command
  npm run jepsen -- --help

Manual: ${relative('.', projectFile('README.md'))}
`;
}

runCommandLine({ commandNamed, overview, intendedFlag });
