/** A seeded model of Kafka with transactions and read-committed consumers, which records a history as Jepsen does. */
import type { Draw } from '../../checkers/randomHistory.ts';

export type Fault = 'no rewind' | 'swapped sends' | 'reads own sends' | 'reads aborted' | 'drops a message';

interface Transaction {
  state: 'open' | 'committed' | 'aborted';
  /** The steps still to run. Null is a poll, and a pair is a key with a message. */
  readonly steps: ([key: number, message: number] | null)[];
  readonly f: string;
  readonly invoked: string;
  readonly results: string[];
  readonly positionsBefore: Map<number, number>;
  readonly rebalanced: Set<number>;
  /** Whether the fault shows, provided that this transaction commits. */
  isFaulty: boolean;
}

interface Client {
  process: number;
  /** For each assigned key, the index in its log of the next entry to poll. */
  positions: Map<number, number>;
  running?: Transaction | undefined;
}

const keys = [0, 1];
const clientCount = 3;

export class KafkaBroker {
  readonly lines: string[] = [];
  /** Whether the history proves the fault. */
  showsFault = false;
  private readonly logs = keys.map((): { readonly message: number; readonly by: Transaction }[] => []);
  private readonly timedOut: Transaction[] = [];
  private messages = 0;
  private readonly draw: Draw;
  private readonly via: 'assign' | 'subscribe';
  private readonly fault: Fault | undefined;

  constructor(draw: Draw, via: 'assign' | 'subscribe', fault?: Fault) {
    this.draw = draw;
    this.via = via;
    this.fault = fault;
    const clients = Array.from({ length: clientCount }, (_, process): Client => ({
      process,
      positions: new Map(),
    }));
    for (let turn = 0; turn < 150; turn++) this.advance(clients[draw(clientCount)] as Client);
    for (const client of clients) while (client.running) this.advance(client);
    for (const transaction of this.timedOut) this.settle(transaction);
  }

  /** Adds a consumer that reads every log from its beginning. */
  withFinalPolls(): this {
    for (const type of ['invoke', 'ok'])
      this.record(999, type, 'assign', '[0 1]', ', :seek-to-beginning? true');
    const pages = this.logs.map((log, key) => {
      const pairs = log.flatMap(({ message, by }, at) =>
        by.state === 'committed' ? [`[${2 * at} ${message}]`] : [],
      );
      return `${key} [${pairs.join(' ')}]`;
    });
    for (const result of ['{}', `{${pages.join(', ')}}`]) {
      this.record(999, 'invoke', 'poll', '[[:poll]]');
      this.record(999, 'ok', 'poll', `[[:poll ${result}]]`);
    }
    return this;
  }

  private record(process: number, type: string, f: string, value: string, more = ''): void {
    this.lines.push(`{:process ${process}, :type :${type}, :f :${f}, :value ${value}${more}}`);
  }

  private settle(transaction: Transaction): void {
    const canCommit = transaction.steps.length === 0;
    if (transaction.state === 'open') transaction.state = canCommit && this.draw(2) ? 'committed' : 'aborted';
  }

  private advance(client: Client): void {
    const { draw } = this;
    const { running } = client;
    const late = draw(3) === 0 ? this.timedOut.shift() : undefined;
    if (late) this.settle(late);
    if (running === undefined)
      return client.positions.size === 0 || draw(8) === 0 ? this.assign(client) : this.begin(client);
    if (running.steps.length === 0 || draw(12) === 0) return this.end(client, running);
    const step = running.steps.shift();
    running.results.push(step ? this.send(running, ...step) : this.poll(client, running));
  }

  private startIn(key: number): number {
    return this.draw((this.logs[key]?.length ?? 0) + 1);
  }

  private assign(client: Client): void {
    const chosen = [[0], [1], keys, keys][this.draw(4)] ?? keys;
    client.positions = new Map(chosen.map((key) => [key, client.positions.get(key) ?? this.startIn(key)]));
    for (const type of ['invoke', 'ok']) this.record(client.process, type, this.via, `[${chosen.join(' ')}]`);
  }

