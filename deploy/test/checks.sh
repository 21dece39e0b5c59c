# The checks of deploy/test/run; sourced by it.
# shellcheck shell=bash disable=SC2154

# What a node with a full data disk is told of by.
readonly full_disk_alerts='RaftwoodNodeDown|RaftwoodRestarts|RaftwoodDisk[A-Za-z]*'

# The archive under another checksum, as a release of its own in $work/$1: an empty gzip member more, which bears its name.
other_release() {
  mkdir -p "$work/$1"
  : >"$work/$1/$1"
  { cat "$tarball" && gzip -c "$work/$1/$1"; } >"$work/$1/$(basename "$tarball")"
}

# Three bare hosts to a cluster that serves; before all checks. All that the wire sees is TLS.
deploy() {
  local code=0
  nsenter --net="/run/netns/$namespace" python3 "$here/wire.py" "hello from the lab" >"$work/wire.json" &
  wire_pid=$!
  must_play site
  speak tls
  for host in n1 n2 n3; do ready "$host" || fail "$host is not ready"; done
  call n1 "/put?key=greeting" -X PUT --data-binary "hello from the lab" >/dev/null || fail "put"
  [[ $(call n3 "/get?key=greeting") = "hello from the lab" ]] || fail "get"
  say "written through n1, read through n3"
  kill "$wire_pid"
  wait "$wire_pid" || code=$?
  wire_pid=
  say "on the wire: $(<"$work/wire.json")"
  [[ $code = 0 ]] || fail "something was not encrypted"
  no_stranger
  await 30 "a zone may fail" a_zone_may_fail
  say "one zone may fail"
}

a_zone_may_fail() { [[ $(call n1 /health) = *'"zones":"One zone may fail."'* ]]; }

# Whoever has neither a certificate nor a password gets nothing from any port.
no_stranger() {
  local host status
  for host in n1 n2 n3; do
    status=$(in_lab curl -s -o "$work/answer" -w '%{http_code}' --cacert "$work/certificates/client/ca.crt" \
      "https://$(address "$host"):8443/get?key=greeting")
    [[ $status = 401 ]] || fail "$host answers a stranger over HTTPS: $status"
    ! in_lab curl -s -o "$work/answer" "http://$(address "$host"):8082/livez" || fail "$host answers plain HTTP"
  done
  say "strangers get 401 over HTTPS, and no plain connection"
}

check_site() {
  must_play site
  [[ $(grep -c 'changed=0 ' "$work/play.log") = 3 ]] || fail "the second run changed something"
  say "the second run changed nothing"

  must_play site --check --diff -e '{"raftwood_settings": {"log": {"level": "debug"}}}'
  grep -E '^[+-]' "$work/play.log" | grep -vE '^(\+\+\+|---) ' | sort | uniq -c | tee "$work/diff"
  [[ $(tr -s ' ' <"$work/diff") = $' 3 + level: debug\n 3 +log:' ]] || fail "the diff is not what was changed"
  ! on n1 grep -q debug /etc/raftwood/raftwood.yaml || fail "--check changed something"
  say "--check showed exactly the change, and changed nothing"

  start_load
  must_play site -e '{"raftwood_settings": {"log": {"level": "debug"}}}'
  # As after a run that wrote the file, and then refused the restart.
  on n2 "sed -i '/^log:/,+1d' /etc/raftwood/raftwood.yaml"
  must_play site
  call n2 /admin/config >"$work/config.json"
  ! grep -q '"debug"' "$work/config.json" || fail "n2 was not restarted"
  end_load || fail "the load saw failures"
  say "a changed setting was brought in and out under load, one restart at a time"
  on n1 systemd-analyze security --no-pager raftwood.service | tail -n 1
}

