/** Connects a process's stdin and stdout to the switchboard, one message per line. */
import type { Readable, Writable } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import type { NodeId } from '../../base/ids.ts';
import { lineReader, lineWriter } from '../process/supervisor/control.ts';
import type { Switchboard } from './switchboard.ts';

/** Messages to a node are dropped while it has this much unread input. */
const unreadBytesMax = 64 * 1024 * 1024;
/** Longer lines are split, and so reported as invalid. */
const lineLengthMax = 64 * 1024 * 1024;

export function attachProcess(
  switchboard: Switchboard,
  node: NodeId,
  stdin: Writable,
  stdout: Readable,
): void {
  const write = lineWriter(stdin);
  switchboard.attach(node, (line) => {
    if (!stdin.writable) return null;
    if (stdin.writableLength > unreadBytesMax) return false;
    write(line);
    return true;
  });
  const text = new StringDecoder('utf8');
  let hasEnded = false;
  const onEmptyLine = (): void => {
    if (!hasEnded) switchboard.rejectEmptyLine(node);
  };
  const feed = lineReader((line) => switchboard.receive(node, line, hasEnded), lineLengthMax, onEmptyLine);
  stdout.on('data', (chunk: Buffer) => feed(text.write(chunk)));
  // The last line may lack its newline.
  stdout.on('end', () => {
    hasEnded = true;
    feed('\n');
  });
}
