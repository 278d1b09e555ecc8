/** The faults that act on a Linux program itself, rather than on its network. */
import assert from 'node:assert/strict';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import { nodeId, type NodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { launchOf } from '../../../../harness/guests/languages.ts';
import { SocketTransport } from '../../../../harness/guests/sockets/socketTransport.ts';
import { Turns } from '../../../../harness/guests/turns.ts';
import { VirtualProcess } from '../../../../harness/guests/virtualProcess.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';
import { Scheduler } from '../../../../harness/simulator/scheduler.ts';
import type { Simulation } from '../../../../harness/simulator/simulation.ts';
import { TraceHash } from '../../../../harness/simulator/traceHash.ts';
import { needs } from '../../../programs.ts';
import { missingFor, withMain } from './running.ts';

const ignore = (): void => undefined;

/** What two nodes print, if the first one gets the fault after a second. */
function printedWith(
  body: string,
  fault: (node: VirtualProcess, scheduler: Scheduler) => void,
): Promise<readonly string[]> {
  return withMain(body, async ({ folder, command }) => {
    const [language, launch] = launchOf({ command, folder });
    const create = await language.load(launch.script, { command, folder, env: {} });
    const scheduler = new Scheduler();
    const turns = new Turns();
    const printed = ['', ''];
    const ids = [nodeId(1), nodeId(2)];
    const simulation = { scheduler, hash: new TraceHash(), steps: 0, fail: ignore } as unknown as Simulation;
    const sockets = new SocketTransport(
      {
        config: {} as RunConfig,
        simulation,
        personality: quietPersonality,
        prng: createPrng(1),
        trace: undefined,
      },
      new Map(ids.map((id) => [id, { host: id, address: '127.0.0.1', port: 0 }])),
    );
    const stdout = ({ node }: { readonly node: NodeId }, text: string): void =>
      void (printed[ids.indexOf(node)] += text);
    const transport = Object.assign(sockets, { stdout });
    const nodes = ids.map((node, at) => {
      return new VirtualProcess({
        ...launch,
        node,
        env: {},
        workingDirectory: folder,
        stdin: undefined,
        create,
        preempts: false,
        losesPower: true,
        prng: createPrng(at),
        simulation,
        transport,
        turns,
        trace: undefined,
        excusesExit: () => false,
      });
    });
    for (const node of nodes) node.start(ignore);
    scheduler.after(1e6, () => fault(nodes[0]!, scheduler));
    await turns.run(() => scheduler.step()).finally(() => nodes.forEach((node) => node.discard()));
    return printed;
  });
}

describe('a Linux program under faults', () => {
  before(async function () {
    needs(this, await missingFor());
  });

  it('sees a skew only on its own wall clock', async () => {
    const body = `
      struct timespec before, after;
      long wall = time(0);
      clock_gettime(CLOCK_MONOTONIC, &before);
      sleep(2);
      clock_gettime(CLOCK_MONOTONIC, &after);
      printf("%ld %ld %ld", time(0) - wall, syscall(SYS_time, 0) - wall, after.tv_sec - before.tv_sec);`;
    assert.deepEqual(await printedWith(body, (node) => (node.clockOffsetMs = -60_000)), [
      '-58 -58 2',
      '2 2 2',
    ]);
  });

  it('handles SIGTERM', async () => {
    const body = 'signal(SIGTERM, exit); printf("flushed"); pause();';
    assert.deepEqual(await printedWith(body, (node) => node.stop()), ['flushed', '']);
  });

  it('has two seconds to stop even if its first process ends at once', async () => {
    const body = `
      if (fork() > 0) pause();
      setsid();
      sigset_t set;
      sigemptyset(&set);
      sigaddset(&set, SIGTERM);
      sigprocmask(SIG_BLOCK, &set, 0);
      sigwaitinfo(&set, 0);
      for (int tenths = 3; ; tenths += 3) usleep(300000), dprintf(1, "%d ", tenths);`;
    assert.deepEqual(await printedWith(body, (node) => node.stop()), ['3 6 9 12 15 18 ', '']);
  });

  it('has stopped when its last process ends', async () => {
    const body = 'if (fork() == 0) signal(SIGTERM, SIG_IGN), usleep(1500000); else pause();';
    const stopping: boolean[] = [];
    await printedWith(body, (node, scheduler) => {
      node.stop();
      for (const delayUs of [4e5, 6e5]) scheduler.after(delayUs, () => stopping.push(node.isStopping));
    });
    assert.deepEqual(stopping, [true, false]);
  });

  it('waits while another node does not read, until that is killed', async () => {
    const body = `
      static char bytes[6 << 20];
      struct sockaddr_in address = {AF_INET, htons(80), {htonl(INADDR_LOOPBACK)}};
      int fd = socket(AF_INET, SOCK_STREAM, 0);
      gethostname(bytes, 9);
      if (strcmp(bytes, "n1") == 0) {
        bind(fd, &address, sizeof address);
        listen(fd, 1);
        show("read", recv(accept(fd, 0, 0), bytes, sizeof bytes, MSG_WAITALL) >> 20);
        pause();
      }
      long start = time(0);
      while (connect(fd, &address, sizeof address));
      for (int left = 5; left > 0 && send(fd, bytes, sizeof bytes, MSG_NOSIGNAL) > 0; left--);
      printf("%m after %ld s", time(0) - start);`;
    assert.deepEqual(await printedWith(body, (node) => node.kill('cut')), [
      'read = 6\n',
      'Broken pipe after 1 s',
    ]);
  });

  it('keeps the size and the synced parts of a sparse file in a power loss', async () => {
    const body = `
      int fd = open("/data/log", O_RDWR | O_CREAT, 0600), mib = 1 << 20;
      char *log = mmap(0, 64 * mib, PROT_WRITE, MAP_SHARED, fd, 0);
      long size = lseek(fd, 0, SEEK_END);
      if (size > 0) return printf("%ld MiB: %d %d %d", size / mib, log[0], log[4 * mib], log[8 * mib]);
      fallocate(fd, 0, 0, 64 * mib);
      log[0] = 1;
      log[4 * mib] = 2;
      fsync(fd);
      log[8 * mib] = 3;
      pause();`;
    const [printed] = await printedWith(body, (node) => {
      node.kill('cut');
      node.start(ignore);
    });
    assert.equal(printed, '64 MiB: 1 2 0');
  });

  const mapped = 'ftruncate(fd, 1); char *page = mmap(0, 1, PROT_WRITE, MAP_SHARED, fd, 0); *page = 1;';
  const asyncIo = `
    #define WRITE .aio_lio_opcode = IOCB_CMD_PWRITE, .aio_buf = (long)"x", .aio_nbytes = 1
    #define SUBMIT(...) syscall(SYS_io_submit, context, 1L, &(struct iocb *){&(struct iocb){.aio_fildes = fd, __VA_ARGS__}})
    #define COLLECT() syscall(SYS_io_getevents, context, 1L, 1L, &(struct io_event){0}, NULL)
    aio_context_t context = 0;
    syscall(SYS_io_setup, 1, &context);`;

  for (const [fate, damage, event] of [
    ['lost', 'cut', 'the power failed'],
    ['kept', undefined, 'it was killed'],
  ] as const)
    it(`has ${fate} an asynchronous write that was under way when ${event}`, async () => {
      const body = `${asyncIo}
        char byte = 0;
        int fd = open("/data/log", O_RDWR | O_CREAT | O_DIRECT | O_DSYNC, 0600);
        if (mkdir("/data/started", 0700) != 0) return read(fd, &byte, 1), printf(byte ? "kept " : "lost ");
        clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &(struct timespec){1000, 999900000}, 0);
        SUBMIT(WRITE);
        pause();`;
      const [printed] = await printedWith(body, (node, scheduler) => {
        node.kill(damage);
        node.start(ignore);
        scheduler.after(1e6, () => {
          node.kill('cut');
          node.start(ignore);
        });
      });
      assert.equal(printed, `${fate} ${fate} `);
    });

  const ways = [
    ['lost', '0', 'write(fd, "x", 1);'],
    [
      'lost',
      '0',
      'fsync(fd); write(fd, "x", 1); sync_file_range(fd, 0, 1, 7); fsync(open("/data", O_RDONLY));',
    ],
    ['lost', '0', mapped],
    ['kept', '0', `${mapped} msync(page, 1, MS_SYNC);`],
    ['kept', '0', 'write(fd, "x", 1); fdatasync(open("/data/new", O_RDONLY));'],
    ['kept', '0', 'write(fd, "x", 1); sync();'],
    ['kept', '0', 'pwritev2(fd, &(struct iovec){"x", 1}, 1, 0, RWF_DSYNC);'],
    ['kept', 'O_SYNC', 'write(dup(fd), "x", 1);'],
    ['kept', 'O_DSYNC', 'pwrite(fd, "x", 1, 0);'],
    ['lost', 'O_DIRECT', 'write(fd, "x", 1);'],
    ['lost', 'O_DIRECT', 'pwritev2(fd, &(struct iovec){"x", 1}, 1, 0, 0); sync_file_range(fd, 0, 1, 7);'],
    [
      'lost',
      'O_DIRECT',
      'write(open("/data/new", O_WRONLY), "x", 1); ftruncate(fd, 2); fallocate(fd, 0, 0, 3);',
    ],
    ['lost', '0', 'fcntl(fd, F_SETFL, O_DIRECT); write(fd, "x", 1);'],
    ['lost', '0', 'fcntl(fd, F_SETFL, O_DSYNC); write(fd, "x", 1);'],
    ['kept', 'O_DSYNC', 'fcntl(fd, F_SETFL, O_DIRECT); write(fd, "x", 1);'],
    ['kept', 'O_DIRECT', 'write(fd, "x", 1); fdatasync(fd);'],
    ['kept', 'O_DIRECT', 'pwritev2(fd, &(struct iovec){"x", 1}, 1, 0, RWF_SYNC);'],
    ['lost', 'O_DIRECT', 'fcntl(fd, F_SETFL, 0); write(fd, "x", 1);'],
    ['lost', '0', 'SUBMIT(WRITE); COLLECT();'],
    ['kept', '0', 'SUBMIT(WRITE, .aio_rw_flags = RWF_DSYNC); COLLECT();'],
    ['lost', 'O_DIRECT', 'SUBMIT(WRITE); COLLECT();'],
    ['lost', 'O_DIRECT', 'SUBMIT(WRITE, .aio_rw_flags = RWF_NOWAIT | RWF_HIPRI); COLLECT();'],
    ['kept', 'O_DIRECT', 'SUBMIT(WRITE, .aio_rw_flags = RWF_DSYNC); COLLECT();'],
    ['kept', 'O_DIRECT', 'SUBMIT(WRITE, .aio_rw_flags = RWF_SYNC); COLLECT();'],
    ['kept', 'O_DIRECT', 'SUBMIT(WRITE); COLLECT(); SUBMIT(.aio_lio_opcode = IOCB_CMD_FSYNC); COLLECT();'],
    ['kept', 'O_DIRECT | O_DSYNC', 'SUBMIT(WRITE, .aio_rw_flags = RWF_NOWAIT); COLLECT();'],
    ['kept', '0', 'write(fd, "x", 1); SUBMIT(.aio_lio_opcode = IOCB_CMD_FDSYNC); COLLECT();'],
  ] as const;

  async function fateOf(flags: string, save: string): Promise<string | undefined> {
    const body = `${asyncIo}
      char byte = 0;
      if (read(open("/data/saved", O_RDONLY), &byte, 1) >= 0) return printf(byte ? "kept" : "lost");
      int fd = open("/data/new", O_RDWR | O_CREAT | ${flags}, 0600);
      ${save}
      rename("/data/new", "/data/saved");
      pause();`;
    const losePower = (node: VirtualProcess): void => {
      node.kill('cut');
      node.start(ignore);
    };
    const [printed] = await printedWith(body, losePower);
    return printed;
  }

  for (const [fate, flags, save] of ways)
    it(`has ${fate} its data in a power loss after open(${flags}); ${save}`, async () => {
      assert.equal(await fateOf(flags, save), fate);
    });
});
