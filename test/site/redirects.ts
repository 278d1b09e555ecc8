/** Keeps the published addresses of pages that have moved. A static host cannot redirect, so a small page does. */

/** The present address of each, by its earlier one. */
const moved: Readonly<Record<string, string>> = {
  'harness/runtime/guest/isolated/index.html': 'harness/guests/isolated/index.html',
  'harness/runtime/guest/native/index.html': 'harness/guests/native/index.html',
  'harness/runtime/guest/source/index.html': 'harness/guests/source/index.html',
  'harness/runtime/sim/index.html': 'harness/simulator/index.html',
  'manual/concepts.html': 'manual/guarantees.html',
  'manual/debugging.html': 'manual/simulation.html',
  'manual/directed-tests.html': 'manual/workloads-and-faults.html',
  'manual/first-grading.html': 'manual/course.html',
  'manual/hosts.html': 'manual/databases.html',
  'manual/index.html': 'index.html',
  'manual/library.html': 'manual/checking.html',
  'manual/own-protocols.es.html': 'manual/own-assignment.es.html',
  'manual/own-protocols.html': 'manual/own-assignment.html',
  'manual/performance.html': 'manual/measurements.html',
  'manual/playground.html': 'manual/models.html',
  'manual/raft-labs.html': 'manual/maelstrom.html',
  'manual/reference/campaigns.html': 'manual/simulation.html',
  'manual/reference/databases.html': 'manual/databases.html',
  'manual/reference/debugger.html': 'manual/simulation.html',
  'manual/reference/directed-tests.html': 'manual/workloads-and-faults.html',
  'manual/reference/faults.html': 'manual/workloads-and-faults.html',
  'manual/reference/grading.html': 'manual/grading.html',
  'manual/reference/histories.html': 'manual/checking.html',
  'manual/reference/init.html': 'manual/your-program.html',
  'manual/reference/measurements.html': 'manual/measurements.html',
  'manual/reference/nodes.html': 'manual/models.html',
  'manual/reference/own-assignments.html': 'manual/own-assignment.html',
  'manual/reference/own-tests.html': 'manual/own-tests.html',
  'manual/reference/programs.html': 'manual/your-program.html',
  'manual/reference/promises.html': 'manual/grading.html',
  'manual/reference/run-folders.html': 'manual/results.html',
  'manual/reference/simulated-programs.html': 'manual/simulation.html',
  'manual/reference/verdicts.html': 'manual/results.html',
  'manual/simulated-tests.html': 'manual/own-tests.html',
  'manual/troubleshooting.html': 'manual/results.html',
  'source/harness/engine/sim/trials/trialPlan-ts.html': 'source/harness/campaign/trials/trialPlan-ts.html',
};

/** The HTML to write at each earlier address. `base` is the site's path on its host, with both slashes. */
export function redirectPages(base: string): ReadonlyMap<string, string> {
  return new Map(Object.entries(moved).map(([from, to]) => [from, pageLeadingTo(`${base}${to}`)]));
}

/** The script keeps the anchor. The link works without scripts, and is checked like any other. */
function pageLeadingTo(address: string): string {
  return `<!doctype html>
<title>Moved</title>
<script>location.replace(${JSON.stringify(address)} + location.hash)</script>
<a href="${address}">This page has moved.</a>
`;
}
