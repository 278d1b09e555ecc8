/** The disks of a cluster of black-box programs. It runs the watcher that knows what each node has not synced (watch.c). */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { constants } from 'node:os';
import { basename } from 'node:path';
import { createInterface } from 'node:readline';
import { HarnessError } from '../../contract/exit.ts';
import type { Damage, DiskWrites, PowerLoss } from '../../contract/runtime.ts';
import { compileUnplug } from './unplug.ts';
import { brokenFileIn, unnamedFile } from '../../contract/brokenFile.ts';
import type { DiskError, FailingCall } from '../../contract/diskTrouble.ts';
import type { Duplex } from 'node:stream';
import { FolderNames } from './folderNames.ts';

/** Why a power loss left a disk alone, by the third word of the watcher's answer. */
const obstacles: Readonly<Record<string, string>> = {
  shared: 'another node writes to its folder',
  hidden: 'Ordeal may not inspect its processes, or they are 32-bit programs',
};

/** How many files an event names. A store may have one for each key. */
const namedMax = 5;

/** The files that a database maps or writes directly, and whose unsynced part it rebuilds after a crash. */
const rebuiltFiles: readonly RegExp[] = [
  // SQLite's index of its log, and LMDB's table of readers.
  /-shm$/,
  /(?:\/lock\.mdb|-lock)$/,
  /^\/dev\/shm\/PostgreSQL\.\d+$/,
  // InnoDB replays its synced log over its pages.
  /(?:\.ibd|\.dblwr|\/ib(?:data|tmp)\d+|\/undo_?\d+|\/tc\.log)$/,
];

export class Disks {
  /** Nodes that start from now on wait for the watcher before each read too, which makes them slower. */
  mayFailReads = false;
  /** For the nodes that start from now on, a power loss also undoes the names in folders that were not synced. */
  syncsFolders = false;
  private readonly names = new Map<number, FolderNames>();
  private readonly program: string;
  /** The name of the watcher's socket, and the secret that nodes must present there. */
  private readonly address = [`ordeal-${randomUUID()}`, randomUUID()];
  private readonly watcher: ChildProcessWithoutNullStreams;
  private readonly answers: AsyncIterator<string, undefined>;
  /** Resolves when the watcher has ended. */
  private readonly ended: Promise<HarnessError>;
  private isClosing = false;

  private constructor(program: string, onFailed: (error: Error) => void) {
    this.program = program;
    // Its own session keeps Ctrl-C away, since the nodes cannot write without it. It ends with its input.
    this.watcher = spawn(program, ['watch', ...this.address], {
      detached: true,
      env: {},
      stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
    });
    const folderSyncs = this.watcher.stdio[3] as Duplex;
    createInterface({ input: folderSyncs })
      .on('error', () => undefined)
      .on('line', (line) => {
        const [disk, inode] = line.split(' ');
        this.syncFolder(Number(disk), inode === '0' ? null : inode!);
        folderSyncs.write('\n');
      });
    folderSyncs.on('error', () => undefined);
    const { stdin, stdout, stderr } = this.watcher;
    let complaint = '';
    stdin.on('error', () => undefined);
    stderr.on('data', (text: Buffer) => (complaint += text.toString()));
    this.watcher.on('error', ({ message }) => (complaint += message));
    this.answers = createInterface({ input: stdout })[Symbol.asyncIterator]();
    this.ended = new Promise((resolve) =>
      this.watcher.once('close', (code, signal) => {
        const error = new HarnessError(
          `the watcher of the disks ended: ${complaint.trim() || (signal ?? code)}`,
        );
        if (!this.isClosing) onFailed(error);
        resolve(error);
      }),
    );
  }

  /** `folder` holds the compiled program until `close`. Throws UsageError if this machine cannot run it. */
  static async open(folder: string, onFailed: (error: Error) => void): Promise<Disks> {
    const disks = new Disks(await compileUnplug(folder), onFailed);
    // It answers once it listens.
    await disks.sync();
    return disks;
  }

  /** A command prefix that puts this folder on the disk with this number. It execs the command. */
  enter(disk: number, folder: string, syncsInstantly = false): readonly string[] {
    if (this.syncsFolders && !this.names.has(disk)) {
      this.names.set(disk, new FolderNames(folder, `${folder}-names`));
      // A node that joins later has missed `sync`, and would lose its own program.
      this.syncFolder(disk, null);
    }
    return [
      this.program,
      'launch',
      ...this.address,
      String(disk),
      folder,
      `${syncsInstantly ? 'instant' : 'real'}${this.mayFailReads ? ',reads' : ''}${this.syncsFolders ? ',folders' : ''}`,
    ];
  }

