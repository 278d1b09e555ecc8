/** `lin-kv`: a linearizable key-value store. */
import type { Json } from '../../../../nodes/kernel/wire.ts';
import { nameOf, step } from './requests.ts';
import type { MakeService } from './service.ts';

export const linKv: MakeService = () => {
  const held = new Map<string, Json>();
  return {
    answer: (_client, request) => {
      const key = nameOf(request['key'] ?? null);
      const { answer, written } = step(request, held.get(key));
      if (written !== undefined) held.set(key, written);
      return answer;
    },
  };
};
