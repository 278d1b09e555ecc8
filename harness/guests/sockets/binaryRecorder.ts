/** Keeps the bytes of the messages that a trace cannot show as JSON or text. */
import { fieldsOf, type Json } from '../../base/json.ts';
import type { BinaryContent } from '../../contract/messageRecord.ts';
import { bodyOf, isWhole, withoutHttpHead } from '../../wire/decoding.ts';

const messageBytesMax = 16 * 1024;
/** What a message still keeps once the run's limit is reached. Its type and term are usually there. */
const messageBytesMin = 32;

export class BinaryRecorder {
  private bytesLeft: number;

  constructor(bytesMax: number) {
    this.bytesLeft = bytesMax;
  }

  /** `shown` is the decoded form of the burst. Undefined if the bytes would add nothing to it. */
  keep(burst: Buffer, shown: Json): BinaryContent | undefined {
    if (isWhole(shown) || fieldsOf(shown)['body'] !== undefined) return undefined;
    const bytes = withoutHttpHead(burst);
    if (bodyOf(bytes) !== undefined) return undefined;
    const kept = bytes.subarray(0, Math.max(messageBytesMin, Math.min(messageBytesMax, this.bytesLeft)));
    this.bytesLeft -= kept.length;
    return { size: bytes.length, hex: kept.toString('hex') };
  }
}
