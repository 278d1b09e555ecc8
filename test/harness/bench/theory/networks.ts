/** Networks as the manual defines them. Nothing is imported from Ordeal, so a mistake in its distributions would show. */

/** Uniform in (0, 1). */
export type Random = () => number;

/** A delay in milliseconds. */
type Delay = (random: Random) => number;
type Link = (random: Random, from: number, to: number) => number;

export interface Network {
  /** For `--latency`. */
  readonly name: string;
  readonly message: Link;
  /** A message that carries a write. */
  readonly write: Link;
  /** Between a client and its node, one way. */
  readonly hop: Delay;
  /** Until the coordinator has its own copy. */
  readonly ownCopy: Delay;
  readonly syncMs: number;
}

/** Mulberry32. */
export function randomFrom(seed: number): Random {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let bits = Math.imul(state ^ (state >>> 15), state | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return (((bits ^ (bits >>> 14)) >>> 0) + 0.5) / 2 ** 32;
  };
}

export function pick<T>(random: Random, values: readonly T[]): T {
  return values[Math.floor(random() * values.length)]!;
}

function exponential(random: Random, meanMs: number): number {
  return -meanMs * Math.log(random());
}

export function plain(name: string, link: Link): Network {
  return { name, message: link, write: link, hop: () => 0.1, ownCopy: () => 0, syncMs: 0.05 };
}

/** The form of the fits in Bailis et al. */
function mixture(paretoShare: number, minMs: number, alpha: number, lambda: number): Delay {
  return (random) =>
    random() < paretoShare ? minMs / random() ** (1 / alpha) : exponential(random, 1 / lambda);
}

function fitted(name: string, write: Delay, message: Delay): Network {
  return { name, message, write, hop: message, ownCopy: write, syncMs: 0 };
}

const lan: Delay = (random) => 0.15 + exponential(random, 0.1);
const ssd = mixture(0.9122, 0.235, 10, 1.66);
export const lnkdDisk = fitted('lnkd-disk', mixture(0.38, 1.05, 1.51, 0.183), ssd);
export const ymmr = fitted('ymmr', mixture(0.939, 3, 3.35, 0.0028), mixture(0.982, 1.5, 3.8, 0.0217));

/** Nodes alternate between the two. */
function twoRegions(oneWayMs: number): Network {
  return plain(`regions:east=0,west=${2 * oneWayMs}/0`, (random, from, to) =>
    from % 2 === to % 2 ? lan(random) : 0.98 * oneWayMs + exponential(random, 0.02 * oneWayMs),
  );
}

/** The chance of a longer delay halves from half the median to the median, and falls fiftyfold from there to the p99. */
function percentiles(p50: number, p99: number): Network {
  return plain(`percentiles:p50=${p50},p99=${p99}`, (random) => {
    const halvings = -Math.log2(random());
    return halvings < 1 ? (p50 / 2) * (1 + halvings) : p50 + ((p99 - p50) * (halvings - 1)) / Math.log2(50);
  });
}

export function drawNetwork(choice: Random): Network {
  const ms = pick(choice, [2, 5, 20, 70, 150, 200, 600]);
  return pick(choice, [
    plain(`${ms}ms`, () => ms),
    plain(`uniform:${ms}ms`, (random) => 2 * ms * random()),
    plain(`exponential:${ms}ms`, (random) => exponential(random, ms)),
    percentiles(ms, 6 * ms),
    twoRegions(ms),
    plain('lan', lan),
    fitted('lnkd-ssd', ssd, ssd),
    lnkdDisk,
    ymmr,
  ]);
}
