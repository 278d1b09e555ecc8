/** Each replica logs what it hears from each sender. The logs converge only if `repair` undoes what the transport does. */
export const logs = (fields: string): string => `import { defineReplicas } from 'ordeal';
  export default defineReplicas({
    options: { repair: ['nothing', 'loses', 'duplicates', 'reorders'] },
    convergeSeconds: 2,
    start(node) {
      const { repair } = node.options;
      const logs = { n1: [], n2: [], n3: [] };
      node.onMessage((message, from) => {
        if (Array.isArray(message)) logs[from] = message;
        else if (repair !== 'duplicates' || logs[from].at(-1) !== message) logs[from].push(message);
        if (repair === 'reorders') logs[from].sort((a, b) => a - b);
      });
      if (repair === 'loses') node.onConnect((peer) => node.send(peer, logs[node.name]));
      return logs;
    },
    operations: { add: (logs, _value, _key, { name, broadcast }) => broadcast(logs[name].push(logs[name].length + 1)) },
    generate: () => ({ f: 'add' }),
    view: (logs) => logs,
    ...{ ${fields} },
  });`;