  /** Everything that has been written so far, on any disk, will survive. */
  async sync(): Promise<void> {
    await this.ask('sync');
    for (const names of this.names.values()) names.sync(null);
  }

  /** Takes its inode, or null for all folders of the disk. */
  syncFolder(disk: number, inode: string | null): void {
    this.names.get(disk)?.sync(inode);
  }

  /** Reports that a node serves clients. Its writes count from now until it is down. */
  async onReady(disk: number): Promise<void> {
    await this.ask(`ready ${disk}`);
  }

  /** What became of a node's writes. Those that could not be followed are known up to its last power loss. */
  async writes(disk: number): Promise<DiskWrites> {
    const [watched, synced, unfollowed, ...rest] = (await this.ask(`count ${disk}`)).split(' ');
    const spared = rest.map(sparedFileOf).sort((one, other) => other.writes - one.writes);
    const read = spared.filter(({ isRead }) => isRead);
    const unseen = spared.filter(
      ({ isUnseen, path }) => isUnseen && !rebuiltFiles.some((one) => one.test(path)),
    );
    return {
      watched: Number(watched),
      synced: Number(synced),
      unfollowed: Number(unfollowed),
      spared: pathsOf(spared),
      readBack: pathsOf(read),
      unseen: pathsOf(unseen),
    };
  }

  /** Reports that a node's processes are gone. A file that somebody changes before they are back will survive. */
  async onDown(disk: number): Promise<void> {
    await this.ask(`down ${disk}`);
  }

  /** Damages what a dead node had not synced. Throws if it is unknown what that is. */
  async losePower(disk: number, damage: Damage, seed: number): Promise<PowerLoss> {
    const answer = await this.ask(`lose ${disk} ${damage} ${seed}`);
    const [lost, files, sight = '', how = '', hexPath = ''] = answer.split(' ');
    const [bytes, obstacle] = [Number(lost), obstacles[sight]];
    const unnamed = sight === 'shared' ? [] : (this.names.get(disk)?.undo() ?? []);
    if (unnamed.length > 0)
      return {
        what: `${damage}: ${unnamed.length} unsynced names were lost`,
        bytes: bytes || undefined,
        broken: unnamedFile(unnamed),
      };
    if (bytes === 0 && obstacle !== undefined)
      throw new Error(`the disk was left unchanged, because ${obstacle}`);
    const where = files === '1' ? '1 file' : `${files} files`;
    const what = `${damage}: ${bytes} unsynced bytes were lost, in ${where}`;
    const broken = brokenFileIn({ file: basename(Buffer.from(hexPath, 'hex').toString()), how });
    return { bytes, what, ...(broken && { broken }) };
  }

  /** Sets which calls fail, unless they stay the `same`. Returns the first that has failed, once. */
  async failCalls(
    disk: number,
    calls: FailingCall | 'growth' | 'none' | 'same',
  ): Promise<{ readonly file: string; readonly error: DiskError } | undefined> {
    const [result, hexName] = (await this.ask(`fail ${disk} ${calls}`)).split(' ');
    if (hexName === undefined) return undefined;
    const error = Number(result) > 0 ? 'short' : Number(result) === -constants.errno.EIO ? 'EIO' : 'ENOSPC';
    return { file: Buffer.from(hexName, 'hex').toString(), error };
  }

  /** For each file that a node has synced, by inode: the offset before which no byte belongs to its last write. */
  async lastWrites(disk: number): Promise<ReadonlyMap<string, number>> {
    const pairs = (await this.ask(`synced ${disk}`)).matchAll(/(\d+):(\d+)/g);
    return new Map(pairs.map(([, inode, offset]) => [inode!, Number(offset)]));
  }

  async close(): Promise<void> {
    this.isClosing = true;
    this.watcher.stdin.end();
    await this.ended;
    for (const names of this.names.values()) names.close();
    rmSync(this.program, { force: true });
  }

  private async ask(command: string): Promise<string> {
    this.watcher.stdin.write(`${command}\n`);
    const { value } = await this.answers.next();
    if (value === undefined) throw await this.ended;
    return value;
  }
}

function pathsOf(files: readonly { readonly path: string }[]): readonly string[] {
  return [...new Set(files.map(({ path }) => path))].slice(0, namedMax);
}

function sparedFileOf(word: string): { writes: number; isRead: boolean; isUnseen: boolean; path: string } {
  const [writes, isRead, isUnseen, hexPath] = word.split(':');
  return {
    writes: Number(writes),
    isRead: isRead === '1',
    isUnseen: isUnseen === '1',
    path: Buffer.from(hexPath!, 'hex').toString(),
  };
}
