/** Recognizes files that users may pass by mistake because they are stored next to histories. */

interface OtherFile {
  readonly pattern: RegExp;
  readonly is: string;
  readonly instead: string;
}

const runAdvice = 'pass the folder that contains it';

const others: readonly OtherFile[] = [
  { pattern: /^\s*<(?:!doctype|html)\b/i, is: 'an HTML page', instead: runAdvice },
  { pattern: /^JEPSEN/, is: 'a Jepsen test file', instead: 'pass the history.edn next to it' },
  { pattern: /^\s*\{\s*"valid":[^{}[\]]*"reasons":\s*\[/, is: 'the results of a run', instead: runAdvice },
  { pattern: /^\s*\{[^{}[\]]*"timeLimitSeconds":/, is: 'the configuration of a run', instead: runAdvice },
  {
    pattern: /^\s*(?:\{\s*"\w+":\s*)?\[\s*\{(?=[^{}]*"fault":)(?=[^{}]*"atMs":)/,
    is: 'a fault schedule',
    instead: 'use it with ordeal jepsen --schedule FILE',
  },
  {
    pattern: /^\s*\{(?=[^]*"model":\s*")(?=[^]*"run":\s*\[\s*")/,
    is: 'a submission manifest',
    instead: 'run the program with ordeal jepsen --submission DIR',
  },
];

/** An error message that identifies the file and says what to do. Undefined if it may be a history. */
export function otherFile(head: string): string | undefined {
  const found = others.find(({ pattern }) => pattern.test(head));
  return found && `this is ${found.is}, not a history; ${found.instead}`;
}
