/** Scripts name faults by their job, so that a situation can do with whichever kinds the run has. */

/** The kinds of fault that can do one job, best first. */
export type Means = readonly string[];

export const cut: Means = ['partition'];
export const crash: Means = ['kill', 'disk'];
export const powerLoss: Means = ['disk', 'kill'];
export const pause: Means = ['pause'];
/** Any way to keep a node from hearing of writes. */
export const absence: Means = ['partition', 'kill', 'disk', 'pause'];
export const delay: Means = ['slow'];
export const unreliability: Means = ['flaky'];
