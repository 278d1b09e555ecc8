/**
 * Validates peer messages before they reach a core. Each must match the model's schema for its type, and contain only
 * values that a node can store. Well-formed but false messages are not detected.
 */
import type { NodeModel } from '../kernel/model.ts';
import type { Protocol } from '../kernel/protocol.ts';
import type { Json } from '../../harness/base/json.ts';
import { messageDepthMax, boundsProblem } from './jsonBounds.ts';
import { messageValidatorsOf } from './validation.ts';

/** Returns all problems with a batch. If there are any, the whole batch must be rejected. */
export type MessageCheck = (messages: readonly unknown[]) => readonly string[];

const noProblems: readonly string[] = [];

export function messageCheckOf<P extends Protocol>(model: NodeModel<P>): MessageCheck {
  const validators = messageValidatorsOf(model);
  const problemsOf = (message: unknown): readonly string[] => {
    const type = (message as { readonly type?: unknown } | null)?.type;
    const validate = typeof type === 'string' ? validators.get(type) : undefined;
    return (
      validate?.(message) ?? [`nodes of ${model.name} do not send messages of type ${JSON.stringify(type)}`]
    );
  };
  return (messages) => {
    const reason = boundsProblem(messages as readonly Json[], messageDepthMax);
    if (reason !== null) return [reason];
    // Avoid allocating an array in the common case of no problems.
    let problems = noProblems;
    for (const [at, message] of messages.entries()) {
      const found = problemsOf(message);
      if (found.length > 0)
        problems = [...problems, ...found.map((problem) => `messages[${at}]: ${problem}`)];
    }
    return problems;
  };
}
