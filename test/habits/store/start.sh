#!/bin/sh
# Runs the command in its arguments as a child, as a start script without `exec` does.
"$@"
echo "the server has ended"
