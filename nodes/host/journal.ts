/**
 * A node's journal. Records are buffered in memory, and a sync writes and fdatasyncs all of them together (group
 * commit). A compaction writes a new file and renames it into place. Synced records survive anything but the loss of
 * the disk. Recovery truncates a torn last write, and rejects damage elsewhere (see journalFormat.ts).
 *
 * A second file, `journal.synced`, publishes the durable length. It is written after every sync and never synced
 * itself, so it is never ahead: data missing below that length was lost, not torn. Disk fault injection also reads
 * it, to avoid damaging durable data. After a power loss it may be behind, and a lost end of the journal then goes unnoticed,
 * unless `syncsLength` pays for a second sync.
 *
 * Each incarnation is journaled before its core starts, so no two incarnations share a random stream.
 */
import type { OptionValues } from '../../harness/contract/system.ts';
import type { Disk, DiskFile } from './disk.ts';
import {
  decodeJournal,
  encodeFrame,
  generationOf,
  JournalCorrupt,
  JournalOfAnother,
  type DecodedJournal,
  type JournalHeader,
} from './journalFormat.ts';
import { journalBugs } from '../kernel/bugs.ts';

export const journalFile = 'journal';
export const syncedFile = 'journal.synced';
const newFile = 'journal.new';

export interface JournalCounters {
  /** Completed syncs, compactions included. */
  syncs: number;
  /** Records made durable. */
  records: number;
  bytes: number;
  compactions: number;
}

/** Identifies the node that owns a journal. Any other node refuses to open it. */
export interface JournalOwner {
  readonly model: string;
  readonly node: string;
  /** The options that determine how its records are interpreted. */
  readonly options?: OptionValues;
}

export interface JournalSettings {
  readonly syncsLength?: boolean | undefined;
  readonly bug?: string | null;
}

export class Journal<Record> {
  readonly counters: JournalCounters = { syncs: 0, records: 0, bytes: 0, compactions: 0 };
  /** One more than the journal's previous incarnation. Durable before `open` resolves. */
  readonly incarnation: number;
  /** The records of earlier incarnations, in order. */
  readonly recovered: readonly Record[];
  /** The size of the torn write that recovery truncated, in bytes. */
  readonly tornBytes: number;

  private readonly disk: Disk;
  private readonly owner: JournalOwner;
  private readonly settings: JournalSettings;
  private readonly synced: DiskFile;
  private file: DiskFile | null = null;
  private generation: number;
  /** The length of the file; all of it is durable, except during a sync. */
  private fileBytes = 0;
  /** Serialized on append, so that later mutations by the core do not affect them. */
  private pending: string[] = [];
  /** Whether `pending` replaces the whole journal. */
  private replaces = false;

  /** Opens or creates the journal in this folder, and starts the next incarnation. Throws `JournalCorrupt`. */
  static async open<Record>(
    disk: Disk,
    owner: JournalOwner,
    settings: JournalSettings = {},
  ): Promise<Journal<Record>> {
    const bytes = disk.read(journalFile);
    // A length is published only after the journal's rename is durable, so the journal must exist.
    if (bytes === null && (disk.read(syncedFile)?.length ?? 0) > 0)
      throw new JournalCorrupt(`it is missing, although ${syncedFile} shows that it existed`);
    const published = bytes === null ? undefined : publishedBytes(disk, bytes);
    const found =
      bytes === null ? null : decodeJournal(bytes, published, settings.bug === journalBugs.endsAtDamage);
    if (found !== null) checkOwner(owner, found);
    const journal = new Journal<Record>(disk, owner, found, settings);
    if (found === null) await journal.rewrite([]);
    else await journal.resume(found.lengthBytes, published ?? 0);
    return journal;
  }

  private constructor(
    disk: Disk,
    owner: JournalOwner,
    found: DecodedJournal | null,
    settings: JournalSettings,
  ) {
    this.settings = settings;
    this.disk = disk;
    this.owner = owner;
    this.synced = disk.open(syncedFile, false);
    this.incarnation = (found?.incarnation ?? 0) + 1;
    this.recovered = (found?.records ?? []) as readonly Record[];
    this.tornBytes = found?.tornBytes ?? 0;
    this.generation = found?.header.generation ?? 0;
  }

  /** Buffers records. They are durable once the next `sync` completes. */
  append(records: readonly Record[]): void {
    for (const record of records) this.pending.push(JSON.stringify(record));
  }

