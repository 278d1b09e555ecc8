/** `sim` with programs that run in the guest for Linux executables. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, readlinkSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../../../harness/base/orElse.ts';
import type { SimResult } from '../../../../harness/campaign/result.ts';
import { runCommand, startCommand } from '../../../command.ts';
import { itLong } from '../../../depth.ts';
import { processesWith } from '../../../e2e/processes.ts';
import { eventually } from '../../../eventually.ts';
import { storedFailure } from '../../../failures/stored.ts';
import { needs } from '../../../programs.ts';
import { missingFor, withMain } from '../../guests/native/running.ts';
import { withFiles } from '../../guests/python/running.ts';

const flags = ['--seed', '1', '--jobs', '1'];

/** A Maelstrom node that generates unique ids. `onRequest` is a statement in C. */
function withIdServer<T>(
  onRequest: string,
  use: (args: readonly string[], folder: string) => Promise<T>,
): Promise<T> {
  const body = String.raw`
    char line[999], from[9], to[9];
    for (int id; fgets(line, sizeof line, stdin);) {
      sscanf(strstr(line, "\"src\":") + 7, "%[^\"]", from);
      sscanf(strstr(line, "\"dest\":") + 8, "%[^\"]", to);
      int isInit = strstr(line, "\"init\"") != NULL, request = atoi(strstr(line, "\"msg_id\":") + 9);
      getrandom(&id, sizeof id, 0);
      if (!isInit) ${onRequest};
      dprintf(1, "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%d,\"id\":%d}}\n",
              to, from, isInit ? "init" : "generate", request, id);
    }`;
  return withMain(body, ({ folder }) =>
    use(
      [
        'sim',
        '--maelstrom',
        join(folder, 'main'),
        '--workload',
        'unique-ids',
        '--out',
        join(folder, 'runs'),
        ...flags,
      ],
      folder,
    ),
  );
}

describe('sim with a compiled program', () => {
  before(async function () {
    needs(this, await missingFor());
  });

  it('passes a correct one, and says what it cannot see', () =>
    withIdServer('', async (args) => {
      const { code, stdout } = await runCommand([
        ...args,
        '--seeds',
        '2',
        '--time-limit',
        '2',
        '--rate',
        '20',
      ]);
      assert.equal(code, 0, stdout);
      assert.match(stdout, /a race between two calls/);
    }));

  itLong('finds a repeated id, shrinks the failure, and replays it', () =>
    withIdServer('id = 7', async (args) => {
      const search = '--seeds 1 --nodes 1 --faults none --time-limit 1 --rate 10 --json'.split(' ');
      const [found] = (JSON.parse((await runCommand([...args, ...search])).stdout) as SimResult).failures;
      assert.equal(found?.shrunk?.operations, 2);
      const { stdout } = await runCommand(['sim', '--replay', found.folder!, '--no-store', '--json']);
      assert.equal((JSON.parse(stdout) as SimResult).failures[0]?.explanation, found.shrunk.explanation);
    }),
  );

  it('shows the bug of a submission', () =>
    withFiles({}, async (out) => {
      const search = {
        submission: 'test/submissions/counter-c-wrong',
        faults: 'kill',
        seed: 1,
        seeds: 2,
        out,
      };
      const { failures } = await storedFailure('forgetful-counter', search);
      assert.notEqual(failures[0]!.kind, 'crash');
    }));

  itLong('finds the bug of a submission, and replays it', () =>
    withFiles({}, async (out) => {
      const sim = ['sim', '--out', out, '--json'];
      const search = [
        '--submission',
        'test/submissions/counter-c-wrong',
        '--faults',
        'kill',
        '--seeds',
        '2',
        '--no-shrink',
      ];
      const [found] = (JSON.parse((await runCommand([...sim, ...search, ...flags])).stdout) as SimResult)
        .failures;
      assert.notEqual(found!.kind, 'crash');
      const [again] = (
        JSON.parse((await runCommand([...sim, '--replay', found!.folder!])).stdout) as SimResult
      ).failures;
      assert.equal(again?.explanation, found!.unshrunk?.explanation);
    }),
  );

  it('reports a failure that does not repeat, and stores it whole', function () {
    needs(this, readFileSync('/proc/cpuinfo', 'utf8').includes(' rdrand') ? [] : ['RDRAND']);
    return withIdServer('{ __asm__("rdrand %0" : "=r"(id)); return dprintf(2, "%d", id); }', async (args) => {
      const { code, stdout, stderr } = await runCommand([...args, '--seeds', '1']);
      assert.equal(code, 1, stderr);
      assert.match(stdout, /Seed 1, not shrunk[^]*did not repeat/);
    });
  });

  itLong('reports a replayed failure that does not repeat', function () {
    needs(this, readFileSync('/proc/cpuinfo', 'utf8').includes(' rdrand') ? [] : ['RDRAND']);
    const onRequest = `{
      if (access(strcat(strcpy(line, argv[0]), ".c"), F_OK)) __asm__("rdrand %0" : "=r"(id));
      return dprintf(2, "%d", id);
    }`;
    return withIdServer(onRequest, async (args, folder) => {
      const { stdout } = await runCommand([...args, '--seeds', '1', '--no-shrink', '--json']);
      const [found] = (JSON.parse(stdout) as SimResult).failures;
      rmSync(join(folder, 'main.c'));
      const replayed = await runCommand(['sim', '--replay', found!.folder!, '--out', folder]);
      assert.equal(replayed.code, 1, replayed.stderr);
      assert.match(replayed.stdout, /did not repeat/);
    });
  });

  it('does not blame a program whose process is killed from outside', () =>
    withIdServer('', async (args, folder) => {
      const { ended } = startCommand([...args, '--seeds', '6']);
      const killIfTraced = (pid: number): boolean =>
        /TracerPid:\s[1-9]/.test(readFileSync(`/proc/${pid}/status`, 'utf8')) && process.kill(pid, 'SIGKILL');
      await eventually('a node is killed', () =>
        processesWith(folder).some(({ pid }) => orElse(() => killIfTraced(pid), false)),
      );
      const { code, stderr } = await ended;
      assert.equal(code, 0, stderr);
    }));

  it('leaves no process or folder when its worker is killed', () =>
    withIdServer('', async (args, folder) => {
      const { child, ended } = startCommand([...args, '--seeds', '100000']);
      let scratch = '';
      let worker = 0;
      const inspect = (pid: number): boolean => {
        [scratch = ''] = /.*\/ordeal-native-\w+/.exec(readlinkSync(`/proc/${pid}/cwd`)) ?? [];
        worker = Number(/TracerPid:\s(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]);
        return scratch !== '' && worker > 0;
      };
      try {
        await eventually('a node runs', () =>
          processesWith(folder).some(({ pid }) => orElse(() => inspect(pid), false)),
        );
        process.kill(worker, 'SIGKILL');
      } finally {
        child.kill('SIGKILL');
      }
      await ended;
      await eventually('nothing is left', () => !existsSync(scratch) && processesWith(scratch).length === 0);
    }));
});
