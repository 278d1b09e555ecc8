/** Asks whether processes are alive, as a program with a pid file does. The last id is beyond the largest that Linux gives. */
for (const pid of [process.pid, process.ppid, 5_000_000]) {
  try {
    console.log(process.kill(pid, 0));
  } catch (error) {
    console.log(String(error), JSON.stringify(error));
  }
}
console.log('done');
