/** One request to each replica, and the order in which the responses arrive. Times are in microseconds. */
export class Exchange {
  /** Per replica: the latency of the request and of the response. */
  readonly requestUs: Float64Array;
  readonly responseUs: Float64Array;
  /** The replicas in order of response. */
  readonly order: Uint8Array;
  private readonly roundTripUs: Float64Array;

  constructor(replicas: number) {
    this.requestUs = new Float64Array(replicas);
    this.responseUs = new Float64Array(replicas);
    this.order = new Uint8Array(replicas);
    this.roundTripUs = new Float64Array(replicas);
  }

  /** Computes `order` once all latencies are set. Ties go to the lower replica index. */
  arrange(): void {
    const { requestUs, responseUs, order, roundTripUs } = this;
    for (let replica = 0; replica < order.length; replica++) {
      const us = (requestUs[replica] ?? 0) + (responseUs[replica] ?? 0);
      let index = replica;
      for (; index > 0 && (roundTripUs[index - 1] ?? 0) > us; index--) {
        roundTripUs[index] = roundTripUs[index - 1] ?? 0;
        order[index] = order[index - 1] ?? 0;
      }
      roundTripUs[index] = us;
      order[index] = replica;
    }
  }

  /** The time until `responses` replicas have responded. */
  untilUs(responses: number): number {
    return responses === 0 ? 0 : (this.roundTripUs[responses - 1] ?? Infinity);
  }
}
