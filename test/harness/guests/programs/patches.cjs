/** Changes Node's own classes, and prints whether it sees the changes of any other node or run. */
const { EventEmitter } = require('node:events');
const { ServerResponse } = require('node:http');

const id = process.pid;
const isClean = () =>
  !('owner' in Buffer.prototype || 'late' in Buffer || 'owner' in ServerResponse.prototype);
console.log('clean', isClean() && EventEmitter.defaultMaxListeners === 10);
Object.defineProperty(Buffer.prototype, 'owner', { value: id });
Object.assign(ServerResponse.prototype, { owner: id });
EventEmitter.defaultMaxListeners = id;
setTimeout(() => {
  const owners = [Buffer.prototype, ServerResponse.prototype].map((one) => Reflect.get(one, 'owner'));
  console.log(
    'own',
    [...owners, EventEmitter.defaultMaxListeners].every((owner) => owner === id),
  );
  Object.assign(Buffer, { late: true });
}, 1000);
