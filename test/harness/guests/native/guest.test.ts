/** What differs from Linux on purpose: repeatable chance, refusals, and the borders of a node. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { families } from '../../../../harness/guests/native/calls/index.ts';
import { needs } from '../../../programs.ts';
import { simulated, type Outcome } from '../python/running.ts';
import { missingFor, withMain } from './running.ts';

const outcomeOf = async (body: string): Promise<Outcome> => (await withMain(body, simulated))[0]!;

describe('a Linux program in the simulator', () => {
  before(async function () {
    needs(this, await missingFor());
  });

  it('has one meaning for each system call', () => {
    const names = families.flatMap((family) => Object.keys(family));
    assert.deepEqual(names, [...new Set(names)]);
  });

  it('gets its time, chance, numbers and addresses from the seed', async () => {
    const body = `
      long bytes[2]; struct stat status; char path[99];
      getrandom(bytes, 8, 0);
      read(open("/dev/urandom", O_RDONLY), bytes + 1, 8);
      fstat(creat("/tmp/new", 0600), &status);
      printf("%ld %ld %llu %ld %d %p %p %lu %ld %s", bytes[0], bytes[1], __builtin_ia32_rdtsc(), clock(), getpid(), path,
             malloc(1), status.st_ino, status.st_mtim.tv_nsec, getcwd(path, 99));`;
    const [first, other] = await withMain(body, (program) => simulated(program, [1, 2]));
    assert.deepEqual(await outcomeOf(body), first);
    assert.notEqual(other!.stdout, first!.stdout);
    assert.match(first!.stdout, / \/program$/);
  });

  it('resolves the names of its cluster, and no others', async () => {
    const { stdout } = await outcomeOf(`
      struct addrinfo *found;
      printf("%d %d", getaddrinfo("n1", 0, 0, &found), getaddrinfo("n9", 0, 0, &found) == EAI_NONAME);`);
    assert.equal(stdout, '0 1');
  });

  it('ignores the upper half of an int', async () => {
    const { stdout } = await outcomeOf('syscall(SYS_write, 0x7fffabcd00000001, "ok", 2);');
    assert.equal(stdout, 'ok');
  });

  it('lets time pass for a loop that polls', async () => {
    const { stdout } = await outcomeOf('for (long end = time(0) + 2; time(0) < end;); printf("over");');
    assert.equal(stdout, 'over');
  });

  it('keeps a file open while a thread is blocked on it', async () => {
    const { stdout } = await outcomeOf(`
      int ends[2]; pthread_t reader;
      pipe(ends); dup2(ends[0], 0); close(ends[0]);
      pthread_create(&reader, 0, (void *)getchar, 0);
      sleep(1); close(0);
      show("write", write(ends[1], "x", 1));`);
    assert.equal(stdout, 'write = 1\n');
  });

  it('is quoted when it crashes', async () => {
    const { failure } = await outcomeOf('fputs("no quorum\\n", stderr); abort();');
    assert.deepEqual(failure?.explanation.split('\n', 2), ['n1 was ended by SIGABRT', '  no quorum']);
  });

  it('is blamed for a file that the real machine lacks too', async () => {
    const { failure } = await outcomeOf('open("/proc/uptime", 0); open("log", 0); perror("open"); return 1;');
    assert.equal(failure?.explanation, 'n1 exited with code 1\n  open: No such file or directory');
  });

  it('sees several CPUs, so that its pools have several threads', async () => {
    const { stdout } = await outcomeOf(`
      cpu_set_t set;
      sched_getaffinity(0, sizeof set, &set);
      printf("%d %ld", CPU_COUNT(&set), sysconf(_SC_NPROCESSORS_ONLN));`);
    assert.equal(stdout, '4 4');
  });

  const refusals = [
    ['syscall(SYS_inotify_init1, 0);', /^the system call inotify_init1$/],
    ['send(socket(AF_INET, SOCK_STREAM, 0), "x", 1, MSG_OOB);', /^the system call sendmsg \(0x1\)$/],
    ['raise(SIGSTOP);', /^the system call kill \(SIGSTOP\)$/],
    ['execl("./cargo", "cargo", "run", NULL);', /^"cargo run", which compiles/],
    ['if (memfd_create("log", 0) < 0) perror("log");', /^the system call memfd_create$/],
    ['if (open("/proc/uptime", O_RDONLY) < 0) perror("open");', /needs this machine's \/proc\/uptime/],
    [
      'getsockopt(socket(AF_INET, SOCK_STREAM, 0), 6, TCP_MAXSEG, 0, 0); abort();',
      /^the system call getsockopt \(6, 2\)$/,
    ],
    ['while (dup(0) > 0);', /^4095 open files/],
    // Its registers repeat, but its memory does not.
    ['static long count; for (;;) __sync_fetch_and_add(&count, 1);', /^a thread that computes/],
  ] as const;
  for (const [body, message] of refusals)
    it(`is refused for ${body}`, () => assert.rejects(outcomeOf(body), { name: 'Unsupported', message }));

  it('is stopped once it has too many threads', async () => {
    const { storm } = await outcomeOf('for (pthread_t id;;) pthread_create(&id, 0, (void *)pause, 0);');
    assert.match(storm, /^a storm of threads: n1 /);
  });

  it('goes on after asking for a socket option that is not simulated', async () => {
    const query = 'getsockopt(socket(AF_INET, SOCK_STREAM, 0), 6, TCP_MAXSEG, 0, 0)';
    const { stdout } = await outcomeOf(`show("query", ${query}); pause();`);
    assert.equal(stdout, 'query: Protocol not available\n');
  });

  it('cannot change its original folder, even through a link', () =>
    withMain('symlink(argv[1], "link"); creat("link/new", 0600);', async ({ folder }) => {
      await assert.rejects(
        simulated({ folder, command: ['./main', `../..${folder}`] }),
        /outside the node's folders/,
      );
      assert.deepEqual(readdirSync(folder), ['main', 'main.c']);
    }));

  it('reaches neither a real socket nor a real process', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const bystander = spawn('sleep', ['600']);
    try {
      const { stdout } = await outcomeOf(`
        struct sockaddr_in to = {AF_INET, htons(${(server.address() as AddressInfo).port}), {htonl(INADDR_LOOPBACK)}};
        show("connect", connect(socket(AF_INET, SOCK_STREAM, 0), &to, sizeof to));
        show("kill", kill(${bystander.pid}, SIGTERM));`);
      assert.equal(stdout, 'connect: Connection refused\nkill: No such process\n');
    } finally {
      bystander.kill();
      server.close();
    }
  });

  it('leaves no process behind', async () => {
    const children = (): string[] =>
      readFileSync(`/proc/self/task/${process.pid}/children`, 'utf8').split(' ');
    const before = children();
    await outcomeOf('if (fork() == 0) { setsid(); fork(); pause(); } sleep(1);');
    assert.deepEqual(
      children().filter((pid) => !before.includes(pid)),
      [],
    );
  });
});
