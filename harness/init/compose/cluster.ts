/** Decides which services of a compose file are the nodes, and describes them as the fields of a manifest. */
import { join, posix } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import { sourcesIn } from '../../targets/submission/sources.ts';
import { joined, message, type Phrase } from '../../contract/messages/index.ts';
import { locate, type Image } from './dockerfile.ts';
import { pathVariables } from './fixedPaths.ts';
import { launchOf } from './launch.ts';
import { bystander, commandsOf, front, isLeader, startOrderOf, type Launch, type Layout } from '../layout.ts';
import type { Project } from '../project.ts';
import type { Service } from './services.ts';

export interface Cluster extends Layout {
  /** Those of the proxies first. */
  readonly sources: readonly string[];
  /** The `RUN` steps, none of which is executed. */
  readonly steps: readonly string[];
}

type Built = Service & { readonly image: Image };
type Server = Built & {
  readonly port: number;
  readonly sources: readonly string[];
  readonly configs: readonly string[];
};

/** `dialled` has the ports in the client's commands. Throws UsageError if the services cannot run without Docker. */
export function clusterOf(
  project: Project,
  services: readonly Service[],
  dialled: readonly number[],
): Cluster {
  const { servers, notes } = serversAmong(project, services, dialled);
  // A dashboard is among the servers only if clients or nodes go through it.
  const isFront = (server: Server): boolean =>
    (front.test(server.name) || bystander.test(server.name)) &&
    servers.filter((other) => stem(other) === stem(server)).length * 2 <= servers.length;
  const proxies = servers.some((server) => !isFront(server)) ? servers.filter(isFront) : [];
  const unordered = servers.filter((server) => !proxies.includes(server));
  const leaders = unordered.filter((server) => isLeader(server.name, settingsOf(server)));
  const first =
    leaders.length === 1
      ? leaders[0]
      : unordered.find(({ name }) =>
          unordered.every((other) => other.name === name || other.dependsOn.includes(name)),
        );
  const nodes = unordered.toSorted((one, other) => Number(other === first) - Number(one === first));
  const all = [...nodes, ...proxies];
  const hosts = all.map((server) => hostOf(server, all));
  const launches = all.map((server) => {
    const env = {
      ...server.image.env,
      ...pathVariables(server.name, server.image, [...server.sources, ...server.configs]),
    };
    return readdressed(launchOf(project, server, { ...server.image, env }), all, hosts);
  });
  const list = (some: readonly Server[]): string =>
    some.map(({ name, port }) => `${name}:${port}`).join(', ');
  return {
    fields: {
      nodes: nodes.length,
      ...commandsOf(launches, nodes.length),
      hosts,
      ports: all.map(({ port }) => port),
      ...startOrderOf(nodes, proxies, precede),
    },
    compile: [...new Set(launches.flatMap(({ compile }) => compile))],
    arrange: [...new Set(launches.flatMap(({ arrange }) => arrange))],
    sources: [...new Set([...proxies, ...nodes].flatMap(({ sources }) => sources))],
    published: all.map((server) => server.published.find(({ port }) => port === server.port)?.outer),
    hasLeader: leaders.length === 1 && nodes.length > 1,
    steps: [...new Set(all.flatMap(({ image }) => image.steps.map(({ text }) => text)))],
    notes: [
      message('compose.nodes', { names: list(nodes) }),
      ...(proxies.length > 0 ? [`proxies: ${list(proxies)}`] : []),
      ...notes,
    ],
  };
}

/** The name that copies of a service share. */
const stem = ({ name }: Service): string => name.replace(/[-_]?(\d+|\b[a-z])$|_[a-z]$/, '');

