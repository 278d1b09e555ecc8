/**
 * MV-register (Shapiro et al. 2011, §3.2.2) with dotted version vectors (Preguiça et al. 2012; Almeida et al. 2018,
 * §7.4). A write replaces the values that its client has seen, and becomes a sibling of all others. A client's
 * context covers whole prefixes of dots. Only the dot distinguishes writes that have the same context.
 */
import type { Json } from '../../harness/base/json.ts';
import { countMax, exhausted, unsupported, type Body, type DataType } from './dataType.ts';
import {
  dottedSchema,
  mergedDots,
  nextDot,
  emptyDotted,
  replacementDelta,
  widthOfDotted,
  type Dotted,
} from './dotted.ts';
import { countOf } from './vector.ts';

/** The value, or all siblings in a canonical order, and the context that covers them. */
function view({ dots, context }: Dotted): Body {
  const values = [...new Map(dots.map(([, , value]) => [JSON.stringify(value), value])).entries()]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, value]): Json => value);
  const [value = null] = values;
  return { ...(values.length > 1 ? { values } : { value }), context: context.vector };
}

export const mvRegister: DataType<Dotted> = {
  name: 'mv-register',
  family: 'register',
  schema: dottedSchema({}),
  bottom: emptyDotted,
  merge: mergedDots,
  mutate: (state, self, operation) => {
    if (operation.kind !== 'write') return unsupported('mv-register', operation);
    const { value, context } = operation;
    if (nextDot(state, self)[1] > countMax) return exhausted;
    const known = state.dots.filter(([replica, counter]) => counter <= countOf(context, replica));
    return { delta: replacementDelta(state, self, value, known) };
  },
  width: widthOfDotted,
  view,
  // The context covers the written value's siblings, so the client must see them too.
  receipt: view,
};
