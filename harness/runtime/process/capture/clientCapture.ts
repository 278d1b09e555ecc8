/** Captures the requests of the history's clients and their responses, in the shapes of messages between nodes. */
import type { JsonObject } from '../../../base/json.ts';
import type { WireOutcome } from '../../../contract/runtime.ts';
import type { WireRequest } from '../../../contract/wire.ts';
import { captureNowNs, CaptureWriter, type CaptureFile } from './captureFile.ts';

export type ClientProtocol = 'http' | 'grpc';

export class ClientCapture {
  /** When the history's clock started; undefined until it has. */
  startedNs: number | undefined;
  private readonly writer: CaptureWriter;

  constructor(file: CaptureFile) {
    this.writer = new CaptureWriter(file);
  }

  /**
   * Call it when the request is sent, and the result with its outcome. A client cannot tell when its request arrived,
   * so it is logged as arriving at once, unless the connection was refused.
   */
  request(
    process: number,
    node: string,
    protocol: ClientProtocol,
    { method, path, body }: WireRequest,
  ): (outcome: WireOutcome) => void {
    const { writer } = this;
    const sentNs = captureNowNs();
    const client = `c${process}`;
    const type = protocol === 'http' ? `${method} ${path}` : path.slice(path.lastIndexOf('/') + 1);
    return (outcome) => {
      const request = writer.sentJson(client, node, { type, body }, sentNs);
      writer.note(outcome.kind === 'refused' ? 'dropped' : 'arrived', request, sentNs);
      if (outcome.kind !== 'answer') return;
      const timeNs = captureNowNs();
      const response = writer.sentJson(node, client, responseOf(type, protocol, outcome), timeNs);
      writer.note('arrived', response, timeNs);
    };
  }

  close(): void {
    this.writer.close();
  }
}

function responseOf(
  request: string,
  protocol: ClientProtocol,
  { status, body, raw }: Extract<WireOutcome, { kind: 'answer' }>,
): JsonObject {
  const type = protocol === 'http' ? `HTTP ${status}` : `${request} response`;
  const content = body === undefined ? raw?.text || undefined : body;
  return content === undefined ? { type, request } : { type, request, body: content };
}
