/**
 * The leader–follower node. Handlers only update state; `settle` then acts on it in a fixed order: count copies, apply,
 * respond, replicate, compact. So each step's messages to a follower are batched, and each decision is made in one place.
 */
import { assert, assertNever } from '../../harness/base/assert.ts';
import { Core } from '../kernel/core.ts';
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import type { CoreInit } from '../kernel/model.ts';
import { expireFollowerReads, onReadIndex, serveFollowerReads } from '../log/followerReads.ts';
import { onLeaderMessage } from './following.ts';
import {
  advanceIndexes,
  acknowledgeWrites,
  onFollowerResponse,
  onHeartbeatTimeout,
  replicate,
} from './leading.ts';
import type { LeaderFollowerProtocol, Message, Request, Status, Timer } from './messages.ts';
import { recover } from './recovery.ts';
import { firstLeader, setEpoch, type Replica } from './replica.ts';
import { onLogEndRequest, onLogEnd } from './followerReads.ts';
import { advanceRounds, serveReads, applyVisible, onReadIndexRequest, onRequest } from './requests.ts';
import { enterEpoch, becomeLeader, resetLeaderTimer } from './roles.ts';
import { maybeCompact } from './snapshot.ts';
import { onPromiseRequest, onLead, onPromise, onLeaderTimeout } from './failover.ts';

export class LeaderFollowerCore extends Core<LeaderFollowerProtocol, Replica> {
  private readonly isFresh: boolean;

  constructor(init: CoreInit<LeaderFollowerProtocol>) {
    super(recover(init));
    this.isFresh = init.recovered.length === 0;
  }

  status(): Status {
    const replica = this.state;
    return {
      role: replica.role,
      epoch: replica.epoch,
      leader: replica.leader,
      log: replica.log.view(),
      shownIndex: replica.shownIndex,
      safeIndex: replica.safeIndex,
      journaledShownIndex: replica.journaledShownIndex,
      snapshotIndex: replica.snapshot?.index ?? 0,
      alive: replica.alive,
      replicatedKeys: replica.replicated.size,
    };
  }

  protected settle(): void {
    const replica = this.state;
    if (replica.leadership !== null) advanceIndexes(replica, replica.leadership);
    applyVisible(replica);
    serveFollowerReads(replica);
    if (replica.leadership !== null) {
      acknowledgeWrites(replica, replica.leadership);
      advanceRounds(replica.leadership);
      serveReads(replica, replica.leadership);
      replicate(replica, replica.leadership);
    }
    maybeCompact(replica);
    assert((replica.role === 'leader') === (replica.leadership !== null), 'only a leader has leader state');
    assert((replica.role === 'asking') === (replica.tally !== null), 'only a candidate counts promises');
  }

  /**
   * Node 1 leads epoch 1. With failover it does so only on its first start: after a restart another node may be
   * leader, so it has to go through a failover like any other node.
   */
  protected onStart(): void {
    const { state: replica, isFresh } = this;
    const { failover } = replica.options;
    replica.leader = failover === 'none' ? firstLeader : null;
    if (replica.self === firstLeader && (failover === 'none' || isFresh)) {
      // Journal something even if no entry follows, so that the next start is recognised as a restart.
      if (isFresh) setEpoch(replica, replica.epoch);
      becomeLeader(replica);
    } else resetLeaderTimer(replica);
  }

  protected onRequest(id: RequestId, request: Request): void {
    onRequest(this.state, id, request);
  }

  protected onTimeout(timer: Timer): void {
    switch (timer) {
      case 'heartbeat':
        onHeartbeatTimeout(this.state);
        return;
      case 'silence':
        onLeaderTimeout(this.state);
        return;
      case 'reads':
        expireFollowerReads(this.state, this.state.options.heartbeatTimeout);
        return;
      default:
        assertNever(timer);
    }
  }

  protected onMessage(from: NodeId, message: Message): void {
    const replica = this.state;
    assert(from !== replica.self, 'a node must not send messages to itself');
    switch (message.type) {
      case 'append':
      case 'install':
        onLeaderMessage(replica, from, message);
        return;
      case 'confirmed':
      case 'mismatch':
        onFollowerResponse(replica, from, message);
        return;
      case 'fenced':
        if (message.epoch > replica.epoch) enterEpoch(replica, message.epoch);
        return;
      case 'ask':
        onPromiseRequest(replica, from, message);
        return;
      case 'promise':
        onPromise(replica, from, message);
        return;
      case 'lead':
        onLead(replica, message.epoch);
        return;
      case 'ask-read-index':
        onReadIndexRequest(replica, from, message);
        return;
      case 'read-index':
        onReadIndex(replica, message);
        return;
      case 'ask-log-end':
        onLogEndRequest(replica, from, message);
        return;
      case 'log-end':
        onLogEnd(replica, from, message);
        return;
      default:
        assertNever(message);
    }
  }
}
