/** The registry of Maelstrom services, by node name. */
import type { MakeService } from './service.ts';
import { linKv } from './linKv.ts';
import { linTso } from './linTso.ts';
import { lwwKv } from './lwwKv.ts';
import { seqKv } from './seqKv.ts';

export const services: Readonly<Record<string, MakeService>> = {
  'lin-kv': linKv,
  'seq-kv': seqKv,
  'lww-kv': lwwKv,
  'lin-tso': linTso,
};
