/** Ways to save the text "kept", and what a power loss makes of each. */

/** `unknown`: the run cannot pass. `refused`: the simulator rejects the program. */
export type Fate = 'kept' | 'lost' | 'unknown' | 'refused';

export interface Way {
  readonly title: string;
  /** The name of the program's file, and its text. It prints what it finds, saves, and waits as long as it is told. */
  readonly program: readonly [name: string, source: string];
  readonly real: Fate;
  readonly simulated: Fate;
  /** In the simulator on a machine without seccomp, such as a Mac. Only for ways that depend on it. */
  readonly withoutSeccomp: Fate | undefined;
}

/** `save` and `load` have the paths `inside` and `outside`, of the node's folder. */
function python(save: string, load = 'read(inside)'): Way['program'] {
  const source = `import os, sys, tempfile, time
data, outside, seconds = sys.argv[1:]
inside = data + "/file"
def read(path): return open(path).read() if os.path.exists(path) else ""
def write(path, flags=0):
    fd = os.open(path, os.O_RDWR | os.O_CREAT | flags)
    os.write(fd, b"kept")
    return fd
def rows():
    import sqlite3
    try: return sqlite3.connect(inside).execute("select * from t").fetchall()
    except sqlite3.DatabaseError: return []
print("found", ${load}, flush=True)
if seconds != "read":
    ${save}
    print("saved", flush=True)
    time.sleep(int(seconds))
os._exit(0)`;
  return ['node.py', source];
}

function sqlite(...pragmas: readonly string[]): Way['program'] {
  const script = `${pragmas.map((pragma) => `pragma ${pragma};`).join('')} create table t (v); insert into t values ('kept')`;
  return python(`import sqlite3; db = sqlite3.connect(inside); db.executescript("${script}")`, 'rows()');
}

function libc(call: string): Way['program'] {
  return python(`import ctypes; libc = ctypes.CDLL(None); ${call}`);
}

function javascript(save: string, path = 'inside'): Way['program'] {
  const source = `import fs from 'node:fs';
const [data, outside, seconds] = process.argv.slice(2);
const inside = data + '/file';
console.log('found', fs.existsSync(${path}) && fs.readFileSync(${path}, 'utf8'));
if (seconds !== 'read') {
  ${save};
  console.log('saved');
  setTimeout(() => {}, seconds * 1000);
}`;
  return ['node.mjs', source];
}

function way(
  title: string,
  program: Way['program'],
  real: Fate,
  simulated = real,
  withoutSeccomp?: Fate,
): Way {
  return { title, program, real, simulated, withoutSeccomp };
}

const temporary = 'fd, name = tempfile.mkstemp(); os.write(fd, b"kept")';
const unnamed = 'fd = os.open(data, os.O_RDWR | os.O_TMPFILE); os.write(fd, b"kept")';
const link = 'os.link(f"/proc/self/fd/{fd}", inside, src_dir_fd=fd)';
const mapped = 'import mmap; fd = os.open(inside, os.O_RDWR | os.O_CREAT); os.ftruncate(fd, 4); os.fsync(fd)';
/** As InnoDB opens its log. The flags are MAP_SHARED_VALIDATE and MAP_SYNC. */
const triesMapSync = `${mapped}
    try: mmap.mmap(fd, 4, 0x80003)
    except OSError: os.fsync(write(inside))`;

