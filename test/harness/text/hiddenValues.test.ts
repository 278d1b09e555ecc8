import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { studentCommand } from '../../../harness/grading/trials/studentCommand.ts';
import { shownCommand, withoutValues, withValuesFromShell } from '../../../harness/text/hiddenValues.ts';
import { shellCommand } from '../../../harness/text/shellQuote.ts';

describe('the values of environment variables', () => {
  const rules = {
    env: { DB_URL: 'hunter2', ADDRESS: '{host}:{port}' },
    proxy: { run: ['sh', '-c', "API_TOKEN=hunter3 ./proxy 'a b'"], env: { MODE: 'hunter4' } },
  };
  const command = `npm run jepsen -- ${shellCommand(['--rules', JSON.stringify(rules), '--seed', '7'])}`;

  it('are left out at any depth, unless they are only placeholders', () => {
    assert.deepEqual(withoutValues(rules), {
      env: { DB_URL: '…', ADDRESS: '{host}:{port}' },
      proxy: { run: ['sh', '-c', "API_TOKEN=… ./proxy 'a b'"], env: { MODE: '…' } },
    });
  });

  it('are left out of a command if the name suggests a secret', () => {
    assert.equal(
      shownCommand(['sh', '-c', 'DB_PASSWORD="a b" make CFLAGS=-O2 && ./node']),
      `sh -c 'DB_PASSWORD=… make CFLAGS=-O2 && ./node'`,
    );
  });

  it("come from the reader's shell in a command that repeats a run, which stops without them", () => {
    const shown = withValuesFromShell(command);
    assert.doesNotMatch(shown + studentCommand(command), /hunter/);
    assert.equal(withValuesFromShell(shown), shown);
    const run = (env: NodeJS.ProcessEnv) =>
      spawnSync('/bin/sh', ['-c', `npm() { printf %s "$5"; }; ${shown}`], { env, encoding: 'utf8' });
    const { stdout } = run({ DB_URL: 'hunter2', API_TOKEN: 'hunter3', MODE: 'hunter4' });
    assert.deepEqual(JSON.parse(stdout), rules);
    const unset = run({ DB_URL: 'hunter2', API_TOKEN: 'hunter3' });
    assert.equal(unset.stdout, '');
    assert.match(unset.stderr, /MODE/);
  });

  it('change no command that has none', () => {
    for (const plain of ['npm run sim -- --seed 1', `npm run sim -- --rules '{"nodes": 5}'`])
      assert.equal(withValuesFromShell(plain), plain);
  });
});
