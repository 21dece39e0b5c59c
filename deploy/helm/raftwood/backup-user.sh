#!/usr/bin/env bash
# Logged in as an admin, gives scheduled backups a user that can do nothing else. The chart and the playbooks run this.
# usage: backup-user.sh PROGRAM USER DIRECTORY, which gets the user's password and the authority's certificate
set -euo pipefail
umask 077
raftwood=$1 user=$2 file=$3/password
[[ -z ${RAFTWOOD_CA-} ]] || cat "$RAFTWOOD_CA" >"$3/ca.crt"

# All jobs get the same password, so one that starts does not lock out another that runs.
secret=${RAFTWOOD_PASSWORD-$(<"$RAFTWOOD_PASSWORD_FILE")}
sha256sum <<<"$user:$secret" | cut -d ' ' -f 1 >"$file"

# Below feature level 10, only an admin can take a backup.
[[ $("$raftwood" admin level -o json) =~ \"level\":\ *([0-9]+) ]] || exit 3
role=backup
((BASH_REMATCH[1] >= 10)) || role='admin'

present=$("$raftwood" user list | sed -n "s/^$user  *\([^ ]*\).*/\1/p")
if [[ -z $present ]]; then
  exec "$raftwood" user add "$user" --role "$role" --new-password-file "$file"
fi
[[ $present = "$role" ]] || "$raftwood" user confine "$user" --role "$role"
env -u RAFTWOOD_PASSWORD RAFTWOOD_USER="$user" RAFTWOOD_PASSWORD_FILE="$file" "$raftwood" admin status &>/dev/null ||
  "$raftwood" user passwd "$user" --new-password-file "$file"
