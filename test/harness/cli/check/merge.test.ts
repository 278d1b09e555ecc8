/** `check --merge`: per-client files as one history. */
import assert from 'node:assert/strict';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { check, fileIn, rowOf } from './inProcess.ts';

describe('check --merge', () => {
  const folder = temporaryFolder();
  const file = (name: string, ...rows: readonly string[]): string => fileIn(folder(), name, rows.join('\n'));
  /** Nanoseconds since 1970, which a double would round. */
  const at = (time: number): string => `17654321098765432${time}`;
  const forms: Readonly<
    Record<string, (calls: readonly (readonly [string, number, number, number])[]) => string[]>
  > = {
    csv: (calls) => [
      'op,value,start,end',
      ...calls.map(([f, value, start, end]) => [f, value, at(start), at(end)].join()),
    ],
    jsonl: (calls) =>
      calls.flatMap(([f, value, start, end]) => [
        `{"process":0,"type":"invoke","f":"${f}","value":${f === 'read' ? null : value},"time":${at(start)}}`,
        `{"process":0,"type":"ok","f":"${f}","value":${value},"time":${at(end)}}`,
      ]),
  };

  for (const [extension, form] of Object.entries(forms))
    it(`orders the operations of ${extension} files by time, in either order of the files`, async () => {
      const writer = file(
        `w.${extension}`,
        ...form([
          ['write', 1, 10, 20],
          ['write', 2, 30, 40],
        ]),
      );
      for (const [start, isValid] of [
        [25, true],
        [40, true],
        [41, false],
      ] as const) {
        const reader = file(`r.${extension}`, ...form([['read', 1, start, 50]]));
        for (const files of [
          [writer, reader],
          [reader, writer],
        ]) {
          const { valid, operations, warnings } = await rowOf('--merge', ...files);
          assert.deepEqual([valid, operations, warnings], [isValid, 3, []], `${start}`);
        }
      }
    });

  it('makes each file a session, named after it', async () => {
    const files = [
      file('client-4.csv', 'op,value,start,end', 'write,1,1,2', 'read,,3,4'),
      file('client-7.csv', 'op,value,start,end', 'read,1,5,6'),
    ];
    const { exitCode, stdout } = await check('--merge', ...files, '--guarantee', 'sequential');
    assert.equal(exitCode, 1);
    assert.match(stdout, /client-4\.csv \+ .*client-7\.csv \(register, 3 operations[^]*process client-4/);
  });

  it('is off by default: each file is a history', async () => {
    const files = [
      file('a.csv', 'op,value,start,end', 'write,1,1,2'),
      file('b.csv', 'op,value,start,end', 'read,,3,4'),
    ];
    assert.equal((await check(...files, '--brief')).stdout, files.map((path) => `${path}: valid\n`).join(''));
    assert.equal((await check(...files, '--merge')).exitCode, 1);
  });

  it('rejects what cannot be merged, with its own file and line', async () => {
    const first = file('a.csv', 'op,value,start,end', 'write,1,1,2');
    for (const [other, problem] of [
      [file('b.csv', 'op,value,start,end', 'read,1,3,4', 'read,1,soon,6'), /b\.csv:3: expected a time/],
      [
        file('c.csv', 'op,val,start,end', 'write,2,3,4'),
        /a\.csv:2: merged tables need the same columns.*'val'/,
      ],
      [file('d.edn', '[[0 :invoke :read nil]]'), /d\.edn: only tables and JSON .* --sort time/],
      [first, /named twice/],
    ] as const)
      await assert.rejects(check('--merge', first, other), problem);
    const untimed = ['e', 'f'].map((name) =>
      file(`${name}.jsonl`, '{"process":0,"type":"invoke","f":"read"}'),
    );
    await assert.rejects(check('--merge', ...untimed), /e\.jsonl:1: merging needs a time on every event/);
    await assert.rejects(
      check('--merge', file('g.csv', 'op,value,start,end', 'read,1,3,4'), first, '--export-edn', first),
      /would overwrite/,
    );
  });
});
