/** `lin-kv`: a linearizable key-value store. */
import type { Json } from '../../../base/json.ts';
import { canonicalText, step } from './requests.ts';
import type { MakeService } from './service.ts';

export const linKv: MakeService = () => {
  const values = new Map<string, Json>();
  return {
    respond: (_client, request) => {
      const key = canonicalText(request['key'] ?? null);
      const { response, written } = step(request, values.get(key));
      if (written !== undefined) values.set(key, written);
      return response;
    },
  };
};
