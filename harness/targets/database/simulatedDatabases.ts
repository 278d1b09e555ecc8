/** The built-in databases that run in virtual time. A simulated client evaluates this module, as it does a user's file. */
import { etcd } from './etcd/index.ts';
import { redis } from './redis/index.ts';

export default { etcd, redis };
