/**
 * Turns the captures of a run into its message log. If they do not fit, time is cut into slices, and the log has those
 * nearest to the moments of interest. A slice is kept whole or not at all, so that a reader knows what is missing.
 */
import type { Json } from '../../../base/json.ts';
import { orElse } from '../../../base/orElse.ts';
import type { MessageRecord, Span } from '../../../contract/messageRecord.ts';
import { isWhole, withoutUserInfo } from '../../../wire/decoding.ts';
import { withoutMiddle } from '../../switchboard/journal.ts';
import type { CaptureFile } from './captureFile.ts';
import { replay, type CapturedMessage, type Decoding } from './replay.ts';

export interface ExcerptOptions {
  readonly links: CaptureFile;
  readonly clients: CaptureFile;
  /** When the history's clock started, on the captures' clock. */
  readonly startedNs: number;
  readonly bytesMax: number;
  /** How far a time is from what matters. The nearest slices are kept. */
  readonly distanceOf: (timeNs: number) => number;
  /** Called only if a link carried something other than plain HTTP. */
  readonly protocols: () => Promise<Decoding['protocols']>;
  readonly hasBatches: boolean;
  readonly labelOf?: ((message: Json) => string | undefined) | undefined;
}

export interface Excerpt {
  /** The lines of messages.jsonl, each with its line end. */
  readonly lines: readonly string[];
  readonly complete: readonly Span[];
}

interface Line {
  readonly timeNs: number;
  readonly text: string;
  /** Set if it is about a message between nodes whose content is not all there. */
  readonly isPartial: boolean;
}

interface Slice {
  readonly lines: Line[];
  bytes: number;
}

/** What all lines about one message share. */
interface Content {
  readonly sentNs: number;
  /** The end of the line, from `"message"` on. */
  readonly rest: string;
  readonly isWhole: boolean;
}

const sliceNs = 50e6;
/** Enough for the largest batch of entries that the reference Raft sends. */
const messageLengthMax = 128 * 1024;
const labelLengthMax = 200;
/** About the size of a line without its message. */
const envelopeBytes = 100;
const spansMax = 1000;

export async function excerptOf(options: ExcerptOptions): Promise<Excerpt> {
  const { links, clients, startedNs, hasBatches } = options;
  const survey = surveyOf(options);
  const slices = new Slices(survey.estimates, options);
  const protocols = survey.hasChunks ? await options.protocols() : [];
  const contents = new Contents(options);
  for (const file of [links, clients])
    for (const event of replay(file, { protocols, hasBatches })) {
      if (event.fate === 'end' || !slices.keeps(event.timeNs - startedNs)) continue;
      const { from, to } = event.message;
      for (const { sentNs, rest, isWhole: whole } of contents.of(event.message, file === links)) {
        const timeNs = Math.max(event.timeNs - startedNs, sentNs);
        const head: Omit<MessageRecord, 'message'> = { timeNs, from, to, sentNs, fate: event.fate };
        const text = `${JSON.stringify(head).slice(0, -1)},${rest}`;
        slices.add(event.timeNs - startedNs, { timeNs, text, isPartial: file === links && !whole });
      }
    }
  const lines = slices.lines();
  const partialNs = lines.filter(({ isPartial }) => isPartial).map(({ timeNs }) => timeNs);
  return {
    lines: lines.map(({ text }) => text),
    complete: longest(without(slices.spans(survey.endNs), partialNs)),
  };
}

interface Survey {
  /** The expected size of each slice that has messages, by its number. */
  readonly estimates: ReadonlyMap<number, number>;
  /** Until when the links were captured. 0 if nothing crossed them: the nodes then talk in some other way, if at all. */
  readonly endNs: number;
  readonly hasChunks: boolean;
}

function surveyOf({ links, clients, startedNs }: ExcerptOptions): Survey {
  const estimates = new Map<number, number>();
  let [endNs, hasChunks, isLinked] = [0, false, false];
  for (const file of [links, clients])
    for (const event of replay(file)) {
      const timeNs = event.timeNs - startedNs;
      if (file === links) endNs = Math.max(endNs, timeNs);
      if (event.fate === 'end') continue;
      isLinked ||= file === links;
      hasChunks ||= event.message.isChunk;
      const bytes = Math.min(event.message.bytes, messageLengthMax) + envelopeBytes;
      if (timeNs >= 0) estimates.set(sliceAt(timeNs), (estimates.get(sliceAt(timeNs)) ?? 0) + bytes);
    }
  return { estimates, endNs: isLinked ? endNs : 0, hasChunks };
}

const sliceAt = (timeNs: number): number => Math.floor(timeNs / sliceNs);

/** The estimates decide what is decoded. If the lines turn out longer, the farthest slices are given up. */
class Slices {
  /** Nearest first. */
  private readonly kept = new Map<number, Slice>();
  private readonly order: number[] = [];
  /** The slices that had messages and were left out. */
  private readonly omitted: Set<number>;
  private bytesLeft: number;