function serversAmong(
  project: Project,
  services: readonly Service[],
  dialled: readonly number[],
): { readonly servers: readonly Server[]; readonly notes: readonly Phrase[] } {
  const read = new Map<string, readonly string[]>();
  const sourcesOf = (context: string): readonly string[] =>
    read.get(context) ?? read.set(context, sourcesIn(join(project.folder, context))).get(context) ?? [];
  const built = services.filter(
    (service): service is Built => service.image !== undefined && service.replicas !== 0,
  );
  const isUsed = (service: Service): boolean =>
    built.some((other) => !bystander.test(other.name) && needs(other, service));
  // The port for clients has the same place in the list of each service.
  const places = built.map(({ published }) =>
    published.findIndex(({ outer = 0 }) => dialled.includes(outer)),
  );
  const place = Math.max(...places);
  const entered = built.filter((_, at) => places[at]! >= 0).map(stem);
  const servers = built
    .filter((service) => !bystander.test(service.name) || isUsed(service) || entered.includes(stem(service)))
    .map((service): Server => {
      const sources = service.contexts.flatMap(sourcesOf);
      const configs = configsOf(project, service, sources);
      return {
        ...service,
        sources,
        configs,
        port: service.published[place]?.port ?? portOf(service, sources),
      };
    });
  const others = services.filter(({ name }) => !servers.some((server) => server.name === name));
  const describe = ({ name, image, imageName }: Service): Phrase =>
    image === undefined
      ? message('compose.only-image', { name, image: imageName })
      : message('compose.not-a-node', { name });
  if (servers.length === 0)
    throw new UsageError(joined([message('compose.no-node'), ...others.map(describe)], '; '));
  for (const server of servers) {
    const needed = others.find((other) => other.image === undefined && needs(server, other));
    if (needed !== undefined)
      throw new UsageError(message('compose.needs-image', { what: describe(needed), name: server.name }));
    if (server.replicas !== 1) throw new UsageError(message('compose.replicas', { name: server.name }));
    if (server.port === 0) throw new UsageError(message('compose.no-port', { name: server.name }));
  }
  const stores = servers.flatMap((server) => server.stores);
  const shared = stores.find((store, at) => stores.indexOf(store) !== at);
  return {
    servers,
    notes: [
      ...others.map((other) => message('compose.left-out', { what: describe(other) })),
      ...(shared === undefined ? [] : [message('compose.own-volume', { volume: shared })]),
    ],
  };
}

function settingsOf({ image: { env, entrypoint, command } }: Built): string {
  return [...entrypoint, ...command, ...Object.entries(env).map(([name, value]) => `${name}=${value}`)].join(
    '\n',
  );
}

const configsMax = 10;

/** The configuration files that its settings or sources name, with their absolute paths quoted as in a source. */
function configsOf(project: Project, service: Built, sources: readonly string[]): readonly string[] {
  const { image } = service;
  const words = [settingsOf(service), ...sources].flatMap((text) => text.match(/[\w./-]+/g) ?? []);
  const files = words
    .filter((word) => /\.(ya?ml|json|toml|ini|conf)$/.test(word) && !/compose|package/.test(word))
    .flatMap((name) => locate(project, image, posix.resolve(image.workdir, name)) ?? []);
  return [...new Set(files)]
    .slice(0, configsMax)
    .flatMap((file) => orElse(() => [project.read(file).replaceAll(/(?<=[:=] ?)\/(?!\/)/g, '"/')], []));
}

/** Matches the name where it stands for a host: in a URL, or before a port. */
function asAddress(name: string): RegExp {
  return new RegExp(
    `(?<=//)${RegExp.escape(name)}(?![\\w.-])|(?<![\\w.-])${RegExp.escape(name)}(?=:\\d)`,
    'g',
  );
}

/** Services that only observe the nodes. */
const observer = /prometheus|grafana|jaeger|zipkin|otel|opentelemetry|loki|tempo/;

function needs(server: Built, { name, names, imageName }: Service): boolean {
  if (observer.test(imageName)) return false;
  const settings = settingsOf(server);
  const isDialled = (each: string): boolean =>
    asAddress(each).test(settings) ||
    new RegExp(`(HOST|ADDR)\\w*=${RegExp.escape(each)}$`, 'im').test(settings);
  return server.dependsOn.includes(name) || names.some(isDialled);
}

