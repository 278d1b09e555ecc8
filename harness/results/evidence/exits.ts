/**
 * The evidence that no node died by itself. Such a node stays down until the final healing, so the rest of the run tests a smaller
 * cluster than it claims to. The machine may have denied it something, which is why this is a gap and no violation.
 */
import { message, withCoded } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import type { Gap } from '../../contract/results.ts';
import { oneLine } from './errors.ts';
import type { RunScene } from './scene.ts';

/** A node that could not restart or never responded has a gap of its own, which quotes its exit. */
export function exitGap({ events, sightingsOf }: RunScene): Gap | undefined {
  const others = [...sightingsOf('restart'), ...sightingsOf('response')];
  const reported = others.flatMap(({ otherwise }) => otherwise?.nodes ?? []);
  const exits = events.filter((event) => event.kind === 'node-exited');
  const exit = exits.find(({ node }) => !reported.includes(node));
  if (exit === undefined) return undefined;
  const { node } = exit;
  const error = oneLine(exit.why);
  const failure = exit.failures?.get(node);
  return withCoded({
    code: 'no-response',
    text: message('node-died', { node, error: storedPhrase(error) }),
    nodes: [node],
    error,
    ...(failure && { failure }),
  });
}