# What the rules and the dashboard name is in a live scrape, and promtool finds nothing to say.
check_metrics() {
  call n1 /dt/create -X POST -d tree_id=metrics >/dev/null || fail "dt/create"
  call n1 /redis --data-binary "GET greeting" >/dev/null || fail "redis"
  call n1 /metrics >"$work/metrics"
  "$repo/deploy/monitoring/check" "$work/metrics" || fail "see above"
}

check_upgrade() {
  local other=$tarball
  if [[ $deployed = "$tarball" ]]; then
    other=$work/upgrade/$(basename "$tarball")
    other_release upgrade
  fi
  start_load
  sleep 5
  raftwood_tarball=$other must_play rolling-upgrade
  grep -oE 'n[0-9] leads [0-9]+' "$work/play.log" || true
  sleep 3
  end_load || fail "the load saw failures"
  all_equal
  on n1 readlink /opt/raftwood/current
  [[ $(on_each 'journalctl -u raftwood -o cat') = *'action=admin/healing/pause '* ]] || fail "healing was not paused"
  [[ $(call n1 /admin/healing | tr -d '[:space:]') = '{"delayMillis":1800000,"remarks":[]}' ]] ||
    fail "healing was not resumed"
  deployed=$other
  must_play rolling-upgrade
  say "a second run passed over all nodes"
}

# The hosts in the order of the last upgrade.
upgrade_order() { grep -oE 'n[0-9] leads -?[0-9]+' "$work/play.log" | cut -d ' ' -f 1; }
on_each() { for host in n1 n2 n3; do on "$host" "$@"; done; }

check_repair() {
  local other before second launcher
  other=$work/repair/$(basename "$tarball")
  other_release repair
  launcher="/opt/raftwood/releases/*-$(sha256sum "$other" | cut -c 1-12)/raftwood"
  before=$(on_each readlink /opt/raftwood/current)
  start_load
  : >"$work/play.log"
  raftwood_tarball=$other play rolling-upgrade &
  play_pid=$!
  await 600 "the first node has its turn" grep -qE '^PLAY (.Upgrade one|RECAP)' "$work/play.log"
  second=$(upgrade_order | sed -n 2p) || { tail -n 60 "$work/play.log" >&2 && fail "no node had its turn"; }
  on "$second" "sed -i '2i [[ \$1 != server ]] || exit 1' $launcher"
  ! wait "$play_pid" || fail "the upgrade did not stop"
  play_pid=
  not_ready "$second" || { tail -n 60 "$work/play.log" >&2 && fail "the upgrade stopped before $second"; }
  say "$second does not start, and the upgrade has stopped"
  # The repair must need neither the broken release, nor a node that is within raftwood_lag_max.
  on "$second" "sed -i '2i exit 1' $launcher"
  call "$(upgrade_order | sed -n 1p)" '/put?key=repair-[1-150]' -X PUT --data-binary missed >/dev/null || fail "put"
  must_play rolling-upgrade -e raftwood_repair=true
  [[ $(upgrade_order | sed -n 1p) = "$second" ]] || fail "$second did not go first"
  [[ $(on_each readlink /opt/raftwood/current) = "$before" ]] || fail "not all nodes were rolled back"
  end_load || fail "the load saw failures"
  all_equal
}

check_rollback() {
  local old=$work/old/raftwood-1.2.0-linux-x86_64 before
  local state='systemctl show -p MainPID raftwood; readlink /opt/raftwood/current; cat /etc/raftwood/raftwood.yaml'
  # As much of release 1.2.0 as the playbook may use.
  mkdir -p "$old/runtime/lib/server"
  touch "$old"/{raftwood.jsa,runtime/lib/server/classes.jsa}
  printf '#!/bin/sh\n[ "$*" = "version --feature-level" ] || exit 2\necho 8\n' >"$old/raftwood"
  chmod +x "$old/raftwood"
  tar -C "$work/old" -czf "$old.tar.gz" "${old##*/}"
  before=$(on_each "$state")
  raftwood_tarball=$old.tar.gz must_fail 'does not know feature level' rolling-upgrade
  must_refuse "No node was stopped.*unknown key 'log.newer'" rolling-upgrade -e '{"raftwood_settings": {"log": {"newer": 1}}}'
  [[ $(on_each "$state") = "$before" ]] || fail "a node was touched"
}

