#!/bin/sh
# An ordinary start script: it stays the parent of the server, and passes no signal on.
"$@"
echo "the witness has ended"
