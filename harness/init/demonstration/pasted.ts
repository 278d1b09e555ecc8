/** What pasted lines mean beyond themselves. Pure. */
import { personPauseSeconds } from '../../contract/demonstration.ts';
import type { Manifest } from '../../contract/submission.ts';

export const joins = /(?<![a-z])join/i;

/** A trial cannot rule the pause out for nodes that join: on a busy machine, they are late enough by chance. */
export function paced(manifest: Manifest, wasPaced: boolean): Manifest {
  const { processes = [], startPauseSeconds = personPauseSeconds } = manifest;
  const needsPause = processes.length > 1 && (wasPaced || joins.test(JSON.stringify(processes)));
  return needsPause ? { ...manifest, startPauseSeconds } : manifest;
}

/** Each command has a shell of its own, so it gets the last `cd` line, and the `export` and `source` lines before it. */
export function withContext(lines: readonly string[]): readonly string[] {
  let context: readonly string[] = [];
  const isCd = (line: string): boolean => line.startsWith('cd ');
  return lines.flatMap((line) => {
    // A repeated `cd` is that of another terminal, unless it leads back up.
    const kept = isCd(line) && !line.startsWith('cd ..') ? context.filter((each) => !isCd(each)) : context;
    if (!/^((cd|export) [^;&|#\n]+|(source|\.) \S*(activate|env))$/.test(line))
      return [[...kept, line].join(' && ')];
    context = [...kept, line];
    return [];
  });
}

/** Whether a start command seems to be a request to a node, such as one to join. */
export function isRequest(command: string): boolean {
  return /(^|[\s|/])(curl|wget|nc|ncat|netcat|(\w[\w-]*)?(cli|ctl|client|admin)(\.\w+)?)\s/.test(command);
}

/** Such a client keeps its connection until the user ends it. */
export function staysConnected(command: string): boolean {
  return /\b(nc|ncat|netcat|telnet)\s[^;&|\n]*$/.test(command);
}

/** The numbers that may be ports. Those after a colon come first. */
export function portsIn(commands: readonly string[]): readonly number[] {
  const text = commands.join(' ');
  const numbers = [...(text.match(/(?<=\w:)\d{2,5}\b/g) ?? []), ...(text.match(/\b\d{4,5}\b/g) ?? [])];
  return [...new Set(numbers.map(Number))].filter((port) => port < 2 ** 16);
}
