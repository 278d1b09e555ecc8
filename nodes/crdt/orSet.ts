/**
 * OR-set without tombstones (Bieniusa et al. 2012). Each add tags the element with a dot, and a remove deletes the
 * dots that its replica has observed. So an add wins over a concurrent remove.
 */
import { countMax, elementSchema, exhausted, unsupported, type DataType, type Element } from './dataType.ts';
import {
  contextOf,
  dotOf,
  dottedSchema,
  mergedDots,
  nextDot,
  emptyDotted,
  replacementDelta,
  widthOfDotted,
  type Dotted,
} from './dotted.ts';
import { sorted } from './gSet.ts';

export const orSet: DataType<Dotted> = {
  name: 'or-set',
  family: 'set',
  schema: dottedSchema(elementSchema),
  bottom: emptyDotted,
  merge: mergedDots,
  mutate: (state, self, operation) => {
    if (operation.kind !== 'add' && operation.kind !== 'remove') return unsupported('or-set', operation);
    const observed = state.dots.filter(([, , element]) => element === operation.element);
    if (operation.kind === 'add')
      return nextDot(state, self)[1] > countMax
        ? exhausted
        : { delta: replacementDelta(state, self, operation.element, observed) };
    return {
      delta: { dots: [], context: contextOf(observed.map(dotOf)) },
    };
  },
  width: widthOfDotted,
  view: ({ dots }) => ({ value: sorted(dots.map(([, , element]) => element as Element)) }),
  receipt: () => ({}),
};
