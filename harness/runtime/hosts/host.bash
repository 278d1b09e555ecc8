# The functions that Ordeal loads into a root shell on a host. README.md explains the lease and the journal.
#
# Ordeal first sets lease_seconds, table, port, and the arrays pid_command and start_command, which may be empty.
# A process is identified as PID:START_TIME, so that a reused process id is never signalled.
# File descriptor 8 holds the host's lock, and 9 is the pipe to the keeper. The user's commands inherit neither.
# shellcheck disable=SC2154

PATH=$PATH:/usr/sbin:/sbin
# A host is a network namespace. Several of them may share /run.
journal=/run/ordeal/$(stat -L -c %i /proc/self/ns/net)
server=

fail() {
  echo "$*"
  return 1
}

# Processes

# Sets state, parent and identity. Fails if process $1 has ended. A zombie with other threads still holds its ports.
read_process() {
  local line fields
  read -r line 2>/dev/null <"/proc/$1/stat" || return 1
  # The format is `pid (name) state parent ...`. Only the name can contain special characters.
  # shellcheck disable=SC2206
  fields=(${line##*) })
  state=${fields[0]} parent=${fields[1]} identity=$1:${fields[19]}
  [[ $state != Z ]] || ((fields[17] > 1))
}

is_alive() {
  [[ $1 ]] && read_process "${1%:*}" && [[ $identity == "$1" ]]
}

# Prints a process and its descendants, parents first.
family_of() {
  local folder at children=() family=("$1")
  for folder in /proc/[0-9]*; do
    read_process "${folder#/proc/}" && children[parent]+=" $identity"
  done
  for ((at = 0; at < ${#family[@]}; at++)); do
    # shellcheck disable=SC2206
    family+=(${children[${family[at]%:*}]})
  done
  echo "${family[@]}"
}

# Sends signal $1 to those of the other arguments that still run.
send() {
  local one
  for one in "${@:2}"; do
    if is_alive "$one"; then kill "-$1" "${one%:*}"; fi
  done
}

# Succeeds if one of these processes listens on the server's port.
any_listens() {
  local pattern inode one
  printf -v pattern '^ *[0-9]+: [0-9A-F]+:%04X [0-9A-F:]+ 0A ' "$port"
  while read -r _ _ _ _ _ _ _ _ _ inode _; do
    for one in "$@"; do
      [[ $(find "/proc/${one%:*}/fd" -lname "socket:\[$inode\]" -print -quit 2>/dev/null) ]] && return 0
    done
  done < <(grep -shE "$pattern" "/proc/${1%:*}/net/tcp" "/proc/${1%:*}/net/tcp6")
  return 1
}

# The server

# Reads the process that the user's command names.
read_named_process() {
  local pid
  pid=$(timeout 2 "${pid_command[@]}" 8>&- 9>&-) || fail "hosts.pid failed: ${pid_command[*]}" || return
  [[ $pid =~ ^[[:space:]]*([1-9][0-9]*)[[:space:]]*$ ]] || fail "hosts.pid printed '$pid', not one process id" || return
  pid=${BASH_REMATCH[1]}
  read_process "$pid" || fail "process $pid does not run"
}

# Sets server, once the named process has been shown to be it. A stale pid file may name any process.
find_server() {
  local named family
  read_named_process || return
  named=$identity
  read -ra family < <(family_of "$named")
  if [[ $named == 1:* || " ${family[*]}" == *" $$:"* ]]; then
    fail "process ${named%:*} runs more than the server"
  elif any_listens "${family[@]}"; then
    server=$named
    echo "process ${server%:*} listens on port $port"
  else
    fail "neither process ${named%:*} nor its children listen on port $port"
  fi
}

journalled() {
  cat "$journal/$1" 2>/dev/null
}

send_journalled() {
  # shellcheck disable=SC2046
  send "$1" $(journalled "$2")
}

# The server is stopped first, so that it starts no child that would be missed.
pause_server() {
  is_alive "$server" || fail "the server does not run" || return
  echo "$server" >>"$journal/paused" || return
  send STOP "$server"
  family_of "$server" >>"$journal/paused" || return
  send_journalled STOP paused
}

is_paused() {
  is_alive "$server" && [[ $state == [Tt] ]] && echo "process ${server%:*} is stopped"
}

resume_server() {
  send_journalled CONT paused
  rm -f "$journal/paused"
}

terminate_server() {
  is_alive "$server" || fail "the server does not run" || return
  family_of "$server" >>"$journal/down" && send TERM "$server"
}

# Also kills what an earlier terminate_server has left.
kill_server() {
  if is_alive "$server" || [[ ! -e $journal/down ]]; then
    pause_server && journalled paused >>"$journal/down" || return
  fi
  send_journalled KILL down
  rm -f "$journal/paused"
}

is_gone() {
  local one
  for one in $(journalled down); do
    if is_alive "$one"; then
      fail "process ${one%:*} still runs"
      return
    fi
  done
  echo "process ${server%:*} has ended"
}

# Does not wait for the user's command, which may itself wait for other nodes. Its exit code appears in start.status.
start_server() {
  is_starting && return 0
  rm -f "$journal/start.status"
  if read_named_process >/dev/null 2>&1; then
    echo "already running"
    return
  fi
  setsid -f bash -c "$(declare -f read_process run_starter); run_starter \"\$@\"" start "${start_command[@]}" \
    4>&1 </dev/null >"$journal/start.log" 2>&1 3>"$journal/start.status" 8>&- 9>&- | head -n 2 >"$journal/starter"
}

# Whether the user's command, or the shell that waits for it, still runs. Either may have been killed.
is_starting() {
  local one
  for one in $(journalled starter); do
    is_alive "$one" && return 0
  done
  return 1
}

# Runs the arguments, and writes their exit code to descriptor 3. First prints the two identities for is_starting to descriptor 4.
run_starter() {
  read_process $$
  echo "$identity" >&4
  (
    read_process "$BASHPID"
    echo "$identity" >&4
    exec "$@" 3>&- 4>&-
  )
  echo $? >&3
}

# Returns 2 if there is no point in asking again.
is_started() {
  local status
  status=$(journalled start.status)
  if find_server; then
    rm -f "$journal/down" "$journal/starter" "$journal/start.status" "$journal/start.log"
  elif ((${status:-0} != 0)); then
    echo "hosts.start exited with code $status: $(tail -c 1000 "$journal/start.log")"
    return 2
  else
    return 1
  fi
}

is_running() {
  is_alive "$server"
}

# The lease

missing_tools() {
  local tool
  ((EUID == 0)) || echo root
  for tool in nft flock setsid timeout find; do
    command -v "$tool" >/dev/null || echo "$tool"
  done
}

# Prints SSH_CONNECTION. It is looked up in the shell's ancestors too, because sudo removes it.
ssh_connection() {
  local pid=$$
  while read_process "$pid"; do
    tr '\0' '\n' 2>/dev/null <"/proc/$pid/environ" | grep '^SSH_CONNECTION=' && return
    pid=$parent
  done
}

lock() {
  (umask 077 && mkdir -p "$journal") && exec 8>"$journal/lock" && flock -n 8
}

remaining_faults() {
  if nft list table inet "$table" >/dev/null 2>&1; then echo partition; fi
  if [[ -e $journal/paused ]]; then echo pause; fi
  if [[ -e $journal/down ]]; then echo kill; fi
}

# Undoes every fault. A kill stays in the journal until is_started has seen the server back.
undo_faults() {
  nft delete table inet "$table" 2>/dev/null
  resume_server
  [[ -e $journal/down ]] || return 0
  send_journalled KILL down
  until is_gone >/dev/null; do sleep 0.1; done
  start_server
}

# The keeper. It ends the shell $1 before it heals, so that a late command cannot start another fault.
keep_lease() {
  local end
  trap : HUP INT TERM
  while read -r -t "$lease_seconds"; do :; done
  send KILL "$1"
  undo_faults
  end=$((SECONDS + lease_seconds))
  while [[ -e $journal/down ]] && ((SECONDS < end)) && ! is_started; do sleep 0.2; done
}

take_lease() {
  local definitions
  definitions=$(declare -p lease_seconds table port pid_command start_command journal && declare -f)
  read_process $$
  # shellcheck disable=SC2016
  exec 9> >(definitions=$definitions exec setsid bash -c \
    'eval "$definitions"; unset definitions; keep_lease "$1"' ordeal-keeper "$identity" >/dev/null 2>&1)
}

renew_lease() {
  echo >&9
}
