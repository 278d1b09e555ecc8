/** The built-in databases. A simulated client evaluates this module, as it does a user's file. */
import { etcd } from './etcd/index.ts';
import { mariadb } from './mariadb/index.ts';
import { postgresql } from './postgresql/index.ts';
import { redis } from './redis/index.ts';

export default { redis, etcd, postgresql, mariadb };