check_stop() {
  local other before
  other=$work/stop/$(basename "$tarball")
  other_release stop
  power_off n3
  raftwood_tarball=$other must_play full-stop-upgrade --limit '!n3'
  [[ $(call n1 "/get?key=greeting") = "hello from the lab" ]] || fail "get"
  before=$(on n1 systemctl show -p MainPID raftwood)
  power_on n3
  await 180 "n3 is ready" ready n3
  raftwood_tarball=$other must_play full-stop-upgrade
  deployed=$other
  [[ $(on n1 systemctl show -p MainPID raftwood) = "$before" ]] || fail "the second run stopped n1"
  [[ $(on_each readlink /opt/raftwood/current | grep -c "$(sha256sum "$other" | cut -c 1-12)") = 3 ]] ||
    fail "not all nodes were upgraded"
  all_equal
}

# An upgrade under load in whose middle the node that would be the last loses its power.
check_trouble() {
  local other=$work/trouble/$(basename "$tarball") last code=0
  other_release trouble
  start_load
  : >"$work/play.log"
  raftwood_tarball=$other play rolling-upgrade &
  play_pid=$!
  await 600 "the first node runs the new release" grep -q 'Compare the state hashes' "$work/play.log"
  last=$(upgrade_order | tail -n 1)
  power_off "$last"
  wait "$play_pid" || code=$?
  play_pid=
  ((code != 0)) || fail "the upgrade did not stop although $last was off"
  grep -E '^(fatal|TASK.*(ready|equal|caught))' "$work/play.log" | tail -n 4 | cut -c 1-160
  for host in n1 n2 n3; do
    [[ $host = "$last" ]] || on "$host" "echo $host: \$(readlink /opt/raftwood/current)"
  done
  say "$last was off, and it stopped"
  await_alert RaftwoodNodeDown "$last"
  power_on "$last"
  await 180 "$last is ready" ready "$last"
  raftwood_tarball=$other must_play rolling-upgrade
  deployed=$other
  end_load || fail "the load saw failures"
  all_equal
  say "it went on after the repair"
}

check_power() {
  local before
  start_load
  sleep 4
  power_off n1
  sleep 2
  ! ready n1 || fail "n1 still runs"
  must_play backup
  on n2 'ls /var/backups/raftwood/lab-*.backup' || fail "n2 has no backup"
  must_refuse 'n1.: UNREACHABLE' site -e raftwood_heap=300m
  must_refuse 'n1.: UNREACHABLE' replace-node -e replace=n3 -e replace_confirmed=true
  if [[ $speaks = tls ]]; then
    before=$(on n3 cat /etc/raftwood/tls/node.crt)
    must_fail 'n1 cannot be reached' rotate-certificates
    [[ $(on n3 cat /etc/raftwood/tls/node.crt) != "$before" ]] || fail "n3 has its old certificate"
  fi
  await_alert RaftwoodNodeDown n1
  power_on n1
  await 120 "n1 is ready" ready n1
  await_no_alert RaftwoodNodeDown n1
  sleep 3
  end_load || fail "the load saw failures"
  await 60 "all replicas are equal" all_equal n2
  all_equal n2
}

