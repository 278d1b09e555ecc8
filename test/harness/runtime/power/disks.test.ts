/** What a power loss leaves of the files of a real program. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createPrng, type Prng } from '../../../../harness/base/prng.ts';
import type { Damage } from '../../../../harness/contract/runtime.ts';
import { Disks } from '../../../../harness/runtime/power/disks.ts';
import { missingForPowerLoss } from '../../../../harness/runtime/power/unplug.ts';
import { processesWith } from '../../../e2e/processes.ts';
import { needs } from '../../../programs.ts';
import { Model } from './model.ts';
import { remainsOf } from '../../../../harness/runtime/power/survival.ts';
import { FailingDisk } from '../../../../harness/simulator/failingDisk.ts';

const operations = resolve('test/harness/runtime/power/operations.py');
const seeds = Number(process.env['POWER_SEEDS'] ?? 5);

/** As in undo.c. */
function randomOfWatcher(seed: number): Pick<Prng, 'int'> {
  let state = seed + 1;
  return {
    int(from, to) {
      state = (state * 48_271) % 2_147_483_647;
      return from + (state % (to - from));
    },
  };
}

describe('the disks of real programs', () => {
  let root = '';
  let disks: Disks;
  /** Every test has a new disk. */
  let disk = 0;
  const folderOf = (number = disk): string => join(root, `n${number}`);
  const read = (name = 'f'): string => readFileSync(join(folderOf(), name), 'latin1');
  const losePower = async (damage: Damage = 'cut'): Promise<number | undefined> =>
    (await disks.losePower(disk, damage, 1)).bytes;

  before(async function () {
    needs(this, missingForPowerLoss());
    root = mkdtempSync(join(tmpdir(), 'ordeal-disks-'));
    disks = await Disks.open(root, assert.ifError);
  });
  beforeEach(() => mkdirSync(folderOf(++disk)));
  after(async () => {
    if (root === '') return;
    await disks.close();
    assert.deepEqual([processesWith(root), existsSync(join(root, 'unplug'))], [[], false]);
    rmSync(root, { recursive: true, force: true });
  });

  function run(command: readonly string[], number = disk): void {
    const [program = '', ...args] = [...disks.enter(number, folderOf(number)), ...command];
    assert.equal(spawnSync(program, args, { cwd: folderOf(number), encoding: 'utf8' }).stderr, '');
  }
  const shell = (script: string, number = disk): void => run(['sh', '-c', script], number);
  const python = (script: string): void =>
    run(['python3', '-Sc', `import ctypes, os\nlibc = ctypes.CDLL(None, use_errno=True)\n${script}`]);

  it('keeps all synced data and drops the rest, over random operations, kills and power losses', async () => {
    for (let seed = 1; seed <= seeds; seed++) {
      const [prng, model] = [createPrng(seed), new Model()];
      for (let life = 1; life <= 6; life++) {
        const script = Array.from({ length: prng.int(1, 30) }, () => model.next(prng));
        run(['python3', '-S', operations, JSON.stringify(script)]);
        await disks.onDown(disk);
        assert.deepEqual(readdirSync(folderOf()).sort(), [...model.files.keys()].sort());
        for (const [name, { now }] of model.files) assert.equal(read(name), now.toString('latin1'));
        if (prng.chance(0.35)) continue;
        const damage = prng.pick(['cut', 'cut', 'tear', 'flip'] as const);
        await disks.losePower(disk, damage, seed);
        for (const name of model.files.keys()) {
          const found = readFileSync(join(folderOf(), name));
          assert.doesNotThrow(
            () => model.check(name, found, damage),
            `seed ${seed}, life ${life}, ${damage}`,
          );
          model.settle(name, found);
        }
      }
      shell('rm -f a b c d');
    }
  }).timeout(10_000 * seeds);

  const outcomes: Readonly<Record<string, readonly [script: string, left: string]>> = {
    'drops an unsynced append': ['printf abc >f; sync f; printf def >>f', 'abc'],
    'empties a file that was renamed without a sync': ['printf old >f; sync f; printf new >t; mv t f', ''],
    'counts a sync through a new name': ['printf new >t; mv t f; sync f', 'new'],
    'does not take the sync of a folder for that of its files': ['printf abc >f; sync .', ''],
    'counts syncfs': ['printf abc >f; sync -f .', 'abc'],
    'counts sync': ['printf abc >f; sync', 'abc'],
    'does not mistake a new file for a deleted one': ['printf abc >t; rm t; printf new >f; sync f', 'new'],
    'keeps synced bytes when a truncation fails': [
      'printf abc >f; sync f; python3 -c \'import os; os.ftruncate(os.open("f", 0), 0)\' 2>/dev/null',
      'abc',
    ],
    'lets a program run a file that it has just written': [
      'cp /bin/echo echo; ./echo -n ran >f; sync f',
      'ran',
    ],
    'leaves compiler caches alone': [
      'mkdir __pycache__; printf abc >__pycache__/c; mv __pycache__/c f',
      'abc',
    ],
  };
  for (const [title, [script, left]] of Object.entries(outcomes))
    it(title, async () => {
      shell(script);
      await losePower();
      assert.equal(read(), left);
    });

  /** The synced size, the size to which the file is then cut, and the position and length of a write. */
  const vectors = {
    'an append': [700, 700, 700, 1500],
    'an overwrite': [5000, 5000, 300, 4200],
    'an overwrite that grows the file': [1024, 1024, 500, 2000],
    'a rewrite': [1500, 0, 0, 1800],
    'a write after a truncation': [3000, 1100, 600, 900],
    'a write beyond the end': [10, 10, 2000, 600],
  } as const;
  for (const [title, [size, smallestSize, at, length]] of Object.entries(vectors))
    it(`leaves the same of ${title} as the simulator`, async () => {
      const synced = Buffer.alloc(size, 'a');
      const write = `printf ${'b'.repeat(length)} | dd of=f bs=8k seek=${at} oflag=seek_bytes conv=notrunc status=none`;
      for (const [seed, damage] of (['cut', 'tear', 'tear', 'tear', 'flip', 'flip'] as const).entries()) {
        shell(`printf ${synced.toString()} >f; sync f; truncate -s ${smallestSize} f; ${write}`);
        const current = Buffer.from(read(), 'latin1');
        const { broken } = await disks.losePower(disk, damage, seed);
        const expected = remainsOf({ synced, current, smallestSize }, damage, randomOfWatcher(seed));
        assert.equal(read(), expected.content.toString('latin1'), `${damage}, seed ${seed}`);
        assert.deepEqual(broken, expected.broken && { file: 'f', how: expected.broken });
      }
    });

  it('often ends a torn file where one of its writes ended, as the simulator does', async () => {
    const [synced, current] = [Buffer.from('a'), Buffer.from(`a${'b'.repeat(2100)}`)];
    const writeEnds = [701, 1401, 2101];
    const sizes = new Set<number>();
    for (let seed = 1; seed <= 30; seed++) {
      shell(`printf a >f; sync f; for i in 1 2 3; do printf ${'b'.repeat(700)} >>f; done`);
      await disks.losePower(disk, 'tear', seed);
      const expected = remainsOf(
        { synced, current, smallestSize: 1, writeEnds },
        'tear',
        randomOfWatcher(seed),
      );
      assert.equal(read(), expected.content.toString('latin1'), `seed ${seed}`);
      sizes.add(read().length);
    }
    assert.ok(sizes.has(701) || sizes.has(1401), [...sizes].join());
  });

  it('leaves a node that joins later the files that it was given', async () => {
    mkdirSync(join(folderOf(), 'program'));
    writeFileSync(join(folderOf(), 'program', 'given'), '');
    disks.syncsFolders = true;
    try {
      shell(': >program/made');
    } finally {
      disks.syncsFolders = false;
    }
    await losePower();
    assert.deepEqual(readdirSync(join(folderOf(), 'program')), ['given']);
  });

  it('fails a whole overwrite on a full disk, as the simulator does', async () => {
    shell('printf abcd >f');
    await disks.failCalls(disk, 'growth');
    shell('printf wxyz 2>/dev/null 1<>f');
    assert.deepEqual([await disks.failCalls(disk, 'none'), read()], [{ file: 'f', error: 'ENOSPC' }, 'abcd']);
    const simulated = new FailingDisk();
    simulated.set({ kind: 'full' }, () => undefined);
    assert.equal(simulated.errorOf('write', 'f'), 'ENOSPC');
  });

  it('counts a sync that does not wait for the real disk', async () => {
    const [program = '', ...args] = disks.enter(disk, folderOf(), true);
    const script = 'printf abc >f && sync f && printf def >>f';
    assert.equal(spawnSync(program, [...args, 'sh', '-c', script], { cwd: folderOf() }).status, 0);
    assert.deepEqual([await losePower(), read()], [3, 'abc']);
  });

  it('says how much it undid, and nothing the second time', async () => {
    shell('printf abcd >f; sync f; printf aX 1<>f; printf 12345 >g; printf outside >../outside');
    const what = 'cut: 6 unsynced bytes were lost, in 2 files';
    assert.deepEqual(await disks.losePower(disk, 'cut', 1), { bytes: 6, what });
    assert.deepEqual([await losePower(), read('../outside')], [0, 'outside']);
  });

  it('counts the writes of a ready node, and names the files that it spared and that were read', async () => {
    shell('printf 1 >pid; sync pid; printf 1 >../pid');
    await disks.onReady(disk);
    shell(`printf a >f; printf b >>f; sync f; printf c >>f
      printf a >"../a log"; printf a >../new; printf b >>../new; mv ../new ../store
      printf a >../deleted; rm ../deleted; mkdir ../__pycache__; printf a >../__pycache__/c`);
    await losePower();
    const store = realpathSync(join(root, 'store'));
    const spared = [store, realpathSync(join(root, 'a log'))];
    const counts = { watched: 3, synced: 2, unfollowed: 3, spared, unseen: [] };
    assert.deepEqual(await disks.writes(disk), { ...counts, readBack: [] });
    shell('cat ../store ../pid ../__pycache__/c; printf b >>"../a log"; printf 2 >pid; sync pid');
    assert.deepEqual(await disks.writes(disk), { ...counts, readBack: [store] });
  });

  it('leaves a file elsewhere alone, even if it has a second name in the folder', async () => {
    await disks.onReady(disk);
    shell('printf abc >../linked; ln ../linked f');
    await losePower();
    assert.equal(read(), 'abc');
  });

  it('does not let many files elsewhere crowd out those in the folder', async () => {
    await disks.onReady(disk);
    shell('printf abc >f; mkdir ../many; for name in $(seq 300); do printf x >../many/$name; done');
    assert.equal(await losePower(), 3);
    assert.equal((await disks.writes(disk)).unfollowed, 300);
  });

  it('outlasts the signal with which a batch system ends a job', async () => {
    const [watcher] = processesWith(join(root, 'unplug'));
    process.kill(watcher!.pid, 'SIGTERM');
    shell('printf abc >f');
    assert.equal(await losePower(), 3);
  });

  it('tears a write into sectors that arrived and sectors that did not', async () => {
    python(`f = os.open("f", os.O_RDWR | os.O_CREAT)
os.write(f, b"o" * 32768); os.fsync(f); os.pwrite(f, b"n" * 32768, 0)`);
    await losePower('tear');
    assert.match(read(), /^(o{512}|n{512}){64}$/);
    assert.ok(read().includes('on') && read().includes('no'));
  });

  it('keeps a synchronous write that another thread overtakes', async () => {
    // The splice waits inside the kernel until the pipe has data.
    python(`import threading, time
plain = os.open("f", os.O_RDWR | os.O_CREAT); os.write(plain, b"...."); os.fsync(plain)
out, into = os.pipe()
slow = threading.Thread(target=os.splice, args=(out, os.open("f", os.O_WRONLY | os.O_DSYNC), 2))
slow.start(); time.sleep(0.1)
os.pwrite(plain, b"x", 3); os.write(into, b"ok"); slow.join()`);
    await losePower();
    assert.match(read(), /^ok\./);
  });

  it('keeps what one thread synced while another was writing', async () => {
    python(`import threading
f = os.open("f", os.O_RDWR | os.O_CREAT)
def scribble():
    while True: os.pwrite(f, os.urandom(8), 100)
threading.Thread(target=scribble, daemon=True).start()
for at in range(50): os.pwrite(f, b"s", at); os.fdatasync(f)
os._exit(0)`);
    await losePower();
    assert.match(read(), /^s{50}/);
  });

  it('keeps a write that bypasses the page cache', async () => {
    python(`import mmap
block = mmap.mmap(-1, 4096); block.write(b"d" * 4096)
os.write(os.open("f", os.O_WRONLY | os.O_CREAT | os.O_DIRECT), block)`);
    await losePower();
    assert.equal(read(), 'd'.repeat(4096));
  });

  it('follows a direct write once it is synced, even if its file was mapped before', async () => {
    await disks.onReady(disk);
    python(`import mmap
for name in "fg":
    f = os.open(name, os.O_RDWR | os.O_CREAT | os.O_DIRECT); os.ftruncate(f, 4096)
    mmap.mmap(f, 4096).close(); os.write(f, mmap.mmap(-1, 4096))
os.fsync(f)`);
    await losePower();
    assert.deepEqual((await disks.writes(disk)).spared, [realpathSync(join(folderOf(), 'f'))]);
  });

  it('still knows at the next power loss that a spared file was read', async () => {
    await disks.onReady(disk);
    shell('printf a >../lazy');
    await losePower();
    await disks.onReady(disk);
    assert.deepEqual((await disks.writes(disk)).readBack, []);
    shell('read line <../lazy; printf b >>../lazy');
    await losePower();
    const { spared, readBack } = await disks.writes(disk);
    assert.deepEqual(readBack, [realpathSync(join(root, 'lazy'))]);
    assert.deepEqual(spared, readBack);
  });

  it('names a mapped file even after its sync, unless a database rebuilds it', async () => {
    python(`import mmap
for name in "db", "db-shm":
    f = os.open(name, os.O_RDWR | os.O_CREAT); os.ftruncate(f, 4096); mmap.mmap(f, 4096); os.fsync(f)`);
    await losePower();
    assert.deepEqual((await disks.writes(disk)).unseen, [realpathSync(join(folderOf(), 'db'))]);
  });

  it("does not take a JVM's performance counters for data", async () => {
    python(`import mmap
os.mkdir("../hsperfdata_user"); f = os.open("../hsperfdata_user/7", os.O_RDWR | os.O_CREAT)
os.ftruncate(f, 4096); mmap.mmap(f, 4096)`);
    await losePower();
    assert.deepEqual((await disks.writes(disk)).spared, []);
  });

  it('refuses io_uring and kernel AIO, which could hide a sync', () => {
    const ioSetup = process.arch === 'x64' ? 206 : 0;
    python(
      `for call in (425, ${ioSetup}): assert (libc.syscall(call, 1, 0), ctypes.get_errno()) == (-1, 38)`,
    );
  });

  it('keeps a file that a hook changed while the node was down, and still undoes the others', async () => {
    shell('printf old >f; printf old >g');
    await disks.onDown(disk);
    writeFileSync(join(folderOf(), 'f'), 'new');
    shell('true');
    await losePower();
    assert.deepEqual([read('f'), read('g')], ['new', '']);
  });

  it("counts another node's sync of a file, but not of its own disk", async () => {
    mkdirSync(folderOf(disk + 100));
    shell('printf abc >f; printf abc >g');
    shell(`sync ${folderOf()}/f; sync -f .`, disk + 100);
    await losePower();
    assert.deepEqual([read('f'), read('g')], ['abc', '']);
  });

  it('leaves a folder alone in which another node writes', async () => {
    mkdirSync(folderOf(disk + 100));
    shell('printf abc >f');
    shell(`printf abc >${folderOf()}/g`, disk + 100);
    await assert.rejects(
      losePower(),
      /the disk was left unchanged, because another node writes to its folder/,
    );
    assert.equal(read(), 'abc');
  });

  it('bounds its log by letting the oldest files survive', async () => {
    shell('for name in $(seq 300); do printf x >$name; done');
    assert.deepEqual([await losePower(), read('44'), read('45')], [256, 'x', '']);
    python(`for name in "fg":
    f = os.open(name, os.O_RDWR | os.O_CREAT); os.ftruncate(f, 40 << 20); os.fsync(f)
    os.write(f, b"x" * (40 << 20))`);
    await losePower();
    assert.deepEqual([read('f').includes('\0'), read('g').includes('x')], [false, false]);
  });
});
