/** Reads the messages in one direction of a WebSocket (RFC 6455 §5), which may be compressed (RFC 7692). */
import { constants, inflateRawSync } from 'node:zlib';
import type { JsonObject } from '../base/json.ts';
import { orElse } from '../base/orElse.ts';
import { undecoded } from './decoding.ts';
import { assembledBytesMax } from './streamedBody.ts';

/** The bits of a frame's first byte. */
const flag = { final: 0x80, compressed: 0x40, control: 0x08 } as const;
const windowBytes = 32 * 1024;
/** The sender removes this from the end of each compressed message. */
const flushMarker = Buffer.from([0, 0, 0xff, 0xff]);

interface Frame {
  readonly flags: number;
  readonly payload: Uint8Array;
  readonly end: number;
}

export class WebSocketReader {
  private unread: Buffer = Buffer.alloc(0);
  private fragments: Frame[] = [];
  private fragmentBytes = 0;
  /** The latest decompressed bytes, to which later messages may refer. */
  private window: Buffer = Buffer.alloc(0);
  private hasGivenUp = false;

  /** The messages that this burst completes, else its size. Empty if it has only control frames. */
  read(bytes: Buffer): readonly JsonObject[] {
    const size = { type: `${bytes.length} bytes` };
    this.hasGivenUp ||= this.unread.length + this.fragmentBytes > assembledBytesMax;
    if (this.hasGivenUp) return [size];
    this.unread = Buffer.concat([this.unread, bytes]);
    const messages: JsonObject[] = [];
    for (let frame = frameIn(this.unread); frame !== undefined; frame = frameIn(this.unread)) {
      this.unread = this.unread.subarray(frame.end);
      if ((frame.flags & flag.control) !== 0) continue;
      this.fragments.push(frame);
      this.fragmentBytes += frame.end;
      if ((frame.flags & flag.final) === 0) continue;
      const content = orElse(() => this.takeMessage(), undefined);
      this.hasGivenUp = content === undefined;
      if (content === undefined) return [...messages, size];
      messages.push(undecoded(content));
    }
    return messages.length === 0 && this.unread.length + this.fragmentBytes > 0 ? [size] : messages;
  }

  /** Throws if the message cannot be decompressed. */
  private takeMessage(): Buffer {
    const { fragments } = this;
    this.fragments = [];
    this.fragmentBytes = 0;
    const payload = Buffer.concat(fragments.map((each) => each.payload));
    if ((fragments[0]!.flags & flag.compressed) === 0) return payload;
    const content = inflateRawSync(Buffer.concat([payload, flushMarker]), {
      finishFlush: constants.Z_SYNC_FLUSH,
      maxOutputLength: assembledBytesMax,
      dictionary: this.window,
    });
    this.window = Buffer.concat([this.window, content]).subarray(-windowBytes);
    return content;
  }
}

/** Undefined until the first frame is complete. */
function frameIn(bytes: Buffer): Frame | undefined {
  if (bytes.length < 2) return undefined;
  const isMasked = bytes[1]! >= 0x80;
  const shortLength = bytes[1]! & 0x7f;
  const maskAt = shortLength === 127 ? 10 : shortLength === 126 ? 4 : 2;
  const start = isMasked ? maskAt + 4 : maskAt;
  const length =
    maskAt === 2 ? shortLength : bytes.subarray(2, maskAt).reduce((sum, byte) => sum * 256 + byte, 0);
  const end = start + length;
  if (bytes.length < end) return undefined;
  const data = bytes.subarray(start, end);
  const payload = isMasked ? data.map((byte, at) => byte ^ bytes[maskAt + (at % 4)]!) : data;
  return { flags: bytes[0]!, payload, end };
}
