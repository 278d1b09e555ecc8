import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { findProgram } from '../../../../harness/runtime/netns/systemPath.ts';
import type { JobEnd } from '../../../../harness/runtime/process/job.ts';
import { build } from '../../../../harness/targets/submission/build.ts';
import { provideGoCache } from '../../../../harness/targets/submission/goCache.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needs } from '../../../programs.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';

describe("Go's cache in a sandboxed build", () => {
  const folder = temporaryFolder();

  itLong('holds the standard packages, and nothing that an earlier build wrote', async function () {
    needsSandbox(this);
    needs(this, findProgram('go') === null ? ['go'] : []);
    this.timeout(300_000);
    const own = join(folder(), 'class', 'own');
    mkdirSync(own, { recursive: true });
    writeFileSync(join(own, 'go.mod'), 'module own\n');
    writeFileSync(join(own, 'own.go'), 'package own\nimport _ "net/http"\n');
    const script = `CGO_ENABLED=0 go build -v . 2> compiled && cat ~/.cache/go-build/README > seen &&
      echo scribble > ~/.cache/go-build/README`;
    const submission = { folder: own, manifest: { name: 'own', build: ['sh', '-c', script] } } as const;
    for (const run of ['first', 'second']) {
      const built = await build({ submission, folder: join(folder(), 'runs', run), isSandboxed: true });
      assert.equal(readFileSync(join(built, 'compiled'), 'utf8'), 'own\n');
      assert.doesNotMatch(readFileSync(join(built, 'seen'), 'utf8'), /scribble/);
    }
  });

  it('is compiled once for builds that start together', async () => {
    // No earlier run has cached this version.
    writeFileSync(join(folder(), 'go'), '#!/bin/sh\necho "$0"\n', { mode: 0o755 });
    const job = { command: ['go', 'build'], env: { PATH: folder() } };
    let attempts = 0;
    const compile = async (cache: string): Promise<JobEnd> => {
      attempts++;
      await sleep(300);
      writeFileSync(join(cache, 'compiled'), '');
      return { kind: 'exited', exit: { code: 0 } } as JobEnd;
    };
    const homes = ['ana', 'bo', 'cy'].map((name) => join(folder(), name));
    await Promise.all(homes.map((home) => provideGoCache(job, home, compile)));
    assert.equal(attempts, 1);
    for (const home of homes) assert.ok(existsSync(join(home, '.cache', 'go-build', 'compiled')));
  });

  it('is compiled for each version of Go, and not kept if that fails', async () => {
    writeFileSync(join(folder(), 'go'), '#!/bin/sh\necho another version\n', { mode: 0o755 });
    const job = { command: ['env', 'CGO_ENABLED=0', 'go', 'build'], env: { PATH: folder() } };
    let attempts = 0;
    for (const expected of [1, 2]) {
      await provideGoCache(job, folder(), () => {
        attempts++;
        return Promise.resolve({ kind: 'aborted' });
      });
      assert.equal(attempts, expected);
      assert.equal(existsSync(join(folder(), '.cache')), false);
    }
  });
});