# First nobody reaches n2; then clients and Prometheus do, and the other nodes do not.
check_cut() {
  start_load
  sleep 4
  in_lab ip link set vb-rw-n2 down
  say "n2 is cut off from everybody"
  sleep 20
  await_alert RaftwoodNodeDown n2
  in_lab ip link set vb-rw-n2 up
  await 120 "n2 is ready" ready n2
  await_no_alert RaftwoodNodeDown n2

  on n2 'ip route add blackhole 198.18.0.1/32; ip route add blackhole 198.18.0.3/32'
  say "n2 is cut off from n1 and n3"
  await 60 "n2 says that it is not ready" not_ready n2
  call n2 '/readyz?verbose' --no-fail | grep '^\[-\]'
  await_alert RaftwoodNodeWithoutLeader n2
  on n2 'ip route del blackhole 198.18.0.1/32; ip route del blackhole 198.18.0.3/32'
  await 120 "n2 is ready" ready n2
  await_no_alert RaftwoodNodeWithoutLeader n2
  sleep 3
  end_load || fail "the load saw failures"
  await 60 "all replicas are equal" all_equal n1
  all_equal n1
}

check_replace() {
  must_play replace-node -e replace=n3 -e replace_confirmed=true
  sed -n '/Show the cluster/,/^PLAY/p' "$work/play.log"
  all_equal
}

check_disk() {
  on n2 'df -h /var/lib/raftwood; fallocate -l $(($(df --output=avail -B1 /var/lib/raftwood | tail -n 1) - 65536)) \
    /var/lib/raftwood/ballast'
  start_load
  sleep 20
  await_alert "$full_disk_alerts" n2
  on n2 'systemctl is-active raftwood; journalctl -u raftwood -n 3 --no-pager -o cat | cut -c 1-200' || true
  # An attempt to start that is under way may still fail for want of room; systemd makes the next one.
  on n2 'rm /var/lib/raftwood/ballast; systemctl reset-failed raftwood; systemctl --no-block start raftwood'
  await 120 "n2 is ready" ready n2
  await_no_alert 'RaftwoodNodeDown|RaftwoodDisk[A-Za-z]*' n2
  sleep 3
  end_load || fail "the load saw failures"
  await 60 "all replicas are equal" all_equal n1
  all_equal n1
}

# A fourth host comes and goes while clients work.
check_grow() {
  add_hosts n4
  start_load
  must_play add-node -e node=n4
  sed -n '/Show the cluster/,/^PLAY/p' "$work/play.log"
  on n1 "$credentials" raftwood admin nodes list -o json -e "$(endpoints)" >"$work/nodes.json"
  python3 - "$work/nodes.json" <<'PY' || fail "n4 has no part in the data"
import json, sys
four = {node["name"]: node for node in json.load(open(sys.argv[1]))}
sys.exit(0 if len(four) == 4 and "data-0" in sum((four[n]["votes"] for n in four), []) else 1)
PY
  all_equal
  say "four nodes"
  must_play remove-node -e node=n4 -e node_confirmed=true
  hosts=(n1 n2 n3)
  write_inventory
  must_play site
  sleep 2
  end_load || fail "the load saw failures"
  all_equal
  ! on n1 "$credentials" raftwood admin nodes list -e "$(endpoints)" | grep -q n4 || fail "n4 is still there"
  power_off n4
  write_ssh_config
  say "and three again"
}

# The term of each group, which is higher after a change of leader.
terms() {
  on n1 "$credentials" raftwood admin status -o json -e "$(endpoints)" | python3 -c '
import json, sys
print(sorted({(replica["group"], replica["term"]) for replica in json.load(sys.stdin)["replicas"]}))'
}

# is_told_the_steps PLAYBOOK ARGUMENT...
is_told_the_steps() { must_refuse 'From plain to TLS' "$@"; }

