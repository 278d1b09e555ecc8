/**
 * Average round-trip times between AWS regions, in ms, as of 2017.
 * Source: the table "Latency Between AWS Global Regions" in
 * https://acomputerscientistlearnsaws.blogspot.com/2017/04/aws-regions.html
 */

export const regions = [
  'virginia',
  'ireland',
  'tokyo',
  'oregon',
  'frankfurt',
  'singapore',
  'sydney',
  'sao-paulo',
  'california',
  'seoul',
] as const;
export type Region = (typeof regions)[number];

/** Lower triangular matrix: each row has one entry per preceding region. */
const roundTripsMs: Readonly<Record<Region, readonly number[]>> = {
  virginia: [],
  ireland: [80.55],
  tokyo: [145.3, 212.4],
  oregon: [86.98, 137, 89.1],
  frankfurt: [88.66, 19.56, 236.5, 159.5],
  singapore: [216.7, 239, 73.79, 161.4, 325.9],
  sydney: [230, 309.6, 103.9, 162.2, 323.5, 175.3],
  'sao-paulo': [119.5, 191.3, 256.8, 182.7, 194.9, 328.1, 322.5],
  california: [72.74, 153.2, 102.5, 19.46, 166.6, 174, 157.5, 192.7],
  seoul: [178.4, 242.4, 31.44, 118.3, 266.2, 71.87, 134, 286.3, 131.5],
};

/** Half a round trip between two different regions. */
export function oneWayMs(a: Region, b: Region): number {
  const [near, far] = regions.indexOf(a) < regions.indexOf(b) ? [a, b] : [b, a];
  const roundTripMs = roundTripsMs[far][regions.indexOf(near)];
  if (roundTripMs === undefined) throw new RangeError(`no latency is known from ${a} to ${b}`);
  return roundTripMs / 2;
}