  private begin(client: Client): void {
    const steps = Array.from({ length: 1 + this.draw(4) }, (): Transaction['steps'][number] =>
      this.draw(2) ? [this.draw(keys.length), this.messages++] : null,
    );
    const f = steps.every((step) => step) ? 'send' : steps.some((step) => step) ? 'txn' : 'poll';
    if (this.via === 'subscribe' && this.draw(4) === 0) this.rebalance(client);
    const invoked = `[${steps.map(requestOf).join(' ')}]`;
    const positionsBefore = new Map(client.positions);
    const rest = { results: [], rebalanced: new Set<number>(), isFaulty: false };
    client.running = { state: 'open', steps, f, invoked, positionsBefore, ...rest };
    this.record(client.process, 'invoke', f, invoked);
  }

  private rebalance(client: Client): void {
    const key = this.draw(keys.length);
    client.positions.set(key, this.startIn(key));
    client.running?.rebalanced.add(key);
  }

  /** Odd offsets stand for the markers of transactions. */
  private send(by: Transaction, key: number, message: number): string {
    const log = this.logs[key] ?? [];
    const [next] = by.steps;
    if (this.fault === 'swapped sends' && next?.[0] === key) {
      by.steps.shift();
      by.isFaulty = true;
      const at = log.push({ message: next[1], by }, { message, by }) - 1;
      by.results.push(`[:send ${key} [${2 * at} ${message}]]`);
      return `[:send ${key} [${2 * at - 2} ${next[1]}]]`;
    }
    return `[:send ${key} [${2 * (log.push({ message, by }) - 1)} ${message}]]`;
  }

  /** A poll passes over aborted messages, and stops at the first one whose transaction is open. */
  private poll(client: Client, own: Transaction): string {
    if (this.via === 'subscribe' && this.draw(5) === 0) this.rebalance(client);
    const pages = [...client.positions].flatMap(([key, from]) => {
      const pairs: string[] = [];
      let at = from;
      for (const { message, by } of this.logs[key]?.slice(from, from + this.draw(6)) ?? []) {
        const isWrong =
          (this.fault === 'reads own sends' && by === own) ||
          (this.fault === 'reads aborted' && by.state === 'aborted' && !by.isFaulty);
        if (by.state === 'open' && !isWrong) break;
        own.isFaulty ||= isWrong;
        if (by.state === 'committed' || isWrong) pairs.push(`[${2 * at} ${message}]`);
        at++;
      }
      client.positions.set(key, at);
      if (this.fault === 'drops a message' && pairs.length > 2 && !own.rebalanced.has(key)) {
        pairs.splice(1, 1);
        own.isFaulty = true;
      }
      return pairs.length > 0 ? [`${key} [${pairs.join(' ')}]`] : [];
    });
    return `[:poll {${pages.join(', ')}}]`;
  }

  private end(client: Client, transaction: Transaction): void {
    const { steps, results, f, invoked, rebalanced } = transaction;
    const type = steps.length === 0 && this.draw(4) > 0 ? 'ok' : this.draw(2) ? 'fail' : 'info';
    const isBare = type !== 'ok' && this.draw(3) === 0;
    const value = isBare ? invoked : `[${[...results, ...steps.map(requestOf)].join(' ')}]`;
    const log = `, :rebalance-log [{:type :assigned, :keys [${[...rebalanced].join(' ')}]}]`;
    this.record(client.process, type, f, value, rebalanced.size > 0 ? log : '');
    client.running = undefined;
    if (type === 'ok') {
      transaction.state = 'committed';
      this.showsFault ||= transaction.isFaulty;
    } else if (type === 'fail') {
      transaction.state = 'aborted';
      if (this.fault !== 'no rewind') client.positions = transaction.positionsBefore;
    } else {
      this.timedOut.push(transaction);
      // Nobody can prove that it aborted, so its messages are no evidence of the fault.
      transaction.isFaulty = true;
      client.process += clientCount;
      client.positions = new Map();
    }
  }
}

const requestOf = (step: Transaction['steps'][number]): string =>
  step ? `[:send ${step.join(' ')}]` : '[:poll]';
