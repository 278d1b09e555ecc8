import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import type { Rubric } from '../../../../harness/contract/grading.ts';
import { handoutFiles } from '../../../../harness/grading/handout/handout.ts';
import { writeHandout } from '../../../../harness/grading/handout/writeHandout.ts';
import { leaderFollower, raft } from '../../../../harness/grading/rubrics/builtin/leaders.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { freePort } from '../../../../harness/runtime/process/freePort.ts';
import { readSubmission } from '../../../../harness/targets/submission/manifest.ts';
import { models } from '../../../../nodes/index.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { eventually } from '../../../eventually.ts';
import { missingProgram, needs } from '../../../programs.ts';

describe('the files of a hand-out', () => {
  it('state the speed limit of each program', () => {
    const programs = { raft: { withinSeconds: 7 }, quorum: {} };
    const readmeFor = (...names: readonly string[]): string => {
      const items = names.map((id) => ({ id, title: id, program: id, points: 1, tests: ['one-node-away'] }));
      const rubric = { title: 'Lab', programs, items };
      return handoutFiles({ rubric, model: 'raft', template: 'node', language: 'en' })['README.md'] ?? '';
    };
    assert.match(readmeFor('raft'), /^Speed counts.* 7 s/m);
    assert.match(readmeFor('raft', 'quorum'), /`raft`: Speed counts.* 7 s.*\n- `quorum`: Speed does not/);
  });

  it('state the refusal of a cas, if the store has one', () => {
    const rubric = { title: 'Lab', items: [{ id: 'a', title: 'A', points: 1, tests: ['write-and-read'] }] };
    for (const model of ['raft', 'quorum']) {
      const files = handoutFiles({ rubric, model, template: 'node', language: 'en' });
      const stated = [
        files['submission.json']!.includes('"refusals"'),
        files['README.md']!.includes('409 only if'),
      ];
      assert.deepEqual(stated, [model === 'raft', model === 'raft']);
    }
  });

  it('say that the size varies, unless the rubric fixes it', () => {
    const says = (rubric: Rubric): boolean =>
      handoutFiles({ rubric, model: 'raft', template: 'node', language: 'en' })['README.md']!.includes(
        'four or five',
      );
    assert.deepEqual([raft, { ...raft, nodes: 3 }, leaderFollower].map(says), [true, false, false]);
  });

  it('reveal no hidden item or seed', () => {
    const rubric: Rubric = {
      title: 'Lab',
      seeds: { public: [1], hidden: [987654] },
      items: [
        { id: 'a', title: 'Visible item', points: 1, tests: ['write-and-read'] },
        { id: 'b', title: 'Secret item', points: 1, tests: ['stale-read'], visibility: 'hidden' },
      ],
    };
    const files = handoutFiles({ rubric, model: 'quorum', template: 'node', language: 'en' });
    assert.match(files['README.md'] ?? '', /Visible item/);
    assert.doesNotMatch(Object.values(files).join('\n'), /Secret item|stale-read|987654/);
  });
});

describe('a hand-out for a rubric with an adapter', () => {
  const folder = temporaryFolder();
  const rubric = { title: 'Lab', model: 'raft', run: ['node', 'server.mjs'], client: 'adapter.ts' };
  const items = [{ id: 'a', title: 'A', points: 1, tests: ['write-and-read'] }];

  it("has the teacher's manifest, the adapter and what it imports, and no starter node", () => {
    writeFiles(folder(), {
      'rubric.json': JSON.stringify({ ...rubric, items }),
      'adapter.ts': "import { connect } from 'node:net';\nimport { send } from './lib/wire.js';",
      'lib/wire.ts': '',
      'solution.ts': '',
    });
    const out = writeHandout({
      rubric: join(folder(), 'rubric.json'),
      template: 'node',
      language: 'en',
      out: join(folder(), 'out'),
    });
    const expected = ['README.md', 'adapter.ts', 'lib', 'lib/wire.ts', 'rubric.yaml', 'submission.json'];
    assert.deepEqual(readdirSync(out, { recursive: true, encoding: 'utf8' }).sort(), expected);
    assert.equal(readSubmission(out, models).manifest.client, 'adapter.ts');
  });
});

describe('a starter node in Node', () => {
  for (const file of ['store.mjs', 'counter.mjs']) {
    it(`survives a connection that breaks in the middle of a request: ${file}`, async () => {
      const port = await freePort();
      const args = [`harness/grading/handout/${file}`, '--id', '1', '--port', String(port)];
      const node = spawn(process.execPath, args, { stdio: 'ignore' });
      const exited = once(node, 'exit');
      const responds = (): Promise<boolean> =>
        fetch(`http://127.0.0.1:${port}/`).then(
          () => true,
          () => false,
        );
      try {
        await eventually('the node responds', responds);
        const socket = connect(port, '127.0.0.1').resume();
        await once(socket.end('POST / HTTP/1.1\r\nHost: node\r\nContent-Length: 20\r\n\r\n{'), 'close');
        assert.ok(await responds());
      } finally {
        node.kill();
        await exited;
      }
    });
  }
});

describe('a starter node in Python', () => {
  for (const file of ['store.py', 'counter.py'])
    it(`starts without looking up its host name, which is slow on macOS: ${file}`, async function () {
      needs(this, missingProgram('python3'));
      const port = await freePort();
      const script = `import runpy, socket; socket.getfqdn = None; runpy.run_path('harness/grading/handout/${file}')`;
      const node = spawn('python3', ['-c', script, '--id', '1', '--port', String(port)], { stdio: 'ignore' });
      try {
        const responds = (): Promise<boolean> =>
          fetch(`http://127.0.0.1:${port}/`).then(Boolean, () => false);
        await eventually('the node responds', responds);
      } finally {
        node.kill();
      }
    });
});
