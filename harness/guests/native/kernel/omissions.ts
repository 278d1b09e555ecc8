/**
 * What a node has looked for and would have found on the real machine: a hidden file, an absent call or a variable. Most programs
 * do without. One that ends with a complaint about it is refused, and not blamed.
 */
import { existsSync } from 'node:fs';
import { message, type Phrase } from '../../../contract/messages/index.ts';
import type { Location } from '../disk/paths.ts';
import { errno } from '../errors.ts';

/** How C, Go, Rust and Java describe the errors with which calls are declined. */
const complaints = {
  ENOSYS: /function not implemented/i,
  EINVAL: /invalid argument/i,
  ENOTSUP: /operation not supported/i,
} as const;
export type Excuse = keyof typeof complaints;

const locationsKept = 64;

export class Omissions {
  /** The latest call for each error. */
  private readonly declined = new Map<Excuse, string>();
  /** The latest paths that were looked up, oldest first. */
  private readonly locations: Location[] = [];
  /** The latest query for a socket option that is not simulated. */
  private unknownOption: string | undefined;

  /** Returns the result of the call. */
  decline(call: string, excuse: Excuse): number {
    this.declined.set(excuse, call);
    return -errno[excuse];
  }

  /** Returns the result of the call. Linux may well have the option, so the node is not blamed for any later death. */
  declineOption(call: string): number {
    this.unknownOption = call;
    return -errno.ENOPROTOOPT;
  }

  lookedUp(location: Location): void {
    // To print an error, glibc looks for its translation.
    if (location.path.includes('/locale')) return;
    if (this.locations.push(location) > locationsKept) this.locations.shift();
  }

  /** The omission that a node's last words are about, if any. `withheld` names the variables that it did not inherit. */
  behind(lastWords: string, withheld: readonly string[]): Phrase | undefined {
    for (const [excuse, call] of this.declined)
      if (complaints[excuse].test(lastWords)) return message('system-call', { call });
    if (this.unknownOption !== undefined) return message('system-call', { call: this.unknownOption });
    const words = lastWords.split(/\W+/);
    // Rust mentions RUST_BACKTRACE in every panic.
    const name = withheld.find((one) => /^(?!RUST_BACKTRACE)[A-Z]\w\w/.test(one) && words.includes(one));
    if (name !== undefined) return message('hidden-variable', { name });
    const missed = this.locations.filter(({ real }) => !existsSync(real)).map(({ path }) => path);
    const path =
      missed.findLast((one) => lastWords.includes(one)) ??
      (/no such file/i.test(lastWords) ? missed.at(-1) : undefined);
    return path !== undefined && existsSync(path) ? message('hidden-file', { path }) : undefined;
  }
}