/** The port for clients; 0 if nothing names one. */
function portOf(service: Built, sources: readonly string[]): number {
  const settings = [
    ...settingsOf(service).matchAll(
      /^-*([\w-]*(?:port|addr|listen|bind|http)[\w-]*)[=\s](?:[\w.]*:)?(\d{2,5})$|(--port)[= ](\d{2,5})\b/gim,
    ),
  ].map(([, name, port, flag = '', given]) => ({ name: name ?? flag, port: Number(port ?? given) }));
  const portsNamed = (pattern: RegExp): readonly number[] =>
    settings.filter(({ name }) => pattern.test(name)).map(({ port }) => port);
  const forPeers = portsNamed(/raft|rpc|gossip|peer|metric|internal|cluster|repl|udp|tcp/i);
  const published = service.published.map(({ port }) => port);
  const preferred = portsNamed(/http|api|client|rest|web/i);
  const own = portsNamed(
    /^-*((node|server|app|service|listen|flask_run)[-_])?(port|addr|address|listen|bind)$/i,
  );
  const declared = [
    ...preferred.filter((port) => published.includes(port)),
    ...own.filter((port) => published.includes(port)),
    ...published,
    ...preferred,
    ...own,
    ...service.image.exposed,
  ];
  const inSources = new Set(
    sources.flatMap((source) =>
      [
        ...source.matchAll(
          /(?:\bport ?= ?|\.listen\(|ListenAndServe\("[\d.]*:|Server\(\(['"][\d.]*['"], ?)(\d{2,5})\b/gi,
        ),
      ].map(([, port]) => Number(port)),
    ),
  );
  return (
    declared.find((port) => !forPeers.includes(port)) ??
    declared[0] ??
    (inSources.size === 1 ? [...inSources][0] : 0) ??
    0
  );
}

/** A process has one host name. Settings can be changed to use it, but sources cannot, so those decide. */
function hostOf(server: Server, all: readonly Server[]): string {
  if (server.usesHostNetwork) return 'localhost';
  const settings = all.map(settingsOf).join('\n');
  const uses = (name: string): number => settings.match(asAddress(name))?.length ?? 0;
  const isListed = (name: string): boolean =>
    all.some(
      (other) =>
        other !== server &&
        new RegExp(`(?<![\\w.-])${RegExp.escape(name)}(?![\\w.-])`).test(settingsOf(other)),
    );
  const isInSources = (name: string): boolean =>
    all.some(({ sources, configs }) =>
      [...sources, ...configs].some((source) => asAddress(name).test(source)),
    );
  const mostUsed = server.names.toSorted((one, other) => uses(other) - uses(one))[0] ?? server.name;
  return uses(mostUsed) > 0
    ? mostUsed
    : (server.names.find(isInSources) ?? server.names.find(isListed) ?? server.name);
}

/** Replaces the other addresses of each service, including its published ports, by the one that it has in a run. */
function readdressed(launch: Launch, all: readonly Server[], hosts: readonly string[]): Launch {
  const rewrite = (text: string): string =>
    all.reduce((changed, { names, published }, at) => {
      const host = hosts[at] ?? '';
      const direct = published.reduce(
        (sofar, { outer, port }) =>
          sofar.replaceAll(new RegExp(`host\\.docker\\.internal:${outer}\\b`, 'g'), `${host}:${port}`),
        changed,
      );
      return names.reduce((sofar, name) => sofar.replace(asAddress(name), () => host), direct);
    }, text);
  const env = Object.fromEntries(Object.entries(launch.env).map(([name, value]) => [name, rewrite(value)]));
  return { ...launch, run: launch.run.map(rewrite), env };
}

function precede(some: readonly Server[], others: readonly Server[]): boolean {
  return others.some(({ dependsOn }) => some.some(({ name }) => dependsOn.includes(name)));
}
