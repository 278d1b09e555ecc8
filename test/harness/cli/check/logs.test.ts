/** `npm run check` on program logs that also contain other lines. */
import assert from 'node:assert/strict';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { check, fileIn } from './inProcess.ts';

describe('npm run check on logs', () => {
  const folder = temporaryFolder();
  const file = (name: string, content: string): string => fileIn(folder(), name, content);

  it('finds operations in a log of name=value pairs', async () => {
    const log = (seen: string): string =>
      file(
        'a.log',
        [
          'msg="it begins" process=0 type=invoke f=write value="a b"',
          'msg="other lines" n=5',
          'process=0 type=ok f=write value="a b"',
          'process=1 type=invoke f=read',
          `process=1 type=ok f=read value=${seen}`,
        ].join('\n'),
      );
    assert.equal((await check(log('"a b"'))).exitCode, 0);
    assert.equal((await check(log(''))).exitCode, 1);
  });

  it('finds operations after a timestamp and log level, and rejects a truncated one', async () => {
    const log = (...events: readonly string[]): string =>
      file('a.log', ['started', ...events].map((event, at) => `10:00:0${at} INFO ${event}\n`).join(''));
    const event = (type: string, f: string, value: string): string =>
      `{"process":0,"type":"${type}","f":"${f}","value":${value}}`;
    const written = [event('invoke', 'write', '1'), '{"level":"debug"}', event('ok', 'write', '1')];
    const read = (value: string): readonly string[] => [
      event('invoke', 'read', 'null'),
      event('ok', 'read', value),
    ];
    assert.equal((await check(log(...written, ...read('1')))).exitCode, 0);
    assert.equal((await check(log(...written, ...read('null')))).exitCode, 1);
    await assert.rejects(
      check(log(...written, event('ok', 'read', '1').slice(0, 30), ...read('1'))),
      /a\.log:\d: expected /,
    );
  });
});
