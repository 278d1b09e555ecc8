/** How a model's nodes and messages look in the playground. */
import type { NodeId } from '../../harness/base/ids.ts';
import { fieldsOf } from '../../harness/base/json.ts';
import type { Descriptions, OptionValues } from '../../harness/contract/system.ts';
import type { RaftState } from '../../harness/contract/trace.ts';

export interface NodeLook {
  /** Set for a replicated log. */
  readonly raft?: RaftState;
  /** The model's word for a term, if it has its own. */
  readonly termName?: 'epoch';
  /** A few short lines, such as the value and the version of each key. */
  readonly fields: Readonly<Record<string, string>>;
}

export interface MessageLook {
  readonly label: string;
  /** `data` carries clients' values, `election` chooses a leader, and `control` is everything else. */
  readonly topic: 'data' | 'election' | 'control';
  readonly isReply: boolean;
}

/** Follows one incarnation of a node. */
export interface NodeDisplay {
  /** Receives every released status, in order. O(change). */
  update(status: unknown): void;
  look(): NodeLook;
}

export interface Display {
  node(options: OptionValues, nodes: readonly NodeId[]): NodeDisplay;
}

interface Displayed {
  readonly describe?: Descriptions;
}

export function displayOf({ describe }: Displayed): Display {
  return {
    node() {
      let last: unknown;
      return {
        update: (status) => void (last = status),
        look() {
          const raft = describe?.raft?.(fieldsOf(JSON.parse(JSON.stringify(last))));
          return { ...(raft && { raft }), fields: {} };
        },
      };
    },
  };
}

export function messageLookOf({ describe }: Displayed, content: unknown): MessageLook {
  return { label: describe?.message?.(fieldsOf(content)) ?? 'message', topic: 'control', isReply: false };
}
