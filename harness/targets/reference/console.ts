/** Executes console commands against a cluster and formats their results. */
import type { NodeId } from '../../base/ids.ts';
import type { MembershipRequests } from '../../contract/system.ts';
import { fieldsOf, type Json } from '../../base/json.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { toWire } from '../../client/profile.ts';
import { openLink, type ClusterAction, type LinkRule, type WireOutcome } from '../../contract/runtime.ts';
import { continuePrompt, helpText, parseLine, type ConsoleCommand, type Prompt } from './consoleLine.ts';
import { HttpClient } from '../../runtime/process/httpClient.ts';
import { describeOutcome } from '../../runtime/process/hostRequests.ts';
import type { NodeClient } from '../../runtime/process/nodeClient.ts';
import type { ProcessCluster } from '../../runtime/process/processCluster.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';

const requestTimeoutMs = 3_000;
const statusTimeoutMs = 500;
/** An election may be in progress, so the search for a leader is retried. */
const leaderAttempts = 20;
const leaderPauseMs = 100;

interface NodeOutcome {
  readonly node: NodeId;
  readonly outcome: WireOutcome;
}

/** The client API of the cluster. */
export interface ConsoleService {
  readonly profile: ApiProfile;
  /** Absent if the membership is fixed. */
  readonly membership?: MembershipRequests | undefined;
  /** The proxies, if clients must use them. */
  readonly entrances?: readonly NodeId[];
  /** Closed with the console. */
  readonly client: NodeClient;
}

export class ClusterConsole {
  private readonly cluster: ProcessCluster;
  private readonly service: ConsoleService;
  /** For admin requests, which always use HTTP. */
  private readonly http = new HttpClient();
  private leader: NodeId | null = null;
  /** The command that is waiting for an argument. */
  private prompt: Prompt | null = null;
  /** The mode of each cut link. */
  private readonly cuts = new Map<string, LinkRule['mode']>();

  constructor(cluster: ProcessCluster, service: ConsoleService) {
    this.cluster = cluster;
    this.service = service;
  }

  /** Executes one line. Returns the text to print, or null to quit. */
  async run(line: string): Promise<string | null> {
    const command = this.prompt === null ? parseLine(line) : continuePrompt(this.prompt, line);
    this.prompt = command.kind === 'prompt' ? command : null;
    if (command.kind === 'quit') return null;
    try {
      return await this.execute(command);
    } catch (error) {
      return (error as Error).message;
    }
  }

  close(): void {
    this.http.close();
    this.service.client.close();
  }

  private async execute(command: Exclude<ConsoleCommand, { kind: 'quit' }>): Promise<string> {
    switch (command.kind) {
      case 'ask': {
        const { profile, client, entrances = [] } = this.service;
        const { kind } = command.action;
        if (profile.operations[kind] === undefined) return `this model does not support ${kind}`;
        const candidates = command.asClient === true && entrances.length > 0 ? entrances : undefined;
        return this.query(toWire(profile, command.action), command.at, client, candidates);
      }
      case 'prompt':
        return `${command.missing}:`;
      case 'kill':
      case 'stop':
      case 'start':
      case 'pause':
      case 'resume':
        return this.perform([command], () => `${command.node} is ${this.cluster.state(command.node)}`);
      case 'cut':
        return this.cut(command);
      case 'heal':
        return this.heal();
      case 'add':
        return this.add();
      case 'remove':
        return this.query({ method: 'POST', path: '/members/remove', body: { node: command.node } }, null);
      case 'transfer':
        return this.query({ method: 'POST', path: '/transfer', body: { to: command.node } }, null);
      case 'status':
        return this.status();
      case 'help': {
        const { profile, membership } = this.service;
        return helpText(
          (need) => (need === 'membership' ? membership : profile.operations[need]) !== undefined,
        );
      }
      case 'problem':
        return command.why;
      case 'nothing':
        return '';
    }
  }

  /**
   * `done` is called afterwards so that it can report the actual state: resuming a dead node or starting a paused
   * node does nothing.
   */
  private async perform(actions: readonly ClusterAction[], done: () => string): Promise<string> {
    const problems = await this.cluster.perform(actions);
    return problems.length === 0 ? done() : problems.join('\n');
  }

  private cut({ left, right, mode, oneWay }: Extract<ConsoleCommand, { kind: 'cut' }>): Promise<string> {
    const outbound = left.flatMap((from) => right.map((to) => ({ from, to })));
    const inbound = oneWay ? [] : outbound.map(({ from, to }) => ({ from: to, to: from }));
    const links = [...outbound, ...inbound];
    for (const { from, to } of links) {
      this.cluster.linkUrl(from, to);
      this.cuts.set(`${from}→${to}`, mode);
    }
    const rule = { ...openLink, mode };
    return this.perform(
      links.map((link) => ({ kind: 'link', ...link, rule })),
      () => `cut: ${left.join(',')} ${oneWay ? '→' : '↔'} ${right.join(',')} (${mode})`,
    );
  }

