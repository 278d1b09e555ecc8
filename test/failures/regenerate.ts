/** `npm run test:failures -- [NAME...]` searches again for these stored failures, or for all, by running the tests that name them. */
import { spawnSync } from 'node:child_process';
import { regenerateVariable, scenarioFolder, storedNames, testFilesNaming } from './names.ts';

/** Returns the exit code. */
function regenerate(names: readonly string[]): number {
  const unknown = names.filter((name) => testFilesNaming(name).length === 0);
  if (unknown.length > 0) {
    process.stderr.write(`no test names ${unknown.join(', ')}\n`);
    return 1;
  }
  const env = { ...process.env, [regenerateVariable]: names.join(',') };
  const tests = spawnSync('npm', ['test', '--', ...names.flatMap(testFilesNaming)], {
    env,
    stdio: 'inherit',
  });
  const format = spawnSync('npm', ['run', '--silent', 'format', '--', scenarioFolder], { stdio: 'inherit' });
  return tests.status === 0 && format.status === 0 ? 0 : 1;
}

const given = process.argv.slice(2);
process.exitCode = regenerate(given.length > 0 ? given : storedNames());
