/** The step of a protocol core: run the handler for the event, then act on the new state in `settle`. */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import type { Outbox } from './outbox.ts';
import type { Effects, NodeEvent, Now, Protocol, ProtocolCore } from './protocol.ts';

export abstract class Core<
  P extends Protocol,
  State extends { now: Now; readonly out: Outbox<P> },
> implements ProtocolCore<P> {
  protected readonly state: State;

  constructor(state: State) {
    this.state = state;
  }

  step(event: NodeEvent<P>, now: Now): Effects<P> {
    this.state.now = now;
    if (event.kind === 'message') this.onMessage(event.from, event.message);
    else if (event.kind === 'request') this.onRequest(event.id, event.request);
    else if (event.kind === 'timeout') this.onTimeout(event.timer);
    else this.onStart();
    this.settle();
    return this.state.out.drain();
  }

  abstract status(): P['status'];
  protected abstract onStart(): void;
  protected abstract onMessage(from: NodeId, message: P['message']): void;
  protected abstract onRequest(id: RequestId, request: P['request']): void;
  protected abstract onTimeout(timer: P['timer']): void;
  /** Runs after the handler, in every step. */
  protected abstract settle(): void;
}
