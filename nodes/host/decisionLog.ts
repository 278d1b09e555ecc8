/** Prints a core's decisions. Writing blocks the node, so a storm of them is counted instead. */

const linesPerSecondMax = 50;

export function decisionLog(write: (text: string) => void, nowMs: () => number): (decision: string) => void {
  let [sinceMs, count] = [-Infinity, 0];
  return (decision) => {
    if (nowMs() - sinceMs >= 1000) {
      if (count > linesPerSecondMax) write(`(${count - linesPerSecondMax} lines left out)\n`);
      [sinceMs, count] = [nowMs(), 0];
    }
    if (++count <= linesPerSecondMax) write(`${oneLine(decision)}\n`);
  };
}

/** A decision may name a key, which a client chose. */
function oneLine(text: string): string {
  return text.slice(0, 200).replace(/\p{Cc}/gu, '?');
}
