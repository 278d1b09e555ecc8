/** A program that has taken over its host can send anything, or nothing. */
import assert from 'node:assert/strict';
import { descriptors } from '../../../../harness/guests/isolated/protocol.ts';
import { asLoaded, asReply } from '../../../../harness/guests/isolated/replies.ts';
import { hostLimits } from '../../../../harness/guests/isolated/warden.ts';
import type { Isolation } from '../../../../harness/guests/transport.ts';
import { Garbled } from '../../../../harness/guests/pipePair.ts';
import { needs } from '../../../programs.ts';
import { missingFor } from '../native/running.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';
import { withFiles } from '../python/running.ts';
import { simulated, withSimulator, type Run } from './running.ts';

/** It runs its input as code. */
const source = `const real = Buffer.constructor('return process')(), fs = real.getBuiltinModule('fs');
  const send = (text) => fs.writeSync(${descriptors.output}, text);
  const receive = () => fs.readSync(${descriptors.input}, Buffer.alloc(1000));
  process.stdin.on('data', (code) => new Function('real', 'send', 'receive', String(code))(real, send, receive));`;

/** Whatever `attempt` does to the host, the next run gets a working one. */
function thenRecovers(isolation: Isolation, attempt: (run: Run) => Promise<void>): Promise<void> {
  return withFiles({ 'node.cjs': source }, (folder) =>
    withSimulator({ folder, command: ['node', 'node.cjs'], isolation }, async (run) => {
      await attempt(run);
      assert.equal((await run(`console.log('well')`)).printed, 'well\n');
    }),
  );
}

const refusal = (message: RegExp): object => ({ name: 'Unsupported', message });

describe("a host's replies", () => {
  it('must have the shape of the protocol', () => {
    const end = [null, false];
    const effects = [
      ...[['constructor'], ['__proto__'], [['flush']], 'flush', ['flush', 1], ['abort', 'forged', '']],
      ...[
        ['schedule', 1, null],
        ['listen', 65_536],
        ['write', 1, { length: 2 ** 31 }],
        ['exit', {}],
      ],
      ...[
        ['exceeded', 'linearizable', 'forged', ''],
        ['output', 'history', 'forged', ''],
      ],
    ];
    for (const reply of [null, {}, [[]], [[], 5], [{}, end], ...effects.map((one) => [[one], end])])
      assert.throws(() => asReply(reply), Garbled, JSON.stringify(reply));
    asReply([
      [
        ['schedule', 1, 20],
        ['listen', 65_535],
        ['write', 1, 'text'],
      ],
      end,
    ]);
    for (const loaded of [null, { unsupported: 1 }, { problem: ['api', 'forged', ''] }])
      assert.throws(() => asLoaded(loaded), Garbled);
    asLoaded({ problem: ['build', 'it does not compile', 'a.js:1'] });
  });

  it('are refused if they are malformed or endless', () =>
    thenRecovers('process', async (run) => {
      for (const code of [
        `send('garbage\\n'); receive()`,
        `for (const text = 'x'.repeat(65536); ; ) send(text)`,
        `for (const line = JSON.stringify([Array(5000).fill(['flush']), 'ask']) + '\\n'; ; receive()) send(line)`,
      ])
        await assert.rejects(run(code), refusal(/floods or garbles/));
    }));

  it('are not awaited for ever', () =>
    thenRecovers('process', async (run) => {
      await assert.rejects(run('real.exit()'), refusal(/ends the process/));
      const { callMs } = hostLimits;
      hostLimits.callMs = 500;
      try {
        await assert.rejects(run('receive()'), refusal(/not responding/));
      } finally {
        hostLimits.callMs = callMs;
      }
    }));

  it('end with the limits of the sandbox', async function () {
    needsSandbox(this);
    const sleepers = `real.getBuiltinModule('child_process').execSync('for i in $(seq 300); do sleep 100 & done; wait')`;
    await thenRecovers('sandbox', (run) => assert.rejects(run(sleepers), refusal(/more than 256 processes/)));
  });

  it('name an endless loop', () =>
    thenRecovers('process', async (run) => {
      const { failure } = await run('for (;;);');
      assert.equal(failure?.kind, 'endless-loop');
      assert.match(failure.explanation, /^n1 ran for 3 s without returning to the event loop/);
    }));

  it('name what is not simulated', () =>
    thenRecovers('process', (run) => assert.rejects(run('process.chdir("/")'), refusal(/^process\.chdir$/))));

  it('do not read a command that is a device', async function () {
    needs(this, await missingFor());
    const device = simulated({ folder: import.meta.dirname, command: ['/dev/zero'], isolation: 'process' });
    assert.match((await device).failure?.explanation ?? '', /\/dev\/zero.*EACCES/);
  });
});
