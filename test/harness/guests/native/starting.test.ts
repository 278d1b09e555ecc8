/** A command that starts for real either starts in the simulator too, or is refused with advice. */
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';
import { refuseBuildTool } from '../../../../harness/guests/native/buildTools.ts';
import { Omissions } from '../../../../harness/guests/native/kernel/omissions.ts';
import { needs } from '../../../programs.ts';
import { missingPython, pythonWith, simulated, withFiles } from '../python/running.ts';
import { assertConforms, missingFor, withBuilt } from './running.ts';

describe('the start of a Linux program', () => {
  before(async function () {
    needs(this, await missingFor());
  });

  it('uses the virtual environment that is activated', function () {
    needs(this, missingPython('venv'));
    return withFiles({}, async (venv) => {
      execFileSync(pythonWith('venv')!, ['-m', 'venv', '--without-pip', venv]);
      const { PATH } = process.env;
      process.env['PATH'] = `${venv}/bin:${PATH}`;
      try {
        await withBuilt('run.sh', '#!/bin/sh\npython3 -c "import sys; print(sys.prefix)"', assertConforms);
      } finally {
        process.env['PATH'] = PATH;
      }
    });
  });

  it('finds the packages in its folder, although they are not copied', () =>
    withFiles(
      { '.venv/bin/serve': '#!/bin/sh\ncat api/node_modules/name', 'api/node_modules/name': 'found\n' },
      (folder) => assertConforms({ folder, command: ['.venv/bin/serve'] }),
    ));

  it('is refused if it needs a file in the real /tmp', async () => {
    const built = mkdtempSync('/tmp/ordeal-built-');
    try {
      writeFileSync(`${built}/server`, '');
      await assert.rejects(withBuilt('run.sh', `#!/bin/sh\nexec ${built}/server`, simulated), {
        name: 'Unsupported',
        message: new RegExp(`needs this machine's ${built}/server`),
      });
    } finally {
      rmSync(built, { recursive: true });
    }
  });

  it('is refused if it misses a variable that it would inherit', () => {
    const omissions = new Omissions();
    assert.match(inEnglish(omissions.behind('run.sh: USER: unbound variable', ['USER'])!), /env USER=/);
    assert.equal(omissions.behind('run with `RUST_BACKTRACE=1`', ['USER', 'RUST_BACKTRACE']), undefined);
  });

  it("names the call that Docker's default profile forbids", () => {
    const forbidding = `#include "show.h"
      #include <linux/filter.h>
      #include <linux/seccomp.h>
      #include <sys/prctl.h>
      int main(int argc, char **argv) {
        struct sock_filter rules[] = {
          BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0), BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_personality, 0, 1),
          BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | EPERM), BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW)};
        prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
        prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){4, rules});
        execv(argv[1], argv + 1);
      }`;
    const script = `import('./harness/guests/native/installation.ts').then((it) => it.installation()).catch((error) => console.log(error.message))`;
    const command = [process.execPath, '--import', './harness/build/loader.js', '-e', script];
    return withBuilt('main.c', forbidding, async ({ folder }) => {
      const { stdout } = await promisify(execFile)(`${folder}/main`, command);
      assert.match(stdout, /personality\(ADDR_NO_RANDOMIZE\) is forbidden.*--security-opt/);
    });
  });

  it('is told to build in the folder in which it compiles', () =>
    withFiles({ 'run.sh': '#!/bin/sh\ncd kv\n./go run . 80', 'kv/go': '' }, async (folder) => {
      for (const command of [['./run.sh'], ['sh', '-c', 'cd kv && go run . 80']])
        await assert.rejects(simulated({ folder, command }), /"build": \["env", "-C", "kv", "go", "build"/);
    }));

  const advice = [
    ['go run .', './node.bin', 'go build -o node.bin .'],
    ['go run -tags x a.go b.go', './node.bin', 'go build -o node.bin -tags x a.go b.go'],
    ['cargo run', 'target/debug/my-kv', 'cargo build --target-dir target'],
    ['cargo run -r --bin=raft --', 'target/release/raft', 'cargo build -r --bin=raft --target-dir target'],
  ] as const;
  for (const [command, executable, build] of advice)
    it(`is told what replaces ${command}`, () =>
      withFiles({ 'Cargo.toml': '[package]\nname = "my-kv"' }, (folder) => {
        const list = `["${build.replaceAll(' ', '", "')}"]`;
        assert.throws(() => refuseBuildTool(`${command} n1 --port 80`.split(' '), folder), {
          message: `"${command}", which compiles at every start (replace those words with ${executable}, and put "build": ${list} in submission.json or run that command first)`,
        });
      }));
});
