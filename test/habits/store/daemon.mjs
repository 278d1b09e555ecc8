// Starts the server as a daemon, and stays in the foreground, as the entry point of a container would.
import { spawn } from 'node:child_process';

const [, self, role] = process.argv;
const detached = { detached: true, stdio: 'inherit' };

// The process in between ends at once, so the server is left without a parent, in a session of its own.
if (role === 'between') spawn(process.execPath, ['server.mjs'], detached).unref();
else {
  spawn(process.execPath, [self, 'between'], detached);
  setInterval(() => {}, 60_000);
}
