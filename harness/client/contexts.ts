/**
 * Contexts that a client takes from responses and returns in later requests (see ApiContext in profile.ts). They
 * belong to a process, so a new process starts with none. Keys retire, so only the most recently used are kept.
 * Forgetting a context is always sound for the service, since a new client has none either. Checkers allow for it
 * (harness/checkers/objects/contextSources.ts).
 */
import type { Json } from '../base/json.ts';
import { contextsIn } from './profile.ts';
import type { Fields } from './template.ts';
import type { Action } from '../contract/action.ts';
import { contextKeysMax, type ApiProfile } from '../contract/apiProfile.ts';

/** Whether the response to a successful update leaves its client with the context that it had for the key. */
export function isWriteWithoutContext(profile: ApiProfile, { kind }: Action, body: Json = null): boolean {
  if (kind !== 'write' && kind !== 'delete' && kind !== 'cas') return false;
  return !Object.keys(contextsIn(profile, body)).some((name) => profile.contexts?.[name]?.scope === 'key');
}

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
    if (this.byKey.size > contextKeysMax && oldest !== undefined) this.byKey.delete(oldest);
  }

  private reset(process: number): void {
    this.process = process;
    this.session = {};
    this.byKey.clear();
  }
}
