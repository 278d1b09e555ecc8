/**
 * Contexts that a client takes from responses and returns in later requests (see ApiContext in profile.ts). They
 * belong to a process, so a new process starts with none. Keys retire, so only the most recently used are kept.
 * Forgetting a context is always sound for the service, since a new client has none either. But the checker that
 * infers which context a client sent (harness/checkers/objects/onlyConcurrent.ts) assumes that workloads never return
 * to an evicted key; test/workloads/contexts.test.ts verifies this.
 */
import type { Json } from '../base/json.ts';
import { contextsIn } from './profile.ts';
import type { Fields } from './template.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';

/**
 * With 32, a `deletion` client returned to an evicted key about once in 6,000 operations; above 60, none ever did.
 */
export const keysMax = 128;

export class Contexts {
  private readonly profile: ApiProfile;
  private process: number | null = null;
  private session: Fields = {};
  /** Least recently used first. */
  private readonly byKey = new Map<string, Fields>();

  constructor(profile: ApiProfile) {
    this.profile = profile;
  }

  /** The contexts to send with this process's request for this key. */
  of(process: number, key: string): Fields {
    if (process !== this.process) this.reset(process);
    const keyContexts = this.byKey.get(key);
    return keyContexts === undefined ? this.session : { ...this.session, ...keyContexts };
  }

  /** Stores the contexts found in a response. The latest response wins. */
  learn(key: string, response: Json): void {
    if (this.profile.contexts === undefined) return;
    const found = Object.entries(contextsIn(this.profile, response));
    if (found.length === 0) return;
    const isKeyScoped = (name: string): boolean => this.profile.contexts?.[name]?.scope === 'key';
    this.session = { ...this.session, ...Object.fromEntries(found.filter(([name]) => !isKeyScoped(name))) };
    const keyContexts = {
      ...this.byKey.get(key),
      ...Object.fromEntries(found.filter(([name]) => isKeyScoped(name))),
    };
    this.byKey.delete(key);
    this.byKey.set(key, keyContexts);
    const [oldest] = this.byKey.keys();
    if (this.byKey.size > keysMax && oldest !== undefined) this.byKey.delete(oldest);
  }

  private reset(process: number): void {
    this.process = process;
    this.session = {};
    this.byKey.clear();
  }
}
