/** `node:dns`. The simulated network knows the names of its nodes, each with one IPv4 address and no other record. */
import dns from 'node:dns';
import { isIP } from 'node:net';
import { promisify } from 'node:util';
import { message } from '../../../contract/messages/index.ts';
import { invalidValue, requireType } from '../arguments.ts';
import { guardAs, unsupportedValue } from '../unsupported.ts';
import { lookUpUs, notFound, type NetworkHost } from './host.ts';

type Done = (error: Error | null, ...results: unknown[]) => void;
type Members = Record<string, unknown>;
type Query = (name: string, option?: unknown) => Promise<unknown>;

/** The suffixes of the `resolve` functions, with their record types. */
const records = { 4: 'A', 6: 'Aaaa', Txt: 'Txt', Srv: 'Srv', Mx: 'Mx', Cname: 'Cname', Ns: 'Ns' };
const families: readonly unknown[] = [0, 4, 6, 'IPv4', 'IPv6'];

export function createDns(host: NetworkHost): Members {
  const queries = queriesOf(host);
  const withCallbacks = Object.fromEntries(
    Object.entries(queries).map(([name, query]) => [name, withCallback(name, query)]),
  );
  // With one address for each name, the order of results does not matter.
  const order = { setDefaultResultOrder: () => undefined, getDefaultResultOrder: () => 'verbatim' };
  const complete = (own: Members, real: typeof dns | typeof dns.promises, prefix: string): Members => {
    const missing = Object.entries(real).map(([name, value]): [string, unknown] => [
      name,
      typeof value === 'function' ? unsupportedValue(host.machine, `${prefix}.${name}`) : value,
    ]);
    const members = { ...Object.fromEntries(missing), ...own, ...order };
    class Resolver {
      cancel(): void {}
    }
    Object.assign(Resolver.prototype, members);
    guardAs(host.machine, `${prefix}.Resolver`, Resolver.prototype, real.Resolver.prototype);
    return { ...members, Resolver };
  };
  return {
    ...complete(withCallbacks, dns, 'dns'),
    promises: complete(queries, dns.promises, 'dns.promises'),
  };
}

function queriesOf(host: NetworkHost): Record<string, Query> {
  const { machine, realm } = host;
  const find = (name: string): Promise<string | null> => {
    const address = machine.sockets().lookUp(name);
    return new Promise((resolve) => machine.schedule(lookUpUs, () => resolve(address)));
  };

  function lookup(name: string, options: unknown): Promise<unknown> {
    if (name) requireType('hostname', name, 'string');
    if (typeof options !== 'number' && !Array.isArray(options))
      requireType('options', options ?? {}, 'object');
    const { family, all } = (typeof options === 'object' ? (options ?? {}) : { family: options }) as Members;
    if (!families.includes(family ?? 0)) throw invalidValue('family', family);
    requireType('options.all', all ?? false, 'boolean');
    return addressOf(name, family, all);
  }

  async function addressOf(name: string, family: unknown, all: unknown): Promise<unknown> {
    if (isIP(name) === 0 && (family === 6 || family === 'IPv6'))
      machine.unsupported(message('ipv6-lookup').text);
    const address = isIP(name) === 0 ? await find(name) : name;
    if (address === null) throw notFound(name);
    const found = { address, family: isIP(address) };
    return realm.adopt(all === true ? [found] : found);
  }

  async function resolve(type: string, name: string, options?: unknown): Promise<unknown> {
    const address = await find(name);
    if (address === null || type !== 'A')
      throw notFound(name, `query${type}`, address === null ? 'ENOTFOUND' : 'ENODATA');
    return realm.adopt([(options as Members | undefined)?.['ttl'] === true ? { address, ttl: 0 } : address]);
  }

  const byType = Object.entries(records).map(([suffix, type]): [string, Query] => [
    `resolve${suffix}`,
    (name, options) => resolve(type, name, options),
  ]);
  const typeOf = (given: unknown): string =>
    Object.values(records).find((type) => type.toUpperCase() === given) ??
    machine.unsupported(`DNS records of type ${String(given)}`);
  return {
    ...Object.fromEntries(byType),
    lookup,
    resolve: (name, type = 'A') => resolve(typeOf(type), name),
  };
}

function withCallback(name: string, query: Query): unknown {
  const call = (hostname: string, ...rest: unknown[]): void => {
    const done = rest.pop() as Done;
    // Outside the promise, so that an error in the callback is an uncaught exception.
    const finish = (...results: Parameters<Done>): void => process.nextTick(done, ...results);
    query(hostname, rest[0]).then((result) => {
      if (name !== 'lookup' || Array.isArray(result)) finish(null, result);
      else finish(null, ...(Object.values(result as object) as unknown[]));
    }, finish);
  };
  return Object.assign(call, { [promisify.custom]: query });
}