  private heal(): Promise<string> {
    this.cuts.clear();
    const { nodes } = this.cluster;
    const pairs = nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => ({ from, to })));
    return this.perform(
      pairs.map((link) => ({ kind: 'link', ...link, rule: openLink })),
      () => 'all links are open',
    );
  }

  private async add(): Promise<string> {
    const { membership } = this.service;
    if (!membership) return 'this cluster does not support membership changes';
    const { node, problems } = await this.cluster.addNode();
    const started = [`${node} is up at ${this.cluster.url(node)}`, ...problems];
    const member = await this.query(membership.add(node), null);
    return [...started, member].join('\n');
  }

  private async status(): Promise<string> {
    const lines = await Promise.all(
      this.cluster.nodes.map(async (node) => {
        const state = this.cluster.state(node);
        const outcome =
          state === 'up' ? await this.send(node, leaderRequest, statusTimeoutMs, this.http) : null;
        const leaderText = outcome === null || isLeaderless(outcome) ? '' : `  ${describeLeader(outcome)}`;
        return `${node}  ${this.cluster.url(node)}  ${state}${leaderText}`;
      }),
    );
    const cuts = [...this.cuts].map(([link, mode]) => `${link} (${mode})`);
    return [...lines, ...(cuts.length > 0 ? [`cut: ${cuts.join(' ')}`] : [])].join('\n');
  }

  private async query(
    request: WireRequest,
    at: NodeId | null,
    client: NodeClient = this.http,
    candidates?: readonly NodeId[],
  ): Promise<string> {
    if (at !== null) this.cluster.place(at);
    const { node, outcome } =
      at === null
        ? await this.queryLeader(request, client, candidates)
        : { node: at, outcome: await this.send(at, request, requestTimeoutMs, client) };
    return `${node}: ${describeOutcome(outcome)}`;
  }

  /** Follows redirects (421 names the leader), and tries the next node after a definite failure. */
  private async queryLeader(
    request: WireRequest,
    client: NodeClient,
    candidates: readonly NodeId[] | undefined,
  ): Promise<NodeOutcome> {
    const up = (candidates ?? this.cluster.nodes).filter((node) => this.cluster.state(node) === 'up');
    let node = this.leader !== null && up.includes(this.leader) ? this.leader : up[0];
    for (let attempt = 1; ; attempt++) {
      if (node === undefined) throw new Error('no node is up');
      const outcome = await this.send(node, request, requestTimeoutMs, client);
      const shouldRetry = isRetryable(outcome) && attempt < leaderAttempts;
      if (!shouldRetry) {
        if (candidates === undefined) this.leader = node;
        return { node, outcome };
      }
      const leaderHint = leaderOf(outcome);
      const isNew = leaderHint !== null && leaderHint !== node && up.includes(leaderHint);
      if (!isNew) await new Promise((resolve) => setTimeout(resolve, leaderPauseMs));
      node = isNew ? leaderHint : up[(up.indexOf(node) + 1) % up.length];
    }
  }

  private send(
    node: NodeId,
    request: WireRequest,
    timeoutMs: number,
    client: NodeClient,
  ): Promise<WireOutcome> {
    return client.send(this.cluster.endpoint(node), request, timeoutMs);
  }
}

const leaderRequest: WireRequest = { method: 'GET', path: '/leader' };

/** Whether the request had no effect and may succeed on another node. */
function isRetryable(outcome: WireOutcome): boolean {
  if (outcome.kind === 'refused') return true;
  return outcome.kind === 'answer' && (outcome.status === 421 || field(outcome, 'code') === 11);
}

function leaderOf(outcome: WireOutcome): NodeId | null {
  const leader = field(outcome, 'leader');
  return typeof leader === 'string' ? (leader as NodeId) : null;
}

/** Leaderless models respond to GET /leader with 404. */
function isLeaderless(outcome: WireOutcome): boolean {
  return outcome.kind === 'answer' && outcome.status === 404;
}

function describeLeader(outcome: WireOutcome): string {
  const leader = leaderOf(outcome) ?? 'unknown';
  const term = field(outcome, 'term');
  return term === undefined ? describeOutcome(outcome) : `leader ${leader}, term ${JSON.stringify(term)}`;
}

function field(outcome: WireOutcome, name: string): Json | undefined {
  return outcome.kind === 'answer' ? fieldsOf(outcome.body)[name] : undefined;
}
