/** Recorded etcd logs (a CAS register, initially null) and their expected verdicts. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { readHistoryFile, recognisedFormat } from '../../history/formats/index.ts';
import type { CasePaths, Work } from './benchCase.ts';
import { checkLevel } from './checking.ts';

/**
 * Checks all `etcd_*.log` files anywhere under the histories folder. If that folder has an EXPECTED.txt, with a line
 * such as `etcd_000.log false` per log, the verdicts are compared with it.
 */
export function recordedLogs({ histories }: CasePaths): Work {
  if (histories === undefined)
    throw new UsageError(
      'the etcd logs are not included with Ordeal: pass their folder with --histories DIR',
    );
  const files = readdirSync(histories, { recursive: true, encoding: 'utf8' })
    .filter((file) => /^etcd_.*\.log$/.test(basename(file)))
    .sort();
  if (files.length === 0) throw new UsageError(`${histories} contains no etcd_*.log files`);
  const expectations = expectedIn(join(histories, 'EXPECTED.txt'));
  const logs = files.map((file) => {
    const path = join(histories, file);
    const { history } = readHistoryFile(path, recognisedFormat(path));
    return { name: basename(file), history };
  });
  return {
    operations: logs.reduce((sum, { history }) => sum + history.operations.length, 0),
    expected: `${logs.length} verdicts as expected`,
    run: () => {
      const wrong = logs.flatMap(({ name, history }) => {
        const found = String(checkLevel('linearizable', 'cas-register', history).valid);
        return found === (expectations.get(name) ?? found) && found !== 'unknown' ? [] : [`${name} ${found}`];
      });
      return wrong.length === 0 ? `${logs.length} verdicts as expected` : wrong.join(', ');
    },
  };
}

function expectedIn(file: string): ReadonlyMap<string, string> {
  if (!existsSync(file)) return new Map();
  const lines = readFileSync(file, 'utf8').split('\n');
  return new Map(
    lines
      .map((line) => line.split(/\s+/))
      .filter(([first = '']) => first !== '' && first !== '#')
      .map(([name = '', verdict = '']) => [name, verdict]),
  );
}
