/** The registry of models. */
import type { NodeModel } from './kernel/model.ts';
import type { OptionValues } from '../harness/contract/system.ts';
import type { Protocol } from './kernel/protocol.ts';
import { causal } from './causal/model.ts';
import { crdt } from './crdt/model.ts';
import { eventual } from './eventual/model.ts';
import { quorum } from './quorum/model.ts';
import { leaderFollower } from './leader-follower/model.ts';
import { transportOf } from '../harness/contract/transport.ts';
import { proxy } from './proxy/model.ts';
import { raft } from './raft/model.ts';
import { timeoutsFor } from './proxy/options.ts';

export { plantableBugs, protocolBugs } from './kernel/processConfig.ts';

/**
 * Erases a model's protocol type. This is sound as long as a model's requests, statuses and records are passed back
 * only to that model, which holds because each host runs a single model.
 */
function anyProtocol<P extends Protocol>(model: NodeModel<P>): NodeModel {
  return model as unknown as NodeModel;
}

/** Models whose nodes run in front of another model's nodes. They claim no guarantees of their own. */
export const frontModels: readonly NodeModel[] = [anyProtocol(proxy)];

/** Implements the `proxy` and `proxyReads` options: two proxies, configured for the model behind them. */
function withProxies(model: NodeModel): NodeModel {
  const { deduplicates } = model;
  const settings = (options: OptionValues): OptionValues => ({
    reads: options['proxyReads'] === 'quorum' ? 'any' : (options['proxyReads'] ?? 'follower'),
    resend: (typeof deduplicates === 'function' ? deduplicates(options) : deduplicates) ? 'on' : 'off',
    transport: transportOf(options),
  });
  return {
    ...model,
    front: {
      model: anyProtocol(proxy),
      of: (options) =>
        options['proxy'] === 'on'
          ? { count: 2, options: { ...settings(options), ...timeoutsFor(options['proxyAttemptMs']) } }
          : null,
    },
  };
}

export const models: readonly NodeModel[] = [
  withProxies(anyProtocol(raft)),
  withProxies(anyProtocol(leaderFollower)),
  anyProtocol(quorum),
  anyProtocol(eventual),
  anyProtocol(crdt),
  anyProtocol(causal),
];

export function modelNamed(name: string): NodeModel | undefined {
  return models.find((model) => model.name === name);
}
