/** Styles and mistakes of every program: how it starts, serves, calls its peers and stores its data. */
import { above, constant, imports, replace, swap } from '../edits.ts';
import type { Mistake, Style } from '../family.ts';

export const plumbingStyles: readonly Style[] = [
  {
    name: 'temporary-folder',
    description: 'keeps its journal in the temporary folder',
    needsSandbox: true,
    edits: [
      imports('journal.py', 'import tempfile'),
      replace('from cluster import FOLDER, Json', 'from cluster import ME, Json'),
      constant('PATH', 'os.path.join(tempfile.gettempdir(), f"node-{ME}.journal")'),
    ],
  },
  {
    name: 'sqlite',
    description: 'stores its data in SQLite',
    edits: [swap('journal.py', 'journal_sqlite.py')],
  },
  {
    name: 'pickle',
    description: 'replaces one file in its working directory after every change',
    edits: [swap('journal.py', 'journal_pickle.py')],
  },
  {
    name: 'slow-start',
    description: 'sleeps for six seconds before it listens, to let the other nodes start',
    edits: [
      imports('node.py', 'import time'),
      replace('def main() -> None:\n', 'def main() -> None:\n    time.sleep(6)\n'),
    ],
  },
  {
    name: 'ids-from-zero',
    description: 'numbers its nodes from 0',
    edits: [
      constant('ME', 'int(sys.argv[1]) - 1'),
      replace('{int(peer.split("=")[0]):', '{int(peer.split("=")[0]) - 1:'),
    ],
  },
  {
    name: 'flask',
    description: 'uses Flask and Requests',
    edits: [swap('server.py', 'server_flask.py'), swap('client.py', 'client_requests.py')],
  },
  {
    name: 'asyncio',
    description: 'serves with asyncio, and closes each connection after one request',
    edits: [swap('server.py', 'server_asyncio.py')],
  },
  {
    name: 'open-connections',
    description: 'keeps its connections to the other nodes open',
    edits: [swap('client.py', 'client_pooled.py')],
  },
  {
    name: 'patient',
    description: 'waits up to five seconds for another node',
    edits: [constant('PEER_SECONDS', 5)],
  },
];

/** `test` is the model's basic test of durability. */
export function neverLoads(test: string): Mistake {
  return {
    name: 'never-loads',
    description: 'writes its journal, but does not read it at a restart',
    test,
    edits: [replace('journal.load()', 'journal.load()[:0]')],
  };
}

export function journalCapped(test: string): Mistake {
  return {
    name: 'journal-capped',
    description: 'stops writing its journal after 100 records',
    test,
    edits: [
      above('def save(', 'saved: list[Json] = []', '', ''),
      replace(
        'def save(record: Json) -> None:\n',
        'def save(record: Json) -> None:\n    saved.append(record)\n    if len(saved) > 100:\n        return\n',
      ),
    ],
  };
}
