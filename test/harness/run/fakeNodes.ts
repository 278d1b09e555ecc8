/** Fake nodes that record background requests. The test supplies the responses. */
import { BackgroundRequests } from '../../../harness/run/backgroundRequests.ts';
import type { NodeId } from '../../../harness/base/ids.ts';
import type { WireRequest } from '../../../harness/contract/wire.ts';

export class FakeNodes {
  readonly sent: { readonly node: NodeId; readonly request: WireRequest }[] = [];
  readonly requests = new BackgroundRequests((node, request) => this.sent.push({ node, request }) - 1);

  get asked(): readonly NodeId[] {
    return this.sent.map(({ node }) => node);
  }
}
