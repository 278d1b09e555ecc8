/**
 * The on-disk format of the journal: one frame per line, readable with `less`.
 *
 *     crc32     durable tag payload
 *     5ba1d7c3  0       h   {"format":"ordeal-journal", … "records":1}      the header, followed by that many records
 *     0c93e5aa  0       r   {"kind":"hardState", …}                         the base, synced before the file is renamed
 *     77f20b1e  158     i   2                                               the second incarnation starts
 *     a9e01f44  181     r   {"kind":"entry", …}                             appended by group commits
 *
 * The checksum covers the rest of the line. JSON text contains no raw newlines, so each line is one frame. `durable`
 * is the number of bytes that were synced when the frame was written, which distinguishes a torn tail from corruption
 * in the middle. At most one commit group is unsynced at a time, plus, during start-up, the one that the previous
 * process left. So damage below the `durable` of any intact frame affects durable data, and must never be truncated
 * silently.
 */
import { crc32 } from 'node:zlib';
import type { OptionValues } from '../../harness/contract/system.ts';

export interface JournalHeader {
  readonly format: 'ordeal-journal';
  readonly version: 1;
  readonly model: string;
  readonly node: string;
  readonly options?: OptionValues;
  /** Incremented by each compaction. Identifies the file that a published length refers to. */
  readonly generation: number;
  /** The incarnation that wrote this file. */
  readonly incarnation: number;
  /** How many records belong to the base. */
  readonly records: number;
}

export type FrameTag = 'h' | 'r' | 'i';

interface Frame {
  readonly durableBytes: number;
  readonly tag: FrameTag;
  readonly payload: unknown;
}

/** Durable data is damaged, or the file is not a journal. The node must not start. */
export class JournalCorrupt extends Error {
  override name = 'JournalCorrupt';
}

/** The journal is intact, but another node wrote it. */
export class JournalOfAnother extends JournalCorrupt {}

export interface DecodedJournal {
  readonly header: JournalHeader;
  readonly records: readonly unknown[];
  /** The last incarnation that was started. */
  readonly incarnation: number;
  /** Where the intact part ends. */
  readonly lengthBytes: number;
  /** The length of the torn tail that follows it. */
  readonly tornBytes: number;
}

/** Encodes one frame as a line. `json` is the serialized payload. */
export function encodeFrame(durableBytes: number, tag: FrameTag, json: string): string {
  const content = `${durableBytes} ${tag} ${json}\n`;
  return `${checksum(content)} ${content}`;
}

function checksum(content: string | Uint8Array): string {
  return crc32(content).toString(16).padStart(8, '0');
}

/**
 * Decodes a journal. `publishedBytes` is the durable length published for this file, if any. It never exceeds the
 * synced length, so no data may be missing below it. A damaged or incomplete frame at the end is a torn tail; any
 * other damage throws `JournalCorrupt`, except under the planted bug `endsAtDamage`. O(bytes).
 */
export function decodeJournal(
  bytes: Buffer,
  publishedBytes: number | undefined,
  endsAtDamage = false,
): DecodedJournal {
  const first = frameAt(bytes, 0);
  if (first === null) throw new JournalCorrupt('its header is damaged or missing');
  const header = headerOf(first.frame);
  const records: unknown[] = [];
  let { incarnation } = header;
  let at = first.endBytes;
  while (at < bytes.length) {
    const found = frameAt(bytes, at);
    if (found === null) break;
    if (found.frame.tag === 'r') records.push(found.frame.payload);
    if (found.frame.tag === 'i') incarnation = Number(found.frame.payload);
    at = found.endBytes;
  }
  const decoded = { header, records, incarnation, lengthBytes: at, tornBytes: bytes.length - at };
  if (endsAtDamage) return decoded;
  if (records.length < header.records) {
    throw new JournalCorrupt(
      `${damageAt(bytes, at)}, in records that were synced to disk when the file was created`,
    );
  }
  if (publishedBytes !== undefined && publishedBytes > at) {
    throw new JournalCorrupt(`${damageAt(bytes, at)}, but ${publishedBytes} bytes were durable`);
  }
  if (at < bytes.length) checkTornTail(bytes, at, publishedBytes !== undefined);
  return decoded;
}

/** The generation in the journal's header, or undefined if the header is damaged. */
export function generationOf(bytes: Buffer): number | undefined {
  const first = frameAt(bytes, 0)?.frame;
  return first?.tag === 'h' ? (first.payload as JournalHeader).generation : undefined;
}

/** The node in the journal's header, or undefined if the header is damaged. */
export function writerOf(bytes: Buffer): string | undefined {
  const first = frameAt(bytes, 0)?.frame;
  return first?.tag === 'h' ? (first.payload as JournalHeader).node : undefined;
}

function headerOf(frame: Frame): JournalHeader {
  const header = frame.payload as JournalHeader;
  if (frame.tag !== 'h' || header.format !== 'ordeal-journal')
    throw new JournalCorrupt('it is not a journal');
  if (header.version !== 1)
    throw new JournalCorrupt(`its format version is ${String(header.version)}, not 1`);
  return header;
}

/**
 * Throws unless the damage at `at` can be a torn last write, which requires that no durable data follows it.
 * `isKnown` means that it lies beyond a published length.
 */
function checkTornTail(bytes: Buffer, at: number, isKnown: boolean): void {
  let intactAt: number | null = null;
  for (let next = at + 1; next < bytes.length;) {
    const found = frameAt(bytes, next);
    if (found === null) {
      next += 1;
      continue;
    }
    intactAt ??= next;
    if (found.frame.durableBytes > at) {
      throw new JournalCorrupt(
        `${damageAt(bytes, at)}; the frame at byte ${next} shows that this data had already been synced to disk`,
      );
    }
    next = found.endBytes;
  }
  // Later frames of a torn group may be intact. Only a published length can prove that they were not durable.
  if (intactAt !== null && !isKnown) {
    throw new JournalCorrupt(`${damageAt(bytes, at)}, and an intact frame follows at byte ${intactAt}`);
  }
}

function damageAt(bytes: Buffer, at: number): string {
  return `checksum mismatch or truncation at byte ${at} of ${bytes.length}`;
}

const newline = 0x0a;
const space = 0x20;
const checksumBytes = 8;

/** The intact frame that starts at this offset, or null. */
function frameAt(bytes: Buffer, at: number): { frame: Frame; endBytes: number } | null {
  if (bytes[at + checksumBytes] !== space) return null;
  const stated = bytes.toString('latin1', at, at + checksumBytes);
  if (!/^[0-9a-f]{8}$/.test(stated)) return null;
  const end = bytes.indexOf(newline, at);
  if (end < 0) return null;
  const content = bytes.subarray(at + checksumBytes + 1, end + 1);
  if (checksum(content) !== stated) return null;
  const [durable = '', tag = ''] = content.toString('latin1', 0, 24).split(' ', 2);
  const payload: unknown = JSON.parse(content.toString('utf8', durable.length + tag.length + 2));
  return { frame: { durableBytes: Number(durable), tag: tag as FrameTag, payload }, endBytes: end + 1 };
}
