/** Real crashes of executables. crashReports.test.ts has the formats of their output. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { InternalFailure } from '../../../../harness/contract/results.ts';
import { findProgram } from '../../../../harness/runtime/netns/systemPath.ts';
import { itLongUnless } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';
import { simulated } from '../isolated/running.ts';
import { missingFor } from './running.ts';

const sources = {
  'main.c': `#include <assert.h>
    #include <pthread.h>
    #include <signal.h>
    #include <stdlib.h>
    #include <string.h>
    char *nothing, spare[1 << 16]; int zero;
    void *measure(void *unused) { return (void *)(strlen(nothing) + 1); }
    int divide(void) { return 7 / zero; }
    int descend(void) { return descend() + 1; }
    void check(void) { assert(zero == 1); }
    void jump(void) { ((void (*)(void))nothing)(); }
    void overrun(void) { memset(malloc(4), 0, zero + 5); }
    void give_up(int signal) { abort(); }
    int main(int argc, char **argv) {
      pthread_t thread;
      if (!strcmp(argv[1], "thread")) pthread_create(&thread, 0, measure, 0), pthread_join(thread, 0);
      if (!strcmp(argv[1], "divide")) return divide();
      if (!strcmp(argv[1], "check")) check();
      if (!strcmp(argv[1], "jump")) jump();
      if (!strcmp(argv[1], "overrun")) overrun();
      sigaltstack(&(stack_t){spare, 0, sizeof spare}, 0);
      if (!strcmp(argv[1], "handle"))
        sigaction(SIGSEGV, &(struct sigaction){.sa_handler = give_up, .sa_flags = SA_ONSTACK}, 0);
      return descend();
    }`,
  'main.rs': `fn descend() -> u8 { descend() + 1 }
    fn main() { std::env::args().nth(1).expect("no term"); descend(); }`,
  'main.go': `package main
    import "sync"
    func main() { new(sync.Mutex).Unlock() }`,
};

/** The compiler, the command, and the expected cause and frame. */
type Case = readonly [build: string, command: string, cause: string, frame: string];

const cc = 'cc -g -pthread -o main main.c';
const rustc = 'rustc -g -o main main.rs';
const quickCases: Readonly<Record<string, Case>> = {
  'a fault inside libc, in a thread': [cc, './main thread', 'SIGSEGV', 'main.c:7 measure'],
  'an assertion': [cc, './main check', "Assertion `zero == 1' failed", 'main.c:10 check'],
  'a stack overflow with a handler': [cc, './main handle', 'SIGABRT', 'main.c:9 descend'],
  'a division, under a shell': [`${cc} -static`, './run.sh divide', 'SIGFPE', 'main.c:8 divide'],
};
const longCases: Readonly<Record<string, Case>> = {
  'a stack overflow': [cc, './main descend', 'SIGSEGV', 'main.c:9 descend'],
  'a call of a null pointer': [cc, './main jump', 'SIGSEGV', 'main.c:11 jump'],
  'optimised code': [`${cc} -O2`, './main divide', 'SIGFPE', 'main.c:8 divide'],
  'an overrun': [
    `${cc} -fsanitize=address`,
    './main overrun',
    'AddressSanitizer: heap-buffer-overflow',
    'main.c:12 overrun',
  ],
  'undefined behaviour': [
    `${cc} -fsanitize=undefined -fno-sanitize-recover`,
    './main divide',
    'runtime error: division by zero',
    'main.c:8',
  ],
  'a panic in Rust': [rustc, './main', 'panic: no term', 'main.rs:2'],
  'a stack overflow in Rust': [rustc, './main descend', 'SIGABRT', 'main.rs:1 main::descend'],
  'a fatal error in Go': [
    'go build -o main main.go',
    './main',
    'fatal error: sync: unlock of unlocked mutex',
    'main.go:3 main.main',
  ],
};

describe('the crash of an executable', function () {
  this.timeout(120_000);
  const parent = temporaryFolder();
  beforeEach(async function () {
    needs(this, [...(await missingFor()), ...missingProgram('gdb')]);
  });

  /** Returns the folder. */
  function built(build: string): string {
    const folder = join(parent(), 'a program');
    mkdirSync(folder, { recursive: true });
    for (const [name, text] of Object.entries(sources)) writeFileSync(join(folder, name), text);
    writeFileSync(join(folder, 'run.sh'), '#!/bin/sh\n./main "$1"\nexit $?\n', { mode: 0o755 });
    execFileSync('sh', ['-c', build], { cwd: folder, stdio: 'pipe' });
    return folder;
  }

  async function failureOf(build: string, command: string): Promise<InternalFailure> {
    const { failure } = await simulated({
      folder: built(build),
      command: command.split(' '),
      isolation: undefined,
    });
    return failure!;
  }

  for (const [title, [build, command, ...expected]] of Object.entries({ ...quickCases, ...longCases }))
    itLongUnless(title in quickCases)(`has the cause and the frame of ${title}`, async function () {
      needs(this, await missingFor(/main\.\w+/.exec(build)![0]));
      const { crash, explanation } = await failureOf(build, command);
      const { file, line, name = '' } = crash?.frame ?? {};
      assert.deepEqual(
        [crash?.cause ?? crash?.signal, `${file}:${line} ${name}`.trim()],
        expected,
        explanation,
      );
      assert.equal(
        crash?.stack?.some((frame) => frame.line === line),
        crash?.signal && true,
        explanation,
      );
    });

  it('has its stack in a sandbox too, and none in a search, with one hash', async function () {
    needsSandbox(this);
    const program = { folder: built(cc), command: ['./main', 'divide'] };
    const recorded = await simulated({ ...program, isolation: 'sandbox' });
    const searched = await simulated({ ...program, isolation: undefined, isUnread: true });
    assert.match(recorded.failure!.explanation, /#0 main.c:8 \(divide\)\n +#1 main.c:17 \(main\)$/);
    assert.equal(searched.failure?.explanation, 'n1 was ended by SIGFPE');
    assert.equal(searched.hash, recorded.hash);
  });

  it('says what to install if gdb is missing', async () => {
    const folder = built(cc);
    symlinkSync(findProgram('cc')!, join(folder, 'cc'));
    const { PATH } = process.env;
    process.env['PATH'] = folder;
    try {
      const { failure } = await simulated({ folder, command: ['./main', 'divide'], isolation: undefined });
      assert.match(failure!.explanation, /SIGFPE\n.*apt-get install gdb/);
    } finally {
      process.env['PATH'] = PATH;
    }
  });

  it('folds a recursion, and says how to get source lines', async () => {
    const { explanation } = await failureOf(cc.replace('-g', ''), './main descend');
    assert.match(explanation, /#1–63 main\+0x\w+ \(descend\)\n.* -g/);
  });
});
