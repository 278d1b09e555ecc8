#!/bin/sh
# The tools with which a start script prepares its files.
set -eu
ulimit -n 4096
cat >template <<END
port=PORT
END
cp -p template settings
sed -i s/PORT/80/ settings
install -D -m 640 settings etc/settings
stat -c '%a %s' etc/settings
awk -F= '{ print $2 + 1 }' settings | tee copy | xargs echo port
temporary=$(mktemp)
mv "$temporary" moved
ls -l moved | cut -c1-10
timeout 0.01 sleep 30 || echo "timed out with $?"
./none 2>/dev/null || echo "missing with $?"