# A plain cluster that serves gets what a new one has from the start. Its clients go on all the while.
check_tls() {
  local host
  # As after destroy.yml, but the program stays.
  for host in n1 n2 n3; do
    on "$host" 'systemctl stop raftwood; rm -rf /etc/raftwood; find /var/lib/raftwood -mindepth 1 -delete'
  done
  use_ini raftwood_insecure=true
  must_play site
  speak plain
  start_load
  # Playbooks up to 1.1.0 made the same cluster of this inventory.
  use_ini raftwood_insecure=false
  is_told_the_steps site
  is_told_the_steps enable-tls
  is_told_the_steps rolling-upgrade
  is_told_the_steps replace-node -e replace=n3 -e replace_confirmed=yes
  must_play backup -e backup_keep=2 -e raftwood_ready_seconds=180

  use_ini raftwood_insecure=true raftwood_tls=true
  must_play enable-tls
  end_load || fail "the load saw failures"
  for host in n1 n2 n3; do
    call "$host" '/readyz?verbose' | grep 'require: TLS only' || fail "$host is not that far"
  done
  say "nodes speak TLS with each other"

  must_play site
  [[ $(grep -c 'changed=0 ' "$work/play.log") = 3 ]] || fail "the next run changed something"
  speak tls
  terms >"$work/terms"
  start_load
  must_play rotate-certificates
  sleep 3
  end_load || fail "the load saw failures"
  terms | diff "$work/terms" - || fail "a leader was deposed"
  say "all certificates were replaced, and every leader still leads"

  use_ini raftwood_insecure=true raftwood_tls=true raftwood_auth=true
  must_play site
  use_ini
  must_play site
  use_ini raftwood_insecure=false
  must_play site
  [[ $(grep -c 'changed=0 ' "$work/play.log") = 3 ]] || fail "the second run changed something"
  speak tls
  no_stranger
  all_equal
  ! on n1 "grep -rq '$(<"$work/certificates/admin.password")' /etc/raftwood /var/log 2>/dev/null" ||
    fail "the password is on the disk"
}

backup_recorded() { [[ $(call n2 /admin/backup/status) = *completed* ]]; }

scheduled_backup() {
  local copy=/var/backups/raftwood/scheduled/uploaded
  cat >"$work/schedule.yml" <<EOF
raftwood_backup_schedule: minutely
raftwood_backup_upload: ln -f "\$BACKUP_FILE" "\$COPY"
raftwood_backup_environment: {COPY: $copy}
EOF
  must_play site -e "@$work/schedule.yml"
  await 180 "the timer's backup is recorded" backup_recorded
  on n1 raftwood backup inspect "$copy" >/dev/null || fail "the upload is no backup"
  on n1 grep -q backup-job /etc/raftwood/backup-job || fail "the job has no user of its own"
  ! on n2 systemctl is-active raftwood-backup.timer || fail "n2 has a timer too"
  say "the timer has saved and uploaded a backup"
}

check_backup() {
  local before after file
  call n1 "/put?key=backup" -X PUT --data-binary kept >/dev/null || fail "put"
  must_play backup -e backup_fetch="$work/fetched"
  before=$(on n1 "$credentials" raftwood export - -e "$(endpoints)" | sort | sha256sum)
  file=$(find "$work/fetched" -name 'lab-*.backup')
  [[ -s $file ]] || fail "no backup was fetched"
  scheduled_backup
  must_play destroy -e destroy_name=lab
  ! on n1 systemctl is-active raftwood-backup.timer || fail "the timer outlives the cluster"
  must_play site
  no_stranger
  must_play restore -e backup="$file" -e backup_from=controller -e restore_name=lab
  after=$(on n1 "$credentials" raftwood export - -e "$(endpoints)" | sort | sha256sum)
  [[ $before = "$after" ]] || fail "what was restored differs"
  [[ $(call n3 "/get?key=backup") = kept ]] || fail "get after restore"
  say "the restored cluster exports the same"
}

