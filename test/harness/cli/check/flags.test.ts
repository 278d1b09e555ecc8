/** `npm run check` on files with a true/false column that has no role. */
import assert from 'node:assert/strict';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { assertAmbiguous, check, fileIn, rowOf } from './inProcess.ts';

describe('npm run check on files with an unknown true/false column', () => {
  const folder = temporaryFolder();
  /** One operation after another, each by its own client. */
  const table = (names: string, ...rows: readonly string[]): string =>
    fileIn(
      folder(),
      'a.csv',
      [
        `client,${names},start,end`,
        ...rows.map((row, at) => `${at},${row},${2 * at},${2 * at + 1}`),
        '',
      ].join('\n'),
    );
  const meaning = (flags: object): string[] => ['--mapping', JSON.stringify({ flags })];
  const verdict = async (path: string, ...args: readonly string[]): Promise<unknown> =>
    (await rowOf(path, ...args)).valid;

  const seats = (yes: string, no: string, other: string, last = 'ada'): string =>
    table(
      'op,expected,value,won',
      `write,,free,${other}`,
      `cas,free,ada,${yes}`,
      `cas,free,bo,${no}`,
      `read,,${last},${other}`,
    );

  it('does not take a refused cas for a successful one, however the column is written', async () => {
    const spellings = [
      ['true', 'false', ''],
      ['TRUE', 'FALSE', 'FALSE'],
      ['yes', 'no', ''],
      ['1', '0', '0'],
      ['t', '', ''],
    ] as const;
    for (const [yes, no, other] of spellings) {
      await assertAmbiguous(
        /false in column 'won' may mean that an operation was refused/,
        seats(yes, no, other),
      );
      assert.equal(await verdict(seats(yes, no, other), ...meaning({ won: { false: 'refused' } })), true);
      assert.equal(await verdict(seats(yes, no, other), ...meaning({ won: {} })), false);
    }
    await assertAmbiguous(/true in column 'won'/, seats('false', 'true', ''));
  });

  it('reports a violation that no meaning of the column explains', async () => {
    assert.equal(await verdict(seats('true', 'false', '', 'cy')), false);
    assert.equal(
      await verdict(seats('true', 'false', '', 'bo'), ...meaning({ won: { false: 'refused' } })),
      false,
    );
  });

  it('does not pass a cas that was refused although it matched', async () => {
    const path = table('op,expected,value,won', 'write,,1,', 'cas,1,2,true', 'cas,2,3,false', 'read,,3,');
    await assertAmbiguous(/column 'won'/, path);
    assert.equal(await verdict(path, ...meaning({ won: { false: 'refused' } })), false);
  });

  it('does not pass a read that found nothing and shows 0', async () => {
    const reads = (exists: string) =>
      table('op,value,exists', 'put,0,false', 'get,0,true', `get,0,${exists}`);
    await assertAmbiguous(/false in column 'exists'/, reads('false'));
    assert.equal(await verdict(reads('false'), ...meaning({ exists: { false: 'refused' } })), false);
    assert.equal(await verdict(reads('true')), true);
  });

  it('ignores a column that is constant within each operation, or set on reads that returned data', async () => {
    const reads = (name: string, write: string, first: string, last: number) =>
      table(
        `op,value,${name}`,
        `write,1,${write}`,
        `write,2,${write}`,
        `read,2,${first}`,
        `read,${last},false`,
      );
    for (const last of [1, 2]) {
      assert.equal(await verdict(reads('mutates', 'true', 'false', last)), last === 2);
      assert.equal(await verdict(reads('cached', 'false', 'true', last)), last === 2);
    }
    assert.equal(await verdict(table('op,value,rack', 'write,1,0', 'write,2,1', 'read,1,0')), false);
  });

  it('does not take the 0 and 1 of a cas for false and true', async () => {
    const { valid, table: read } = await rowOf(
      table('op,old,new,value', 'write,,,0', 'cas,0,1,', 'cas,1,0,', 'read,,,1'),
    );
    assert.deepEqual([valid, read?.ignoredColumns], [false, []]);
  });

  it('does not count a write that may have failed as acknowledged', async () => {
    const writes = (last: number) =>
      table('op,value,stored', 'write,1,true', 'write,2,false', `read,${last},`);
    await assertAmbiguous(/false in column 'stored'/, writes(1));
    assert.equal(await verdict(writes(2)), true);
  });

  it('applies to the fields of JSON events, in completions only', async () => {
    const events = (second: boolean) =>
      [true, second].flatMap((granted, process) => [
        { process, type: 'invoke', f: 'acquire', granted: false },
        { process, type: 'ok', f: 'acquire', granted },
      ]);
    const file = (second: boolean) =>
      fileIn(
        folder(),
        'a.jsonl',
        events(second)
          .map((event) => `${JSON.stringify(event)}\n`)
          .join(''),
      );
    await assertAmbiguous(/false in column 'granted'/, file(false));
    assert.equal(await verdict(file(false), ...meaning({ granted: { false: 'refused' } })), true);
    assert.equal(await verdict(file(true)), false);
  });

  it('applies to the statements of transactions', async () => {
    const rows = [
      '1,1,write,x,1,',
      '1,1,commit,,,true',
      '1,2,write,x,2,',
      '1,2,commit,,,false',
      '1,3,read,x,1,',
      '1,3,commit,,,true',
    ];
    const lines = rows.map((row, at) => `${row},${2 * at},${2 * at + 1}\n`);
    const path = fileIn(folder(), 'a.csv', `client,txn,op,key,value,went,start,end\n${lines.join('')}`);
    await assertAmbiguous(/false in column 'went'/, path);
    assert.equal(await verdict(path, ...meaning({ went: { false: 'refused' } })), true);
    assert.equal(await verdict(path, ...meaning({ went: {} })), false);
  });

  it('prints the meaning with the mapping, and rejects a column that is not true or false', async () => {
    const path = seats('true', 'false', '');
    assert.match(
      (await check(path, ...meaning({ won: { false: 'refused' } }))).stdout,
      /flags: won false → refused/,
    );
    await assert.rejects(check(path, ...meaning({ one: {} })), /has no column 'one'/);
    await assert.rejects(
      check(path, ...meaning({ value: { false: 'refused' } })),
      /expected true or false in value, found "free"/,
    );
  });
});
