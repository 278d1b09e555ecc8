/** `lin-tso`: a linearizable timestamp oracle. */
import { errorBody, type MakeService } from './service.ts';

export const linTso: MakeService = () => {
  let next = 0;
  return {
    respond: (_client, { type }) =>
      type === 'ts'
        ? { type: 'ts_ok', ts: next++ }
        : errorBody('not-supported', 'lin-tso supports only ts requests'),
  };
};
