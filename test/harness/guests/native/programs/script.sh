#!/usr/bin/env bash
# What start scripts do: pipelines, jobs, traps, links and the usual tools.
set -eu
cd "$(dirname "$(readlink -f "$0")")"
mkdir -p "$PWD/a/b"
printf '#!/bin/sh\necho inner "$@"\n' >a/b/inner
chmod +x a/b/inner
ln -s "$PWD/a/b" link
"$PWD/link/inner" 1
link/inner 2
cp link/../b/inner a/copy
mv a/copy a/moved
touch -d 2001-02-03 a/moved
date -r a/moved +%F
find a | sort
rm -r a link
ls
yes | head -n 2
cat <(echo substituted)
sleep 30 &
kill -KILL $!
wait $! || echo "ended with $?"
trap 'echo trapped' USR1
kill -USR1 $$
exec echo last
