/** One request to each replica, and the order in which the responses arrive. Times are in microseconds. */
export class Exchange {
  /** Per replica: the latency of the request and of the response. */
  readonly thereUs: Float64Array;
  readonly backUs: Float64Array;
  /** The replicas in order of response. */
  readonly order: Uint8Array;
  private readonly answeredUs: Float64Array;

  constructor(replicas: number) {
    this.thereUs = new Float64Array(replicas);
    this.backUs = new Float64Array(replicas);
    this.order = new Uint8Array(replicas);
    this.answeredUs = new Float64Array(replicas);
  }

  /** Computes `order` once all latencies are set. Ties go to the lower replica index. */
  arrange(): void {
    const { thereUs, backUs, order, answeredUs } = this;
    for (let replica = 0; replica < order.length; replica++) {
      const us = (thereUs[replica] ?? 0) + (backUs[replica] ?? 0);
      let place = replica;
      for (; place > 0 && (answeredUs[place - 1] ?? 0) > us; place--) {
        answeredUs[place] = answeredUs[place - 1] ?? 0;
        order[place] = order[place - 1] ?? 0;
      }
      answeredUs[place] = us;
      order[place] = replica;
    }
  }

  /** The time until `answers` replicas have responded. */
  untilUs(answers: number): number {
    return answers === 0 ? 0 : (this.answeredUs[answers - 1] ?? Infinity);
  }
}
