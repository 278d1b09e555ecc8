/** What each command for users does, in the order of the help. They stand apart, so that the help need not load the commands. */
export const purposes = {
  init: 'Create a submission.json for your program, then try a write and a read',
  jepsen: 'Test a cluster of real processes under faults',
  sim: 'Simulate many runs in virtual time, each exactly reproducible',
  check: 'Check recorded histories for consistency violations',
  grade: 'Grade submissions against a rubric and explain every lost point',
  bench: 'Compare latency, throughput, staleness and availability',
  open: 'Show a report in the browser, by default the latest',
  runs: 'List past runs, and write a sortable index.html next to them',
  list: 'List models, options, bugs, workloads, faults and guarantees',
  doctor: 'Check which features this machine supports, or the connection to a program',
  heal: "Undo any fault that remains on a test's hosts",
  playground: 'Write a web page with a live cluster that you can break by hand',
  cluster: 'Start a reference cluster with an interactive console',
  node: 'Run one reference node in the foreground',
} as const;
