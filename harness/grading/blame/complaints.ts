/**
 * Reads what a failed build or start says that it lacked. A complaint is only a claim, since a program can print
 * anything. Pure.
 */
import type { StagedFailure } from './failure.ts';

export interface Complaint {
  readonly kind:
    | 'sandbox'
    | 'disk'
    | 'limit'
    | 'machine'
    | 'network'
    | 'library'
    | 'header'
    | 'tool'
    | 'python'
    | 'member'
    | 'java'
    | 'ruby'
    | 'npm';
  /** The name of what is missing, or else the words of the complaint. */
  readonly words: string;
}

type Pattern = readonly [Complaint['kind'], RegExp];

/** How shells, compilers and interpreters complain. The groups, if there are any, are the name, innermost part first. */
const patterns: readonly Pattern[] = [
  // A failure to execute the student's command is not Bubblewrap's own.
  ['sandbox', /(?<=^ *)bwrap: (?!execvp).*/gm],
  ['disk', /No space left on device|database or disk is full|\bENOSPC\b/gi],
  ['limit', /Dis[ck] quota exceeded|Too many open files|Cannot allocate memory|File too large/gi],
  ['limit', /\b(?:EDQUOT|EMFILE|ENFILE|ENOMEM|EFBIG|MemoryError)\b|\bspawn \S+ EAGAIN/g],
  ['limit', /can(?:no|')t fork|fork: (?:retry: )?Resource temporarily unavailable/gi],
  ['limit', /can't start new thread|pthread_create(?: failed|: )|Failed to reserve virtual memory/g],
  ['machine', /Input\/output error|failed to map segment from shared object/gi],
  ['machine', /externally-managed-environment/g],
  [
    'network',
    /(?<=npm (?:ERR!|error) code )(?:EAI_AGAIN|ENOTFOUND|ENOTCACHED|ETIMEDOUT|ENETUNREACH|ECONN\w+)/g,
  ],
  ['network', /(?<=Get "https:\S{1,500}": )(?:dial tcp|proxyconnect)/g],
  ['library', /error while loading shared libraries: ([\w.+-]+)/g],
  ['library', /\b(lib[\w.+-]{1,100}): cannot open shared object file/g],
  ['library', /version [`'](\w+_[\d.]+)' not found/g],
  ['library', /cannot find (-l[\w.+-]+)/g],
  ['header', /fatal error: '?([\w./+-]+)'?(?:: No such file or directory| file not found)/g],
  // A shell starts its message with the name of the script, which need not end in .sh.
  ['tool', /(?:sh|: (?:line )?\d+): (?:exec: )?([\w.+-]+): (?:command )?not found/g],
  ['tool', /\d: (?:exec: )?(\/(?:(?:usr|opt)\/[\w./+-]{0,200})?bin\/[\w.+-]+): (?:not found|No such file)/g],
  [
    'tool',
    /\b(?:env|make(?:\[\d+\])?): ['‘]?([\w.+-]+)['’]?: (?:No such file or directory|Command not found)/g,
  ],
  ['tool', /\bspawn(?:Sync)? ([\w.+-]+) ENOENT/g],
  ['tool', /child_exception_type\(.*\s+FileNotFoundError: .*: '([\w.+-]+)'/g],
  ['java', /\bpackage ([a-z]\w*(?:\.\w+)+) does not exist/g],
  ['python', /No module named '?(\w+(?:\.\w+)*)/g],
  ['member', /cannot import name '(\w+)' from '(\w+(?:\.\w+)*)'/g],
  ['member', /AttributeError: module (?='[\w.]+' has no attribute '(\w+)')'([\w.]+)'/g],
  // A path that starts with a dot or a slash is that of the program's own file.
  ['ruby', /cannot load such file -- (\w[\w/-]*)/g],
  ['npm', /(?:Cannot find (?:module|package) '|Could not resolve ")((?:@[\w.-]+\/)?\w[\w.-]*)[/'"]/g],
];

/** A node that cannot reach a host has usually named the wrong peer, but a build downloads. */
const buildPatterns: readonly Pattern[] = [
  ['network', /Could not resolve host|Temporary failure in name resolution|Network is unreachable/gi],
  ['network', /\b(?:EAI_AGAIN|ENOTFOUND|UnknownHostException|ProxyError)\b/g],
  // A proxy or a mirror on the grading machine refuses a sandboxed build. These are pip, curl, Go and Java.
  ['network', /Failed to establish a new connection|Failed to connect to|\bdial tcp\b|\bConnectException\b/g],
  ['network', /Could not transfer artifact|Couldn't resolve host|module lookup disabled by GOPROXY=off/g],
];

/** In the order of the table. `stage` is the one that failed. */
export function complaintsIn(output: string, stage: StagedFailure['stage'] = 'start'): readonly Complaint[] {
  return [...patterns, ...(stage === 'build' ? buildPatterns : [])].flatMap(([kind, pattern]) =>
    [...output.matchAll(pattern)].map(([whole, ...parts]) => ({
      kind,
      words: parts.toReversed().join('.') || whole,
    })),
  );
}
