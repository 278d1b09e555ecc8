/** Why a program could not be tested. Both results and errors carry it. */
import type { JsonObject } from '../base/json.ts';
import type { Coded } from './messages/message.ts';
import type { ProcessFailure } from './processFailure.ts';

/** A client request and the node's response, formatted for display. */
export interface Exchange extends Coded {
  /** The operation, such as `read` or `write`. */
  readonly operation: string;
  readonly node: string;
  /** `GET /get/k1`, followed by the body. */
  readonly request: string;
  /** The equivalent shell command, for HTTP requests. */
  readonly curl?: string;
  /** The status and the start of the response, or the error if there was no response. */
  readonly answer: string;
  /** What is wrong with the response. */
  readonly why: string;
}

/** Why the program could not be checked: it failed to build, start or respond, or its API is not the expected one. */
export interface Problem extends Coded {
  readonly kind: 'build' | 'start' | 'no-answer' | 'api';
  /** The full description, with the program's last lines of output where they may help. */
  readonly explanation: string;
  /** Set if a build or a node failed. */
  readonly failure?: ProcessFailure;
  /** One for each kind of operation that was not understood. */
  readonly exchanges?: readonly Exchange[];
  /** Fields of submission.json that would fix the problem, inferred from the responses. */
  readonly suggestion?: JsonObject;
}
