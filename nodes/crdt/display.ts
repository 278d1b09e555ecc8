/** How CRDTs look in the playground. It formats what a read returns, so a new data type needs nothing here. */
import type { Json } from '../../harness/base/json.ts';
import type { Language } from '../../harness/contract/language.ts';
import { call, reply, type Display, type DisplayContext } from '../kernel/display.ts';
import { displayWords } from '../kernel/displayWords.ts';
import { listText, valueText } from '../kernel/notation.ts';
import { entriesText, keyFields } from '../kernel/shownKeys.ts';
import { dataTypeNamed, type AnyType, type State } from './dataTypes.ts';
import { syncRequest } from './http.ts';
import { unnamed, type CrdtProtocol } from './messages.ts';
import { parseOptions } from './options.ts';
import { padded, type Vector } from './vector.ts';

interface View {
  readonly value?: Json;
  readonly values?: readonly Json[];
  readonly components?: Vector;
  readonly rights?: Vector;
}

function typeOf({ options }: DisplayContext): AnyType {
  return dataTypeNamed(parseOptions(options).type);
}

/** The unnamed counter is called what histories call it. */
function nameOf(key: string): string {
  return key === unnamed ? 'counter' : key;
}

/** `2+0+1`, `P[2,0]-N[0,1]`, `{1,2}`, or a register's siblings as `1|2`. */
export function contentText(type: AnyType, state: State, size: number): string {
  // In what a read returns, a node's increments and decrements cancel out.
  if (type.name === 'pn-counter' && 'decrements' in state)
    return `P[${padded(state.values, size).join()}]-N[${padded(state.decrements, size).join()}]`;
  const { value, values, components }: View = type.view(state, size);
  if (components !== undefined) return components.join('+').replaceAll('+-', '-');
  return type.family === 'set'
    ? listText(value as readonly Json[], '{}')
    : (values ?? [value]).map(valueText).join('|');
}

function stateText(type: AnyType, state: State, size: number, language?: Language): string {
  const view: View = type.view(state, size);
  const content = contentText(type, state, size);
  if (view.components !== undefined)
    return `${valueText(view.value)} = ${content}${view.rights ? `\n${displayWords(language).rights} [${view.rights.join()}]` : ''}`;
  if ('by' in state) return `${content} v${state.counter}.${state.by + 1}`;
  if (type.family === 'register' && 'dots' in state)
    return state.dots
      .map(([replica, counter, value]) => `${valueText(value)} n${replica + 1}:${counter}`)
      .join('\n');
  return content;
}

export const display: Display<CrdtProtocol> = {
  node(context) {
    const type = typeOf(context);
    const states = new Map<string, State>();
    return {
      update({ changed }) {
        for (const [key, state] of changed) states.set(nameOf(key), state);
      },
      look: (_, language) => ({
        fields: keyFields(states, (state) => stateText(type, state, context.nodes.length, language)),
      }),
    };
  },
  message(message, context) {
    const words = displayWords(context.language);
    if (message.type === 'rights-wanted')
      return call('control', `${words.ask(words.rights)} ${message.key} ${message.amount}`);
    if (message.type !== 'rights') return undefined;
    const { rights = [] }: View = typeOf(context).view(message.state, context.nodes.length);
    return reply('data', `${words.rights} ${message.key} [${rights.join()}]`);
  },
  request({ body = {} }, context) {
    const request = syncRequest(body);
    if (request.type !== 'sync') return undefined;
    const type = typeOf(context);
    // Every sync of counters includes the unnamed one, even if it was never used.
    const entries = (request.states[type.name] ?? [])
      .filter(([, state]) => type.merge(type.bottom, state) !== type.bottom)
      .map(([key, state]) => [nameOf(key), state] as const);
    const text = entriesText(entries, (state) => contentText(type, state, context.nodes.length));
    return call(entries.length === 0 ? 'control' : 'data', `${displayWords(context.language).sync} ${text}`);
  },
  response: ({ status }, { language }) =>
    status === 200 ? reply('control', displayWords(language).ack) : undefined,
};
