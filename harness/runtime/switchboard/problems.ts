/** Counts the protocol errors of a run, and keeps the first example of each. */
import type { NodeId } from '../../base/ids.ts';
import type { Message, Phrase } from '../../contract/messages/message.ts';

export interface ProtocolError {
  readonly what: Message;
  readonly count: number;
  readonly first: Phrase;
  /** Set if Maelstrom rejects such a message: the node that sent the first one. */
  readonly rejectedFrom?: NodeId | undefined;
}

/** By the English text of `what`. */
export type ProtocolErrors = Readonly<Record<string, ProtocolError>>;

export const exampleLength = 300;
/** A program may invent any number of fields, and each is an error of its own. */
const kindsMax = 20;

export class Problems {
  private readonly found = new Map<string, ProtocolError>();

  /** `example` is called only for the first error of a kind. Returns false if there are too many kinds to keep this one. */
  add(what: Message, example: () => Phrase, rejectedFrom?: NodeId): boolean {
    const known = this.found.get(what.text);
    if (known !== undefined) this.found.set(what.text, { ...known, count: known.count + 1 });
    else if (this.found.size < kindsMax)
      this.found.set(what.text, { what, count: 1, first: example(), rejectedFrom });
    return this.found.has(what.text);
  }

  get all(): ProtocolErrors {
    return Object.fromEntries(this.found);
  }
}