  /** Atomically replaces the journal, including buffered records. Durable once the next `sync` completes. */
  replace(records: readonly Record[]): void {
    this.pending = [];
    this.replaces = true;
    this.append(records);
  }

  /** Makes all records added before this call durable. Calls must not overlap. */
  async sync(): Promise<void> {
    const { pending, replaces } = this;
    this.pending = [];
    this.replaces = false;
    if (replaces) await this.rewrite(pending);
    else await this.extend(pending.map((json) => encodeFrame(this.fileBytes, 'r', json)).join(''));
    this.counters.records += pending.length;
  }

  /** The size of the file. */
  get lengthBytes(): number {
    return this.fileBytes;
  }

  close(): void {
    this.file?.close();
    this.synced.close();
    this.file = null;
  }

  /**
   * Continues an existing file: truncates the torn tail and appends the new incarnation. The last records may be
   * intact but unsynced, since the page cache outlives a killed process, so only the published length counts as
   * durable.
   */
  private async resume(intactBytes: number, publishedBytes: number): Promise<void> {
    this.file = this.disk.open(journalFile, false);
    this.file.truncate(intactBytes);
    this.fileBytes = intactBytes;
    await this.extend(encodeFrame(publishedBytes, 'i', String(this.incarnation)));
  }

  private async extend(frames: string): Promise<void> {
    if (this.file === null) throw new Error('the journal is closed');
    const bytes = Buffer.from(frames);
    this.file.write(bytes, this.fileBytes);
    this.fileBytes += bytes.length;
    await this.syncFile(this.file);
    await this.recordSync(bytes.length);
  }

  /** Replaces the file with a new one that has these records as its base. */
  private async rewrite(records: readonly string[]): Promise<void> {
    this.generation += 1;
    const header: JournalHeader = {
      format: 'ordeal-journal',
      version: 1,
      ...this.owner,
      generation: this.generation,
      incarnation: this.incarnation,
      records: records.length,
    };
    const base = records.map((json) => encodeFrame(0, 'r', json)).join('');
    const bytes = Buffer.from(encodeFrame(0, 'h', JSON.stringify(header)) + base);
    const file = this.disk.open(newFile, true);
    file.write(bytes, 0);
    // Sync before the rename, or a crash could leave an empty file under the journal's name.
    await this.syncFile(file);
    this.disk.rename(newFile, journalFile);
    await this.disk.syncFolder();
    this.file?.close();
    this.file = file;
    this.fileBytes = bytes.length;
    this.counters.compactions += 1;
    await this.recordSync(bytes.length);
  }

  private syncFile(file: DiskFile): Promise<void> {
    return this.settings.bug === journalBugs.ignoresFailedSync
      ? file.sync().catch(() => undefined)
      : file.sync();
  }

  private async recordSync(bytes: number): Promise<void> {
    this.counters.syncs += 1;
    this.counters.bytes += bytes;
    this.synced.write(Buffer.from(publishedText(this.generation, this.fileBytes)), 0);
    if (this.settings.syncsLength === true) await this.syncFile(this.synced);
  }
}

function checkOwner(owner: JournalOwner, { header }: DecodedJournal): void {
  const [found, wanted] = [nameOf(header), nameOf(owner)];
  if (found !== wanted) throw new JournalOfAnother(`it belongs to ${found}, not to ${wanted}`);
}

function nameOf({ model, node, options = {} }: JournalOwner): string {
  const pairs = Object.entries(options).map(([name, value]) => `${name}=${value}`);
  return [`node ${node} of model ${model}`, ...pairs].join(' with ');
}

/** Fixed width, so that one small write overwrites it. */
function publishedText(generation: number, durableBytes: number): string {
  return `${String(generation).padStart(10, '0')} ${String(durableBytes).padStart(15, '0')}\n`;
}

/** The durable length published for this generation of the journal, or undefined if there is none. */
function publishedBytes(disk: Disk, journal: Buffer): number | undefined {
  const text = disk.read(syncedFile)?.toString('latin1') ?? '';
  const [, generation, bytes] = /^(\d{10}) (\d{15})\n/.exec(text) ?? [];
  return Number(generation) === generationOf(journal) ? Number(bytes) : undefined;
}

/**
 * The durable length of the journal in this folder, or null if there is no journal yet. A disk fault may damage only
 * the bytes beyond it.
 */
export function durableLength(disk: Disk): number | null {
  const journal = disk.read(journalFile);
  // Without a published length, the file has just been renamed into place and is fully synced.
  return journal === null ? null : (publishedBytes(disk, journal) ?? journal.length);
}
