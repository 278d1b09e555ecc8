/** Its listeners keep it alive after errors that nothing catches. */
process.on('uncaughtException', () => undefined);
process.on('unhandledRejection', () => undefined);
setInterval(() => JSON.parse(''), 1000);
void Promise.reject(new RangeError('too late'));
