/** Writes the history of a test function. */
import type { NodeId } from '../../base/ids.ts';
import type { NemesisEvent, Op } from '../../contract/event.ts';
import type { KeyAction, NoResponse } from '../../contract/functionCalls.ts';
import {
  functionEvents,
  type RecordedRequest,
  type RecordedResponse,
} from '../../contract/functionEvents.ts';
import { encodeError } from '../../contract/operationError.ts';
import type { RunView } from '../../contract/runView.ts';
import type { OperationResult } from '../../contract/testFunction.ts';
import type { RuntimePort } from '../../run/runtimePort.ts';

interface OpenRequest {
  readonly process: number;
  readonly node: NodeId;
}

export class Recorder {
  private readonly port: Pick<RuntimePort, 'record' | 'nowNs'>;
  private readonly open = new Map<number, OpenRequest>();
  /** Requests that overlap need processes of their own. One whose request has an unknown outcome never acts again. */
  private readonly idle: number[] = [];
  private readonly completed = { ok: 0, fail: 0, info: 0 };
  private processes = 0;
  private length = 0;

  constructor(port: Pick<RuntimePort, 'record' | 'nowNs'>) {
    this.port = port;
  }

  get operations(): RunView['operations'] {
    return { ...this.completed, open: this.open.size };
  }

  sent(id: number, node: NodeId, request: RecordedRequest): void {
    this.begin(id, node, { f: functionEvents.request, value: request });
  }

  received(id: number, response: RecordedResponse | NoResponse): void {
    this.complete(id, { f: functionEvents.request }, completionOf(response));
  }

  /** A write or a read is recorded as in a workload of registers. */
  invoked(id: number, node: NodeId, action: KeyAction): void {
    this.begin(id, node, {
      f: action.kind,
      key: action.key,
      value: action.kind === 'write' ? action.value : null,
    });
  }

  returned(id: number, action: KeyAction, { outcome, value: found = null, error }: OperationResult): void {
    const value = action.kind === 'write' ? action.value : found;
    this.complete(
      id,
      { f: action.kind, key: action.key },
      { type: outcome, value, ...(error !== undefined && { error }) },
    );
  }

  private begin(id: number, node: NodeId, call: Pick<Op, 'f' | 'key' | 'value'>): void {
    const process = this.idle.pop() ?? this.processes++;
    this.open.set(id, { process, node });
    this.record({ process, type: 'invoke', ...call, node });
  }

  private complete(id: number, call: Pick<Op, 'f' | 'key'>, completion: Completion): void {
    const { process, node } = this.open.get(id)!;
    this.open.delete(id);
    this.completed[completion.type]++;
    if (completion.type !== 'info') this.idle.push(process);
    this.record({ process, ...call, ...completion, node });
  }

  nemesis({ f, value }: NemesisEvent): void {
    this.record({ process: 'nemesis', type: 'info', f, value });
  }

  private record(event: Omit<Op, 'index' | 'timeNs'>): void {
    this.port.record({ index: this.length++, timeNs: this.port.nowNs, ...event });
  }
}

type Completion = Pick<Op, 'value' | 'error'> & { readonly type: 'ok' | 'fail' | 'info' };

function completionOf(response: RecordedResponse | NoResponse): Completion {
  if ('status' in response) return { type: 'ok', value: response };
  const error = encodeError(
    response.kind === 'broken' ? { code: 'broken', why: response.why } : { code: response.kind },
  );
  return { type: response.kind === 'refused' ? 'fail' : 'info', value: null, error };
}
