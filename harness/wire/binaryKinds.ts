/**
 * Learns the kinds of a binary protocol's messages from their bytes.
 *
 * A parser needs a message's type before its fields, so the type is taken to be the first byte that varies on one link. That
 * passes over magic numbers and the ids of nodes. Lengths are recognised by following the message's own, and counters and
 * checksums by their many values. A kind only aims faults, so a wrong guess makes the search weaker, and no verdict wrong.
 */

/** What one offset from the start has held. */
interface Column {
  readonly values: Set<number>;
  /** How often it has changed on a link in step with the length, and how often otherwise. */
  lengthChanges: number;
  otherChanges: number;
}

const headBytes = 32;
/** A byte with more values holds data. */
const typesMax = 12;
/** A message is long if it exceeds the bare one of its type by this factor, which numbers that gain a digit do not cause. */
const longFactor = 1.2;

export class BinaryKinds {
  private readonly name: string;
  private readonly columns: readonly Column[] = Array.from({ length: headBytes }, () => ({
    values: new Set(),
    lengthChanges: 0,
    otherChanges: 0,
  }));
  /** The last message on each link. */
  private readonly previous = new Map<string, Buffer>();
  /** For each type, the first length that came twice in a row on a link, as that of a heartbeat does. */
  private readonly bareLengths = new Map<string, number>();

  /** Every kind starts with the `name`. */
  constructor(name: string) {
    this.name = name;
  }

  /** Learns from the message, and returns its kind, such as `request 0x03 long`. Call it in the order of sending. */
  kindOf(link: string, message: Buffer): string {
    const before = this.previous.get(link);
    this.previous.set(link, message);
    this.learn(message, before);
    const offset = this.columns.findIndex(holdsType);
    const type = this.typeOf(message, offset);
    const isRepeated = before?.length === message.length && this.typeOf(before, offset) === type;
    if (isRepeated && !this.bareLengths.has(type)) this.bareLengths.set(type, message.length);
    const bareLength = this.bareLengths.get(type) ?? Infinity;
    return message.length > longFactor * bareLength ? `${type} long` : type;
  }

  private learn(message: Buffer, before: Buffer | undefined): void {
    for (let offset = 0; offset < Math.min(headBytes, message.length); offset++) {
      const column = this.columns[offset]!;
      const value = message[offset]!;
      if (column.values.size <= typesMax) column.values.add(value);
      if (before === undefined || offset >= before.length || before[offset] === value) continue;
      if (followsLength(offset, message, before)) column.lengthChanges++;
      else column.otherChanges++;
    }
  }

  private typeOf(message: Buffer, offset: number): string {
    const value = message[offset];
    return value === undefined ? this.name : `${this.name} 0x${value.toString(16).padStart(2, '0')}`;
  }
}

/** Whether the byte has changed as the low or the high byte of a length would, in either byte order. */
function followsLength(offset: number, message: Buffer, before: Buffer): boolean {
  const changeAt = (at: number): number => (message[at] ?? 0) - (before[at] ?? 0);
  const growth = message.length - before.length;
  const carry = 256 * changeAt(offset);
  return (
    (changeAt(offset) - growth) % 256 === 0 ||
    carry + changeAt(offset - 1) === growth ||
    carry + changeAt(offset + 1) === growth
  );
}

/** Messages that travel together hide how a length follows their own, so a small share of such changes is enough. */
function holdsType({ values, lengthChanges, otherChanges }: Column): boolean {
  return values.size <= typesMax && otherChanges > 4 * lengthChanges;
}
