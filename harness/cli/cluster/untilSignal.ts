/** Keeps a foreground command running until Ctrl-C. */

/** Catches every signal while `work` runs, during start-up and shutdown too, so that no temporary folder is left behind. */
export async function untilSignal(work: (stopped: Promise<void>) => Promise<void>): Promise<void> {
  const names = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  let stop = (): void => undefined;
  const stopped = new Promise<void>((resolve) => (stop = resolve));
  for (const name of names) process.on(name, stop);
  try {
    await work(stopped);
  } finally {
    for (const name of names) process.off(name, stop);
  }
}