export const ways: readonly Way[] = [
  way('a plain write', python('write(inside)'), 'lost'),
  way('fsync', python('os.fsync(write(inside))'), 'kept', 'kept', 'kept'),
  way('sync of the folder only', python('write(inside); os.fsync(os.open(data, 0))'), 'lost'),
  way("a file named like SQLite's", python('write(inside + "-wal")', 'read(inside + "-wal")'), 'lost'),
  way('O_DSYNC', python('write(inside, os.O_DSYNC)'), 'kept', 'refused'),
  way('RWF_DSYNC', python('os.pwritev(write(inside), [b"kept"], 0, os.RWF_DSYNC)'), 'kept', 'refused'),
  way('mmap', python(`${mapped}; mmap.mmap(fd, 4).write(b"kept")`), 'unknown', 'refused'),
  way('fsync after trying MAP_SYNC', python(triesMapSync), 'kept', 'refused'),

  way('fsync in C', libc('assert libc.fsync(write(inside)) == 0'), 'kept', 'kept', 'refused'),
  way('fsync in C of a closed file', libc('write(inside); assert libc.fsync(999) == -1'), 'lost'),
  way(
    'O_DSYNC in C',
    libc('write(inside); os.write(libc.open(inside.encode(), os.O_RDWR | os.O_DSYNC), b"kept")'),
    'kept',
    'refused',
  ),
  way('sync_file_range', libc('libc.sync_file_range(write(inside), None, None, 7)'), 'lost'),
  way(
    'io_submit in C',
    libc('write(inside); libc.syscall({"x86_64": 209, "aarch64": 2}[os.uname().machine], None, None, None)'),
    'lost',
    'refused',
  ),

  way('SQLite', sqlite(), 'kept', 'kept', 'kept'),
  way('SQLite without syncs', sqlite('synchronous=off'), 'lost', 'lost', 'refused'),
  way('SQLite with a truncated journal', sqlite('journal_mode=truncate'), 'kept'),
  way('SQLite with a synced WAL', sqlite('journal_mode=wal', 'synchronous=full'), 'kept', 'kept', 'kept'),
  way('SQLite with a lazy WAL', sqlite('journal_mode=wal', 'synchronous=normal'), 'lost', 'lost', 'refused'),

  way('a temporary file', python(`${temporary}; os.rename(name, inside)`), 'lost'),
  way('a synced temporary file', python(`${temporary}; os.fsync(fd); os.rename(name, inside)`), 'kept'),
  way('O_TMPFILE', python(`${unnamed}; ${link}`), 'lost', 'refused'),
  way('a synced O_TMPFILE', python(`${unnamed}; os.fsync(fd); ${link}`), 'kept', 'refused'),

  way('a file elsewhere', python('write(outside)', 'read(outside)'), 'unknown', 'refused'),
  way('a synced file elsewhere', python('os.fsync(write(outside))', 'read(outside)'), 'unknown', 'refused'),
  way(
    'a file elsewhere, with a synced log inside',
    python('write(outside); os.fsync(write(inside))', 'read(outside)'),
    'unknown',
    'refused',
  ),
  way('fsync, with a log elsewhere', python('write(outside); os.fsync(write(inside))'), 'kept', 'refused'),
  way(
    'a link to a file elsewhere',
    python('os.symlink(outside, inside); write(inside)'),
    'unknown',
    'refused',
  ),
  way(
    'a file in .cache',
    python('os.mkdir(data + "/.cache"); write(data + "/.cache/f")', 'read(data + "/.cache/f")'),
    'unknown',
    'lost',
  ),

  way('writeFileSync', javascript(`fs.writeFileSync(inside, 'kept')`), 'lost'),
  way('writeFileSync with flush', javascript(`fs.writeFileSync(inside, 'kept', { flush: true })`), 'kept'),
  way('the flag as', javascript(`fs.writeSync(fs.openSync(inside, 'as'), 'kept')`), 'kept'),
  way(
    'a file handle with datasync',
    javascript(
      `const file = await fs.promises.open(inside, 'a'); await file.write('kept'); await file.datasync()`,
    ),
    'kept',
  ),
  way(
    'a stream with flush',
    javascript(
      `await new Promise((done) => fs.createWriteStream(inside, { flush: true }).on('close', done).end('kept'))`,
    ),
    'kept',
  ),
  way(
    'writeFileSync elsewhere',
    javascript(
      `fs.mkdirSync(outside, { recursive: true }); fs.writeFileSync(outside + '/f', 'kept')`,
      `outside + '/f'`,
    ),
    'unknown',
    'lost',
  ),
];
