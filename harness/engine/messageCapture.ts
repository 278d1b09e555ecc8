/** Captures the messages of a real run, and writes those that matter to its folder once the verdict is known. */
import { closeSync } from 'node:fs';
import { orElse } from '../base/orElse.ts';
import type { Op } from '../contract/event.ts';
import { UsageError } from '../contract/exit.ts';
import type { Results } from '../contract/results.ts';
import { createCaptureFile, hasRoomFor, type CaptureFile } from '../runtime/process/capture/captureFile.ts';
import { ClientCapture } from '../runtime/process/capture/clientCapture.ts';
import { excerptOf } from '../runtime/process/capture/excerpt.ts';
import type { Protocol } from '../wire/decoding.ts';
import type { RunFolder } from '../store/runFolder.ts';
import { distanceIn } from './messageFocus.ts';
import type { Plan } from './plan.ts';

/** The size limit of messages.jsonl in MiB. 0 turns the log off. */
export const messageLogVariable = 'ORDEAL_MESSAGES_MIB';
const mebibytesDefault = 16;
/** The log is built in memory, and read back as one string. */
const mebibytesMax = 256;
/** A run that passes gets this share of the limit. */
const passingShare = 1 / 8;

/** Throws UsageError. */
export function messageLogBytes(): number {
  const given = process.env[messageLogVariable] || String(mebibytesDefault);
  const mebibytes = Number(given);
  if (mebibytes >= 0 && mebibytes <= mebibytesMax) return mebibytes * 1024 * 1024;
  throw new UsageError(`${messageLogVariable} must be a number from 0 to ${mebibytesMax}, not '${given}'`);
}

export class MessageCapture {
  /** For the supervisor to write to. */
  readonly links: CaptureFile;
  readonly clients: ClientCapture;
  private readonly clientsFile: CaptureFile;
  private readonly folder: RunFolder;
  private readonly bytesMax: number;

  private constructor(folder: RunFolder, bytesMax: number) {
    this.folder = folder;
    this.bytesMax = bytesMax;
    this.links = createCaptureFile(folder.paths.folder);
    this.clientsFile = createCaptureFile(folder.paths.folder);
    this.clients = new ClientCapture(this.clientsFile);
  }

  /** Undefined if the run has to do without a log. The caller closes the capture. */
  static open(folder: RunFolder, bytesMax: number): MessageCapture | undefined {
    return bytesMax === 0 ? undefined : orElse(() => new MessageCapture(folder, bytesMax), undefined);
  }

  /** Call it after the cluster has closed. Writes nothing if nothing was captured, as with a Maelstrom program. */
  async writeLog({ target, model }: Plan, history: readonly Op[], results: Results): Promise<void> {
    this.clients.close();
    const { startedNs } = this.clients;
    if (startedNs === undefined) return;
    const isReference = target.isSimulatable === true;
    const { lines, complete } = await excerptOf({
      ...{ links: this.links, clients: this.clientsFile, startedNs, hasBatches: isReference },
      bytesMax: this.bytesMax * (results.valid === true ? passingShare : 1),
      distanceOf: distanceIn(history, results),
      protocols: target.peerProtocols ?? anyGrpc,
      labelOf: isReference ? (message) => model.describe?.message?.(message) : undefined,
    });
    const text = lines.join('');
    if (text !== '' && hasRoomFor(text.length, this.folder.paths.folder))
      this.folder.writeMessages(text, { complete });
  }

  close(): void {
    this.clients.close();
    closeSync(this.links.descriptor);
    closeSync(this.clientsFile.descriptor);
  }
}

async function anyGrpc(): Promise<readonly Protocol[]> {
  return [(await import('../wire/grpcDecoding.ts')).grpcProtocol()];
}