  constructor(estimates: Survey['estimates'], { bytesMax, distanceOf }: ExcerptOptions) {
    const ranked = [...estimates]
      .map(([slice, bytes]) => ({ slice, bytes, distance: distanceOf((slice + 0.5) * sliceNs) }))
      .sort((a, b) => a.distance - b.distance);
    this.omitted = new Set(estimates.keys());
    this.bytesLeft = bytesMax;
    let expected = 0;
    for (const { slice, bytes } of ranked) {
      if (expected > bytesMax) break;
      if (bytes > bytesMax) continue;
      expected += bytes;
      this.kept.set(slice, { lines: [], bytes: 0 });
      this.order.push(slice);
      this.omitted.delete(slice);
    }
  }

  keeps(timeNs: number): boolean {
    return this.kept.has(sliceAt(timeNs));
  }

  add(timeNs: number, line: Line): void {
    const slice = this.kept.get(sliceAt(timeNs));
    if (slice === undefined) return;
    const bytes = Buffer.byteLength(line.text);
    slice.lines.push(line);
    slice.bytes += bytes;
    this.bytesLeft -= bytes;
    while (this.bytesLeft < 0) {
      const farthest = this.order.pop() ?? 0;
      this.bytesLeft += this.kept.get(farthest)?.bytes ?? Infinity;
      this.kept.delete(farthest);
      this.omitted.add(farthest);
    }
  }

  lines(): readonly Line[] {
    return [...this.kept.values()].flatMap(({ lines }) => lines).sort((a, b) => a.timeNs - b.timeNs);
  }

  /** The time up to `endNs` that is outside the omitted slices. */
  spans(endNs: number): readonly Span[] {
    const gaps = [...this.omitted].sort((a, b) => a - b);
    const starts = [0, ...gaps.map((slice) => (slice + 1) * sliceNs)];
    return starts
      .map((fromNs, at) => ({ fromNs, toNs: Math.min((gaps[at] ?? Infinity) * sliceNs - 1, endNs) }))
      .filter(({ fromNs, toNs }) => fromNs < toNs);
  }
}

/** Decodes each message once, and gives it a send time that no other message on its link has. */
class Contents {
  private readonly options: ExcerptOptions;
  private readonly known = new WeakMap<CapturedMessage, readonly Content[]>();
  private readonly taken = new Set<string>();

  constructor(options: ExcerptOptions) {
    this.options = options;
  }

  of(captured: CapturedMessage, isBetweenNodes: boolean): readonly Content[] {
    const known = this.known.get(captured);
    if (known !== undefined) return known;
    const { from, to, bytes } = captured;
    const { startedNs, labelOf } = this.options;
    const size = { type: `${bytes} bytes` };
    let sentNs = Math.max(0, captured.sentNs - startedNs);
    const contents = orElse(captured.decode, [size]).map((message) => {
      while (this.taken.has(`${from} ${to} ${sentNs}`)) sentNs += 1;
      this.taken.add(`${from} ${to} ${sentNs}`);
      const label = isBetweenNodes ? orElse(() => labelOf?.(message), undefined) : undefined;
      // JSON that is nested too deeply cannot be written.
      return orElse(() => contentOf(sentNs, message, label), undefined) ?? contentOf(sentNs, size, label);
    });
    this.known.set(captured, contents);
    return contents;
  }
}

function contentOf(sentNs: number, message: Json, label: string | undefined): Content {
  const text = withoutUserInfo(JSON.stringify(message));
  const fits = text.length <= messageLengthMax;
  const stored = fits ? text : JSON.stringify(withoutMiddle(text, messageLengthMax));
  const short = label && label.length > labelLengthMax ? `${label.slice(0, labelLengthMax)}…` : label;
  const rest = `"message":${stored}${short ? `,"label":${JSON.stringify(short)}` : ''}}\n`;
  return { sentNs, rest, isWhole: fits && isWhole(message) };
}

/** Splits the spans at these times. Both lists are sorted. */
function without(spans: readonly Span[], timesNs: readonly number[]): readonly Span[] {
  const parts: Span[] = [];
  let next = 0;
  for (const { fromNs: startNs, toNs } of spans) {
    let fromNs = startNs;
    for (let atNs = timesNs[next]; atNs !== undefined && atNs <= toNs; atNs = timesNs[++next]) {
      parts.push({ fromNs, toNs: atNs - 1 });
      fromNs = Math.max(fromNs, atNs + 1);
    }
    parts.push({ fromNs, toNs });
  }
  return parts.filter(({ fromNs, toNs }) => fromNs < toNs);
}

function longest(spans: readonly Span[]): readonly Span[] {
  return spans
    .toSorted((a, b) => b.toNs - b.fromNs - (a.toNs - a.fromNs))
    .slice(0, spansMax)
    .sort((a, b) => a.fromNs - b.fromNs);
}
