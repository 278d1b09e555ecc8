/** How the causal store looks in the playground: its values, the writes it has applied, and how many must still wait. */
import { call, reply, type Display } from '../kernel/display.ts';
import { displayWords } from '../kernel/displayWords.ts';
import { valueText, vectorText } from '../kernel/notation.ts';
import { entriesText, keyFields } from '../kernel/shownKeys.ts';
import type { CausalProtocol, Version } from './messages.ts';

function versionText({ value }: Version): string {
  return valueText(value);
}

export const display: Display<CausalProtocol> = {
  node({ nodes }) {
    const versions = new Map<string, Version>();
    return {
      update({ changed }) {
        for (const [key, version] of changed) versions.set(key, version);
      },
      look: ({ applied, buffered }) => ({
        fields: keyFields(versions, versionText, {
          VC: vectorText(applied, nodes),
          buffer: String(buffered),
        }),
      }),
    };
  },
  message(message, { nodes, language }) {
    const words = displayWords(language);
    switch (message.type) {
      case 'writes': {
        const { writes } = message;
        const only = writes.length === 1 ? writes[0] : undefined;
        const text = entriesText(
          writes.map((write) => [write.key, write]),
          versionText,
        );
        return call(
          'data',
          only
            ? `${words.write} ${text}, deps ${vectorText(only.dependencies, nodes)}`
            : `${words.writes} ${text}`,
        );
      }
      case 'have':
        return call('control', `VC ${vectorText(message.applied, nodes)}`);
      case 'state':
        return reply('data', `${words.snapshot} ${vectorText(message.state.applied, nodes)}`);
    }
  },
};
