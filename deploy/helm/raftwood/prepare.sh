#!/usr/bin/env bash
# Runs in the new image before Helm changes anything. If it fails, the release stays as it is.
# usage: prepare.sh NAME NODES WAYS-TO-UPGRADE [SHA-256 of a newly generated password]
set -u
name=$1 nodes=$2 ways=$3 generated=${4-}
installed=/run/raftwood/installed/raftwood.yaml
# The job does not try again after REFUSED.
readonly UNAVAILABLE=3 REFUSED=5
readonly OLDEST_LEVEL=9

known=$(raftwood version --feature-level)
if ((known < OLDEST_LEVEL)); then
  echo "This chart needs an image of 1.3.0 or later. Check image.tag, and image.digest, which wins over it."
  exit "$REFUSED"
fi

# Not "config validate", which needs the certificates.
raftwood config print --config /etc/raftwood/raftwood.yaml >/dev/null || exit "$REFUSED"

if [[ -n $generated && -f $RAFTWOOD_PASSWORD_FILE ]] && ! sha256sum "$RAFTWOOD_PASSWORD_FILE" | grep -q "^$generated"; then
  echo "This would overwrite the password in the Secret $name-admin, because the chart was rendered without seeing it."
  echo "Set the values auth.secret=$name-admin and, if that Secret exists, auth.app.secret=$name-app."
  exit "$REFUSED"
fi

if [[ ! -f $installed ]]; then
  echo "The settings are valid, and nothing is installed yet."
  exit 0
fi

if [[ $(raftwood admin level -o json 2>/dev/null) =~ \"level\":\ *([0-9]+) ]] && ((BASH_REMATCH[1] < OLDEST_LEVEL)); then
  echo "The cluster is at feature level ${BASH_REMATCH[1]}. $ways"
  exit "$REFUSED"
fi

raftwood admin nodes reconcile --wait "$nodes"
status=$?
if ((status == UNAVAILABLE)); then
  if sed -n 's/.*initial-nodes: //p' "$installed" | grep -qxF "$nodes"; then
    echo "The members stay the same, so the upgrade goes on: it may be the repair."
    exit 0
  fi
  echo "The number of replicas can change only while the cluster is available."
fi
exit "$status"
