# Alert rules of Raftwood. Each expects the nodes scraped as job "raftwood":
#
#   scrape_configs:
#     - job_name: raftwood
#       static_configs: [{targets: ["10.0.0.1:8443", "10.0.0.2:8443", "10.0.0.3:8443"]}]
#       scheme: https
#       tls_config: {ca_file: ca.crt}
#       basic_auth: {username: prometheus, password_file: prometheus.password}
#
# ca.crt is the certificate of the cluster's authority; "raftwood user add prometheus --role read" makes the user. Without
# TLS and passwords the port is 8082, and the last three lines are left out.
#
# Checked by deploy/monitoring/check: every metric exists, and every alert has an entry in docs/operations/runbook.md.
# alerts-test.yml shows when each fires. The free space of disks and the clocks are the host's: alerts-host.yml.
groups:
  - name: raftwood
    rules:
      # A node that is no target, such as a pod without an address, has no "up". The other nodes report it.
      - alert: RaftwoodNodeDown
        expr: up{job="raftwood"} == 0 or max(raftwood_alarms{kind="down"}) > sum(1 - up{job="raftwood"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ or $labels.instance "A node" }} is unreachable'
          runbook: docs/operations/runbook.md#raftwoodnodedown

      # Standbys do not count.
      - alert: RaftwoodMajorityDown
        expr: >-
          count(up{job="raftwood"} == 1 unless on (instance) raftwood_standby == 1)
          <= (count(up{job="raftwood"}) - (max(count by (instance) (raftwood_standby_lag_seconds)) or vector(0))) / 2
          or absent(up{job="raftwood"} == 1 unless on (instance) raftwood_standby == 1)
          or count(up{job="raftwood"} == 1 unless on (instance) raftwood_standby == 1) <= min(raftwood_alarms{kind="down"})
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Half of the nodes or more are unreachable: groups have no majority"
          runbook: docs/operations/runbook.md#raftwoodmajoritydown

      - alert: RaftwoodNoLeader
        expr: max by (group) (raftwood_raft_has_leader) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No node knows a leader of {{ $labels.group }}: it accepts no writes"
          runbook: docs/operations/runbook.md#raftwoodnoleader

      - alert: RaftwoodNodeWithoutLeader
        expr: raftwood_raft_has_leader == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} knows no leader of {{ $labels.group }}: is it cut off?"
          runbook: docs/operations/runbook.md#raftwoodnodewithoutleader

      - alert: RaftwoodTwoLeaders
        expr: sum by (group) (raftwood_raft_is_leader) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Two nodes think that they lead {{ $labels.group }}"
          runbook: docs/operations/runbook.md#raftwoodtwoleaders

      - alert: RaftwoodReplicaBehind
        expr: >-
          max by (group) (raftwood_raft_commit_index) - on (group) group_right () raftwood_raft_applied_index > 1000
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.group }} on {{ $labels.instance }} is {{ $value }} entries behind"
          runbook: docs/operations/runbook.md#raftwoodreplicabehind

      - alert: RaftwoodApplyStuck
        expr: raftwood_raft_commit_index > raftwood_raft_applied_index and delta(raftwood_raft_applied_index[2m]) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.group }} on {{ $labels.instance }} has committed entries and applies none"
          runbook: docs/operations/runbook.md#raftwoodapplystuck

      - alert: RaftwoodDivergence
        expr: max by (instance) (raftwood_alarms{kind="divergence"}) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} found that two replicas have diverged"
          runbook: docs/operations/runbook.md#raftwooddivergence

      - alert: RaftwoodExceptionContained
        expr: max by (instance) (raftwood_alarms{kind="exception"}) > 0
        labels: {severity: warning}
        annotations:
          summary: "a command hit a bug on {{ $labels.instance }} and was rolled back"
          runbook: docs/operations/runbook.md#raftwoodexceptioncontained

      - alert: RaftwoodElections
        expr: max by (group) (changes(raftwood_raft_term[15m])) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.group }} had {{ $value }} elections in 15 minutes"
          runbook: docs/operations/runbook.md#raftwoodelections

      - alert: RaftwoodNoQuorum
        expr: >-
          sum by (instance) (rate(raftwood_http_requests_total{outcome="no-quorum"}[2m])
          or rate(raftwood_redis_commands_total{outcome="no-quorum"}[2m])) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} responds with no-quorum"
          runbook: docs/operations/runbook.md#raftwoodnoquorum

      - alert: RaftwoodOverloaded
        expr: >-
          sum by (instance) (rate(raftwood_http_requests_total{outcome="overloaded"}[5m])
          or rate(raftwood_redis_commands_total{outcome="overloaded"}[5m])) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is overloaded and rejects requests"
          runbook: docs/operations/runbook.md#raftwoodoverloaded

      - alert: RaftwoodOutcomeUnknown
        expr: >-
          sum by (instance) (rate(raftwood_http_requests_total{outcome="outcome-unknown"}[5m])
          or rate(raftwood_redis_commands_total{outcome="outcome-unknown"}[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps responding with outcome-unknown"
          runbook: docs/operations/runbook.md#raftwoodoutcomeunknown

      # The first fault creates its series, which is no increase.
      - alert: RaftwoodInternalFault
        expr: >-
          sum by (instance) (increase(raftwood_http_requests_total{outcome="internal-fault"}[10m])
          or increase(raftwood_redis_commands_total{outcome="internal-fault"}[10m])) > 0
          or sum by (instance) ({job="raftwood", outcome="internal-fault"}
          unless last_over_time({job="raftwood", outcome="internal-fault"}[1h] offset 10m))
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} responded with internal-fault, which is a bug"
          runbook: docs/operations/runbook.md#raftwoodinternalfault

      - alert: RaftwoodDiskShort
        expr: raftwood_disk_room == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is low on free space"
          runbook: docs/operations/runbook.md#raftwooddiskshort

      - alert: RaftwoodDiskFull
        expr: raftwood_disk_room >= 2
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full: writes are rejected, or soon will be"
          runbook: docs/operations/runbook.md#raftwooddiskfull

      - alert: RaftwoodSlow
        expr: >-
          histogram_quantile(0.99, sum by (instance, op, le)
          (rate(raftwood_http_request_duration_seconds_bucket{op=~"get|put|del|hget|hset"}[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The p99 latency of {{ $labels.op }} on {{ $labels.instance }} is above 0.5 s"
          runbook: docs/operations/runbook.md#raftwoodslow

      - alert: RaftwoodRedisSlow
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(raftwood_redis_command_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The p99 latency of Redis commands on {{ $labels.instance }} is above 0.5 s"
          runbook: docs/operations/runbook.md#raftwoodredisslow

      # Libraries provoke some errors on purpose, such as NOSCRIPT and BUSYGROUP.
      - alert: RaftwoodRedisErrors
        expr: >-
          (sum by (instance) (rate(raftwood_redis_commands_total{outcome!="ok"}[5m])) > 1)
          / sum by (instance) (rate(raftwood_redis_commands_total[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ humanizePercentage $value }} of the Redis commands on {{ $labels.instance }} fail"
          runbook: docs/operations/runbook.md#raftwoodrediserrors

      - alert: RaftwoodScriptsAborted
        expr: sum by (instance, limit) (increase(raftwood_redis_scripts_aborted_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A script on {{ $labels.instance }} exceeded a limit ({{ $labels.limit }}) and was rolled back"
          runbook: docs/operations/runbook.md#raftwoodscriptsaborted

      - alert: RaftwoodSubscribersClosed
        expr: sum by (instance, reason) (increase(raftwood_redis_subscribers_closed_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} closed subscribers ({{ $labels.reason }}), which miss messages"
          runbook: docs/operations/runbook.md#raftwoodsubscribersclosed

      - alert: RaftwoodLogSyncSlow
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(raftwood_raft_log_sync_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The p99 latency of log writes on {{ $labels.instance }} is above 0.25 s"
          runbook: docs/operations/runbook.md#raftwoodlogsyncslow

      # The other nodes know of it too, in case that the stalled one cannot be scraped.
      - alert: RaftwoodDiskStalled
        expr: >-
          raftwood_disk_stall_seconds > 10
          or (max(raftwood_alarms{kind="stall"}) > 0 unless on () raftwood_disk_stall_seconds > 10)
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: 'The disk of {{ or $labels.instance "a node" }} completes no write'
          runbook: docs/operations/runbook.md#raftwooddiskstalled

      - alert: RaftwoodCacheLost
        expr: max by (group) (increase(raftwood_cache_epoch[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "The cache was lost and has restarted empty"
          runbook: docs/operations/runbook.md#raftwoodcachelost

      - alert: RaftwoodCacheMissing
        expr: max(raftwood_alarms{kind="cache"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The cache has no leader, or too few nodes have memory for it"
          runbook: docs/operations/runbook.md#raftwoodcachemissing

      - alert: RaftwoodCompactionWaits
        expr: max by (instance) (raftwood_alarms{kind="compaction"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Compactions on {{ $labels.instance }} wait for disk space"
          runbook: docs/operations/runbook.md#raftwoodcompactionwaits

      - alert: RaftwoodHistoryShortened
        expr: max by (instance) (raftwood_alarms{kind="history"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps less history than history.retention asks for"
          runbook: docs/operations/runbook.md#raftwoodhistoryshortened

      - alert: RaftwoodZoneAtRisk
        expr: max(raftwood_alarms{kind="zone"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A group would not outlast the loss of one zone"
          runbook: docs/operations/runbook.md#raftwoodzoneatrisk

      - alert: RaftwoodCopyAtRisk
        expr: max(raftwood_alarms{kind="copy"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A leader gave up retaining its log for a replica that is being copied"
          runbook: docs/operations/runbook.md#raftwoodcopyatrisk

      - alert: RaftwoodStandbyBehind
        expr: min by (standby) (raftwood_standby_lag_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The standby {{ $labels.standby }} is more than a minute behind"
          runbook: docs/operations/runbook.md#raftwoodstandbybehind

      - alert: RaftwoodWatcherFallsBehind
        expr: raftwood_changes_reach_used_ratio > 0.7
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "A watcher of {{ $labels.group }} at {{ $labels.instance }} will soon miss changes"
          runbook: docs/operations/runbook.md#raftwoodwatcherfallsbehind

      - alert: RaftwoodVersionsMixed
        expr: count(count by (version) (raftwood_build_info)) > 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The nodes have been running different releases for an hour"
          runbook: docs/operations/runbook.md#raftwoodversionsmixed

      - alert: RaftwoodConnectionsRefused
        expr: rate(raftwood_http_rejected_total[5m]) > 0 or rate(raftwood_redis_rejected_total[5m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects connections ({{ $labels.reason }})"
          runbook: docs/operations/runbook.md#raftwoodconnectionsrefused

      - alert: RaftwoodQueueLong
        expr: raftwood_raft_pending_commands > 8192
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} commands of {{ $labels.group }} wait on {{ $labels.instance }}"
          runbook: docs/operations/runbook.md#raftwoodqueuelong

      - alert: RaftwoodCertificateEnds
        expr: raftwood_certificate_end_timestamp_seconds - time() < 30 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ humanizeDuration $value }}"
          runbook: docs/operations/runbook.md#raftwoodcertificateends

      - alert: RaftwoodFeatureLevelHeldBack
        # Unless a node is older or down, the raise only waits for cluster.level-raise-delay.
        expr: >-
          max(raftwood_feature_level) < max(raftwood_feature_level_newest)
          and (min(raftwood_feature_level_newest) < max(raftwood_feature_level_newest)
          or max(raftwood_alarms{kind="down"}) > 0)
        for: 2d
        labels: {severity: warning}
        annotations:
          summary: A node has kept the cluster from its next feature level for two days
          runbook: docs/operations/runbook.md#raftwoodfeaturelevelheldback

      - alert: RaftwoodDatabaseFull
        expr: sum by (database) (increase(raftwood_database_refused_writes_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Database {{ $labels.database }} is at its limit, and refuses writes"
          runbook: docs/operations/runbook.md#raftwooddatabasefull

      - alert: RaftwoodExpiryLags
        expr: max by (group) (raftwood_database_expiry_lag_seconds) > 60
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Expired keys of {{ $labels.group }} have awaited their purge for {{ humanizeDuration $value }}"
          runbook: docs/operations/runbook.md#raftwoodexpirylags

      - alert: RaftwoodTimeLags
        expr: max by (group) (raftwood_time_lag_seconds) > 60
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The time of {{ $labels.group }} is {{ humanizeDuration $value }} behind"
          runbook: docs/operations/runbook.md#raftwoodtimelags

      # The median, since each replica compares with its own node's clock.
      - alert: RaftwoodTimeLeads
        expr: quantile by (group) (0.5, raftwood_time_lead_seconds) > 60
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The time of {{ $labels.group }} is {{ humanizeDuration $value }} ahead"
          runbook: docs/operations/runbook.md#raftwoodtimeleads

      - alert: RaftwoodGroupLarge
        expr: max by (group) (raftwood_store_disk_bytes{group=~"data-.*"}) > 64 * 2^30
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.group }} holds {{ humanize1024 $value }}B and should be split"
          runbook: docs/operations/runbook.md#raftwoodgrouplarge

      - alert: RaftwoodSplitStuck
        expr: >-
          max((raftwood_split_stage == 2 and changes(raftwood_data_groups[5m]) == 0)
          or min_over_time(raftwood_split_stage[6h]) == 1 and raftwood_split_stage offset 6h == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A split does not finish"
          runbook: docs/operations/runbook.md#raftwoodsplitstuck

      - alert: RaftwoodGrowthBlocked
        expr: max(raftwood_growth_blocked) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The cluster cannot go on growing"
          runbook: docs/operations/runbook.md#raftwoodgrowthblocked

      - alert: RaftwoodBackupOverdue
        expr: time() - max(raftwood_backup_due_timestamp_seconds > 0) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A scheduled backup is overdue by {{ $value | humanizeDuration }}"
          runbook: docs/operations/runbook.md#raftwoodbackupoverdue

      - alert: RaftwoodRestarts
        expr: changes(process_start_time_seconds{job="raftwood"}[15m]) > 2
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} was started {{ $value }} times in 15 minutes"
          runbook: docs/operations/runbook.md#raftwoodrestarts

      - alert: RaftwoodHeapFull
        expr: >-
          min_over_time(sum by (instance) (jvm_memory_used_bytes{job="raftwood", area="heap"})[10m:1m])
          / on (instance) sum by (instance) (jvm_memory_max_bytes{job="raftwood", area="heap"}) > 0.9
        labels: {severity: warning}
        annotations:
          summary: "The heap of {{ $labels.instance }} has been nearly full for ten minutes"
          runbook: docs/operations/runbook.md#raftwoodheapfull

      - alert: RaftwoodFilesLow
        expr: process_open_fds{job="raftwood"} / process_max_fds{job="raftwood"} > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is close to its limit of open files"
          runbook: docs/operations/runbook.md#raftwoodfileslow