# The last check of the cluster: a split cannot be undone.
check_split() {
  local before
  seq 300 | awk '{ print "SET split:s" $1, $1 "\nHSET split:h" $1, "f", $1 "\nRPUSH split:l" $1, "a b" }' >"$work/keys"
  call n1 /redis --data-binary "@$work/keys" >/dev/null || fail "loading"
  before=$(split_keys n1)
  (($(wc -l <<<"$before") >= 900)) || fail "the export lacks keys"
  add_hosts n5 n6 n7
  start_load
  must_play add-node -e node=n5,n6,n7 -e grow=true
  sed -n '/Show the cluster/,/^PLAY/p' "$work/play.log"
  call n7 /admin/growth >"$work/growth.json"
  python3 - "$work/growth.json" <<'PY' || fail "not four groups, with two replicas on each host"
import collections, json, sys
groups = json.load(open(sys.argv[1]))["groups"]
hosts = collections.Counter(replica["node"] for group in groups for replica in group["replicas"])
sys.exit(0 if len(groups) == 4 and list(hosts.values()) == [2] * 6 else 1)
PY
  all_equal
  [[ $(split_keys n7) = "$before" ]] || fail "the grown cluster exports other keys"
  say "four groups on six hosts export the same"
  end_load || fail "the load saw failures"
}
split_keys() { on "$1" "$credentials" raftwood export - -e "$(endpoints)" | grep '"split:' | sort; }

# The Debian package on a system of its own that is never booted.
check_package() {
  local root=$work/package/root deb
  deb=$(find "$(dirname "$tarball")" -maxdepth 1 -name 'raftwood_*_amd64.deb' | head -n 1)
  [[ -n $deb ]] || { say "no package beside $tarball; left out" && return 0; }
  mkdir -p "$work/package"/{root,upper,scratch}
  mount -t overlay raftwood-lab-package \
    -o "lowerdir=$base,upperdir=$work/package/upper,workdir=$work/package/scratch" "$root"
  in_lab systemd-nspawn -q -D "$root" --register=no --keep-unit --bind-ro="$deb:/raftwood.deb" bash -euc '
    dpkg -i /raftwood.deb
    getent passwd raftwood
    stat -c "%A %U:%G %n" /etc/raftwood /etc/raftwood/raftwood.yaml
    raftwood version
    runuser -u raftwood -- raftwood config validate --config /etc/raftwood/raftwood.yaml
    test ! -e /etc/systemd/system/multi-user.target.wants/raftwood.service && echo "not enabled"
    test -s /usr/share/man/man1/raftwood-admin-status.1.gz
    bash -n /usr/share/bash-completion/completions/raftwood
    echo "# mine" >>/etc/raftwood/raftwood.yaml
    dpkg -i /raftwood.deb >/dev/null
    grep -q "# mine" /etc/raftwood/raftwood.yaml && echo "an upgrade keeps the settings"
    install -d -o raftwood /var/lib/raftwood/data
    dpkg --purge raftwood
    test -d /var/lib/raftwood/data -a ! -e /etc/raftwood/raftwood.yaml -a ! -e /usr/lib/raftwood && echo "purge kept the data"
    dpkg -i /raftwood.deb >/dev/null
    RAFTWOOD_PURGE_DATA=yes dpkg --purge raftwood >/dev/null
    test ! -e /var/lib/raftwood && echo "and removed it when told to"
  ' </dev/null >"$work/package.log" 2>&1 || { cat "$work/package.log" >&2 && fail "the package"; }
  grep -v '^(Reading' "$work/package.log"
}

check_standby() {
  local host
  add_hosts n8 n9 n10
  start_load
  must_play add-node -e node=n8,n9,n10 -e standby=true
  power_off n10
  must_play site --limit '!n10' -e raftwood_heap=300m
  power_on n10
  await 120 "n10 is ready" ready n10
  end_load || fail "the load saw failures"
  call n1 '/put?key=site&val=first' || fail "the put"
  all_equal
  for host in "${hosts[@]}"; do [[ $host =~ ^n(8|9|10)$ ]] || power_off "$host"; done
  must_fail 'Nothing was changed' takeover -e standbys=n8,n9,n10
  must_play takeover -e standbys=n8,n9,n10 -e takeover_confirmed=true
  grep 'acknowledged before' "$work/play.log" || fail "the playbook has shown no moment"
  [[ $(call n9 '/get?key=site') = first ]] || fail "the second site lacks a write"
  call n10 '/put?key=site&val=second' || fail "the second site takes no write"
}
