# Staged faults as series, and which alert fires: promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 15s
tests:
  - name: one node of three is off
    interval: 15s
    input_series:
      - {series: 'up{job="raftwood", instance="a"}', values: "1x20"}
      - {series: 'up{job="raftwood", instance="b"}', values: "1x20"}
      - {series: 'up{job="raftwood", instance="c"}', values: "1x4 0x15"}
      - {series: 'raftwood_alarms{instance="a", kind="down"}', values: "0x4 1x15"}
    alert_rule_test:
      - alertname: RaftwoodNodeDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: raftwood, instance: c}
            exp_annotations: {summary: c is unreachable, runbook: docs/operations/runbook.md#raftwoodnodedown}
      - {alertname: RaftwoodMajorityDown, eval_time: 3m, exp_alerts: []}

  - name: two nodes of three are off
    interval: 15s
    input_series:
      - {series: 'up{job="raftwood", instance="a"}', values: "1x20"}
      - {series: 'up{job="raftwood", instance="b"}', values: "0x20"}
      - {series: 'up{job="raftwood", instance="c"}', values: "0x20"}
      - {series: 'raftwood_raft_has_leader{job="raftwood", instance="a", group="data-0"}', values: "0x20"}
      - {series: 'raftwood_http_requests_total{job="raftwood", instance="a", op="put", outcome="no-quorum"}', values: "0+3x20"}
    alert_rule_test:
      - alertname: RaftwoodMajorityDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Half of the nodes or more are unreachable: groups have no majority"
              runbook: docs/operations/runbook.md#raftwoodmajoritydown
      - alertname: RaftwoodNoLeader
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, group: data-0}
            exp_annotations:
              summary: "No node knows a leader of data-0: it accepts no writes"
              runbook: docs/operations/runbook.md#raftwoodnoleader
      - alertname: RaftwoodNoQuorum
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: a responds with no-quorum, runbook: docs/operations/runbook.md#raftwoodnoquorum}

  - name: one pod of three is no target any more, then another
    interval: 1m
    input_series:
      - {series: 'up{job="raftwood", instance="a"}', values: "1x6"}
      - {series: 'up{job="raftwood", instance="b"}', values: "1x3 stale"}
      - {series: 'up{job="raftwood", instance="c"}', values: "1 stale"}
      - {series: 'raftwood_alarms{instance="a", kind="down"}', values: "0 1x2 2x2"}
      - {series: 'raftwood_alarms{instance="b", kind="down"}', values: "0 1x2 stale"}
    alert_rule_test:
      - alertname: RaftwoodNodeDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "A node is unreachable"
              runbook: docs/operations/runbook.md#raftwoodnodedown
      - {alertname: RaftwoodMajorityDown, eval_time: 3m, exp_alerts: []}
      - alertname: RaftwoodMajorityDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Half of the nodes or more are unreachable: groups have no majority"
              runbook: docs/operations/runbook.md#raftwoodmajoritydown

  - name: the second site is off
    interval: 1m
    input_series:
      - {series: 'up{job="raftwood", instance="a"}', values: "1x10"}
      - {series: 'up{job="raftwood", instance="s"}', values: "0x10"}
      - {series: 'raftwood_standby_lag_seconds{job="raftwood", instance="a", standby="s1"}', values: "0+60x10"}
    alert_rule_test:
      - {alertname: RaftwoodMajorityDown, eval_time: 8m, exp_alerts: []}
      - {alertname: RaftwoodStandbyBehind, eval_time: 3m, exp_alerts: []}
      - alertname: RaftwoodStandbyBehind
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, standby: s1}
            exp_annotations:
              summary: The standby s1 is more than a minute behind
              runbook: docs/operations/runbook.md#raftwoodstandbybehind

  - name: the first site is off
    interval: 1m
    input_series:
      - {series: 'up{job="raftwood", instance="a"}', values: "0x10"}
      - {series: 'up{job="raftwood", instance="s"}', values: "1x10"}
      - {series: 'up{job="raftwood", instance="t"}', values: "1x10"}
      - {series: 'raftwood_standby{job="raftwood", instance="s"}', values: "1x10"}
      - {series: 'raftwood_standby{job="raftwood", instance="t"}', values: "1x10"}
    alert_rule_test:
      - alertname: RaftwoodMajorityDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Half of the nodes or more are unreachable: groups have no majority"
              runbook: docs/operations/runbook.md#raftwoodmajoritydown

  - name: a node has been removed from the cluster
    interval: 1m
    input_series:
      - {series: 'up{job="raftwood", instance="a"}', values: "1x3"}
      - {series: 'up{job="raftwood", instance="b"}', values: "1 stale"}
      - {series: 'raftwood_alarms{instance="a", kind="down"}', values: "0x3"}
    alert_rule_test:
      - {alertname: RaftwoodNodeDown, eval_time: 3m, exp_alerts: []}
      - {alertname: RaftwoodMajorityDown, eval_time: 3m, exp_alerts: []}

  - name: Redis clients suffer at a, but not at b, or at the nearly idle c
    interval: 1m
    input_series:
      - {series: 'raftwood_redis_commands_total{job="raftwood", instance="a", command="set", outcome="ok"}', values: "0+60x12"}
      - {series: 'raftwood_redis_commands_total{job="raftwood", instance="a", command="set", outcome="no-quorum"}', values: "0+60x12"}
      - {series: 'raftwood_redis_commands_total{job="raftwood", instance="a", command="set", outcome="overloaded"}', values: "0+60x12"}
      - {series: 'raftwood_redis_commands_total{job="raftwood", instance="a", command="set", outcome="outcome-unknown"}', values: "0+60x12"}
      - {series: 'raftwood_redis_commands_total{job="raftwood", instance="a", command="set", outcome="internal-fault"}', values: "_ 1x11"}
      - {series: 'raftwood_redis_commands_total{job="raftwood", instance="b", command="set", outcome="ok"}', values: "0+9000x12"}
      - {series: 'raftwood_redis_commands_total{job="raftwood", instance="b", command="set", outcome="error"}', values: "0+120x12"}
      - {series: 'raftwood_redis_commands_total{job="raftwood", instance="c", command="set", outcome="error"}', values: "0+1x12"}
      - {series: 'raftwood_redis_command_duration_seconds_bucket{instance="a", command="set", le="0.1"}', values: "0x12"}
      - {series: 'raftwood_redis_command_duration_seconds_bucket{instance="a", command="set", le="1.0"}', values: "0+60x12"}
      - {series: 'raftwood_redis_command_duration_seconds_bucket{instance="a", command="set", le="+Inf"}', values: "0+60x12"}
      - {series: 'raftwood_redis_command_duration_seconds_bucket{instance="b", command="set", le="0.1"}', values: "0+60x12"}
      - {series: 'raftwood_redis_command_duration_seconds_bucket{instance="b", command="set", le="+Inf"}', values: "0+60x12"}
      - {series: 'raftwood_redis_rejected_total{instance="a", reason="address"}', values: "0+1x12"}
      - {series: 'raftwood_redis_scripts_aborted_total{instance="a", limit="steps"}', values: "0 1x11"}
      - {series: 'raftwood_redis_subscribers_closed_total{instance="a", reason="slow"}', values: "0 1x11"}
    alert_rule_test:
      - alertname: RaftwoodNoQuorum
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "a responds with no-quorum"
              runbook: docs/operations/runbook.md#raftwoodnoquorum
      - alertname: RaftwoodOverloaded
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a is overloaded and rejects requests"
              runbook: docs/operations/runbook.md#raftwoodoverloaded
      - alertname: RaftwoodOutcomeUnknown
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a keeps responding with outcome-unknown"
              runbook: docs/operations/runbook.md#raftwoodoutcomeunknown
      - alertname: RaftwoodInternalFault
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a responded with internal-fault, which is a bug"
              runbook: docs/operations/runbook.md#raftwoodinternalfault
      - {alertname: RaftwoodInternalFault, eval_time: 12m, exp_alerts: []}
      - alertname: RaftwoodConnectionsRefused
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, reason: address}
            exp_annotations:
              summary: "a rejects connections (address)"
              runbook: docs/operations/runbook.md#raftwoodconnectionsrefused
      - alertname: RaftwoodRedisSlow
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The p99 latency of Redis commands on a is above 0.5 s"
              runbook: docs/operations/runbook.md#raftwoodredisslow
      - alertname: RaftwoodRedisErrors
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "75% of the Redis commands on a fail"
              runbook: docs/operations/runbook.md#raftwoodrediserrors
      - alertname: RaftwoodScriptsAborted
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, limit: steps}
            exp_annotations:
              summary: "A script on a exceeded a limit (steps) and was rolled back"
              runbook: docs/operations/runbook.md#raftwoodscriptsaborted
      - {alertname: RaftwoodScriptsAborted, eval_time: 12m, exp_alerts: []}
      - alertname: RaftwoodSubscribersClosed
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, reason: slow}
            exp_annotations:
              summary: "a closed subscribers (slow), which miss messages"
              runbook: docs/operations/runbook.md#raftwoodsubscribersclosed

  - name: one disk is short of room, another full
    interval: 15s
    input_series:
      - {series: 'raftwood_disk_room{instance="a"}', values: "0x20"}
      - {series: 'raftwood_disk_room{instance="b"}', values: "1x20"}
      - {series: 'raftwood_disk_room{instance="c"}', values: "2x20"}
    alert_rule_test:
      - alertname: RaftwoodDiskShort
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations: {summary: The disk of b is low on free space, runbook: docs/operations/runbook.md#raftwooddiskshort}
      - alertname: RaftwoodDiskFull
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, instance: c}
            exp_annotations:
              summary: "The disk of c is full: writes are rejected, or soon will be"
              runbook: docs/operations/runbook.md#raftwooddiskfull

  - name: a disk stalls, and later its node cannot be scraped
    interval: 15s
    input_series:
      - {series: 'raftwood_disk_stall_seconds{instance="a"}', values: "0 0 0 15 30 45 stale"}
      - {series: 'raftwood_disk_stall_seconds{instance="b"}', values: "0.25x20"}
      - {series: 'raftwood_alarms{instance="b", kind="stall"}', values: "0 0 0 1x17"}
    alert_rule_test:
      - {alertname: RaftwoodDiskStalled, eval_time: 30s, exp_alerts: []}
      - alertname: RaftwoodDiskStalled
        eval_time: 75s
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: The disk of a completes no write, runbook: docs/operations/runbook.md#raftwooddiskstalled}
      - alertname: RaftwoodDiskStalled
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: The disk of a node completes no write, runbook: docs/operations/runbook.md#raftwooddiskstalled}

  - name: one replica is cut off, another applies nothing
    interval: 15s
    input_series:
      - {series: 'raftwood_raft_has_leader{instance="a", group="data-0"}', values: "1x40"}
      - {series: 'raftwood_raft_has_leader{instance="b", group="data-0"}', values: "0x40"}
      - {series: 'raftwood_raft_commit_index{instance="a", group="data-0"}', values: "9000x40"}
      - {series: 'raftwood_raft_commit_index{instance="b", group="data-0"}', values: "100x40"}
      - {series: 'raftwood_raft_commit_index{instance="c", group="data-0"}', values: "9000x40"}
      - {series: 'raftwood_raft_applied_index{instance="a", group="data-0"}', values: "9000x40"}
      - {series: 'raftwood_raft_applied_index{instance="b", group="data-0"}', values: "100x40"}
      - {series: 'raftwood_raft_applied_index{instance="c", group="data-0"}', values: "8990x40"}
      - {series: 'raftwood_raft_is_leader{instance="a", group="data-0"}', values: "1x40"}
      - {series: 'raftwood_raft_is_leader{instance="c", group="data-0"}', values: "1x40"}
      - {series: 'raftwood_raft_term{instance="a", group="data-0"}', values: "1+1x40"}
    alert_rule_test:
      - alertname: RaftwoodNodeWithoutLeader
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, instance: b, group: data-0}
            exp_annotations:
              summary: "b knows no leader of data-0: is it cut off?"
              runbook: docs/operations/runbook.md#raftwoodnodewithoutleader
      - {alertname: RaftwoodNoLeader, eval_time: 5m, exp_alerts: []}
      - alertname: RaftwoodReplicaBehind
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, instance: b, group: data-0}
            exp_annotations:
              summary: data-0 on b is 8900 entries behind
              runbook: docs/operations/runbook.md#raftwoodreplicabehind
      - alertname: RaftwoodApplyStuck
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, instance: c, group: data-0}
            exp_annotations:
              summary: data-0 on c has committed entries and applies none
              runbook: docs/operations/runbook.md#raftwoodapplystuck
      - alertname: RaftwoodTwoLeaders
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, group: data-0}
            exp_annotations:
              summary: Two nodes think that they lead data-0
              runbook: docs/operations/runbook.md#raftwoodtwoleaders
      - alertname: RaftwoodElections
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, group: data-0}
            exp_annotations:
              summary: data-0 had 8 elections in 15 minutes
              runbook: docs/operations/runbook.md#raftwoodelections

  - name: a node that is too busy
    interval: 15s
    input_series:
      - {series: 'raftwood_http_requests_total{instance="a", op="put", outcome="overloaded"}', values: "0+1x80"}
      - {series: 'raftwood_http_requests_total{instance="a", op="put", outcome="outcome-unknown"}', values: "0+1x80"}
      - {series: 'raftwood_http_requests_total{instance="a", op="put", outcome="internal-fault"}', values: "0+1x80"}
      - {series: 'raftwood_http_rejected_total{instance="a", reason="connections"}', values: "0+1x80"}
      - {series: 'raftwood_raft_pending_commands{instance="a", group="data-0"}', values: "9000x80"}
      - {series: 'raftwood_http_request_duration_seconds_bucket{instance="a", op="put", le="0.25"}', values: "0+1x80"}
      - {series: 'raftwood_http_request_duration_seconds_bucket{instance="a", op="put", le="1.0"}', values: "0+9x80"}
      - {series: 'raftwood_http_request_duration_seconds_bucket{instance="a", op="put", le="+Inf"}', values: "0+9x80"}
      - {series: 'process_start_time_seconds{job="raftwood", instance="a"}', values: "1+1x80"}
      - {series: 'process_open_fds{job="raftwood", instance="a"}', values: "60000x80"}
      - {series: 'process_max_fds{job="raftwood", instance="a"}', values: "65536x80"}
      - {series: 'jvm_memory_used_bytes{job="raftwood", instance="a", area="heap"}', values: "510x80"}
      - {series: 'jvm_memory_max_bytes{job="raftwood", instance="a", area="heap"}', values: "512x80"}
    alert_rule_test:
      - alertname: RaftwoodOverloaded
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: a is overloaded and rejects requests, runbook: docs/operations/runbook.md#raftwoodoverloaded}
      - alertname: RaftwoodOutcomeUnknown
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: a keeps responding with outcome-unknown, runbook: docs/operations/runbook.md#raftwoodoutcomeunknown}
      - alertname: RaftwoodInternalFault
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations: {summary: "a responded with internal-fault, which is a bug", runbook: docs/operations/runbook.md#raftwoodinternalfault}
      - alertname: RaftwoodSlow
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, op: put}
            exp_annotations:
              summary: The p99 latency of put on a is above 0.5 s
              runbook: docs/operations/runbook.md#raftwoodslow
      - alertname: RaftwoodConnectionsRefused
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, reason: connections}
            exp_annotations: {summary: a rejects connections (connections), runbook: docs/operations/runbook.md#raftwoodconnectionsrefused}
      - alertname: RaftwoodQueueLong
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, group: data-0}
            exp_annotations: {summary: 9000 commands of data-0 wait on a, runbook: docs/operations/runbook.md#raftwoodqueuelong}
      - alertname: RaftwoodRestarts
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: raftwood, instance: a}
            exp_annotations: {summary: a was started 8 times in 15 minutes, runbook: docs/operations/runbook.md#raftwoodrestarts}
      - alertname: RaftwoodHeapFull
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: The heap of a has been nearly full for ten minutes
              runbook: docs/operations/runbook.md#raftwoodheapfull
      - alertname: RaftwoodFilesLow
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: raftwood, instance: a}
            exp_annotations:
              summary: a is close to its limit of open files
              runbook: docs/operations/runbook.md#raftwoodfileslow

  - name: replicas differ, a disk is slow, the cache was lost, an upgrade stopped half-way
    interval: 1m
    input_series:
      - {series: 'raftwood_alarms{instance="a", kind="divergence"}', values: "0x90"}
      - {series: 'raftwood_alarms{instance="b", kind="divergence"}', values: "1x90"}
      - {series: 'raftwood_alarms{instance="a", kind="exception"}', values: "1x90"}
      - {series: 'raftwood_raft_log_sync_seconds_bucket{instance="a", group="data-0", le="0.25"}', values: "0+90x90"}
      - {series: 'raftwood_raft_log_sync_seconds_bucket{instance="a", group="data-0", le="1.0"}', values: "0+100x90"}
      - {series: 'raftwood_raft_log_sync_seconds_bucket{instance="a", group="data-0", le="+Inf"}', values: "0+100x90"}
      - {series: 'raftwood_raft_log_sync_seconds_bucket{instance="b", group="data-0", le="0.25"}', values: "0+100x90"}
      - {series: 'raftwood_raft_log_sync_seconds_bucket{instance="b", group="data-0", le="1.0"}', values: "0+100x90"}
      - {series: 'raftwood_raft_log_sync_seconds_bucket{instance="b", group="data-0", le="+Inf"}', values: "0+100x90"}
      - {series: 'raftwood_cache_epoch{instance="a", group="cache"}', values: "1x10 2x80"}
      - {series: 'raftwood_build_info{instance="a", version="1"}', values: "1x90"}
      - {series: 'raftwood_build_info{instance="b", version="2"}', values: "1x90"}
    alert_rule_test:
      - alertname: RaftwoodDivergence
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, instance: b}
            exp_annotations:
              summary: b found that two replicas have diverged
              runbook: docs/operations/runbook.md#raftwooddivergence
      - alertname: RaftwoodExceptionContained
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: a command hit a bug on a and was rolled back
              runbook: docs/operations/runbook.md#raftwoodexceptioncontained
      - alertname: RaftwoodLogSyncSlow
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: The p99 latency of log writes on a is above 0.25 s
              runbook: docs/operations/runbook.md#raftwoodlogsyncslow
      - alertname: RaftwoodCacheLost
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: warning, group: cache}
            exp_annotations: {summary: "The cache was lost and has restarted empty", runbook: docs/operations/runbook.md#raftwoodcachelost}
      - {alertname: RaftwoodCacheLost, eval_time: 30m, exp_alerts: []}
      - {alertname: RaftwoodVersionsMixed, eval_time: 30m, exp_alerts: []}
      - alertname: RaftwoodVersionsMixed
        eval_time: 70m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: The nodes have been running different releases for an hour
              runbook: docs/operations/runbook.md#raftwoodversionsmixed

  - name: too few nodes have memory for the cache
    interval: 1m
    input_series:
      - {series: 'raftwood_alarms{instance="a", kind="cache"}', values: "1x10"}
    alert_rule_test:
      - {alertname: RaftwoodCacheMissing, eval_time: 2m, exp_alerts: []}
      - alertname: RaftwoodCacheMissing
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: The cache has no leader, or too few nodes have memory for it
              runbook: docs/operations/runbook.md#raftwoodcachemissing

  - name: compactions wait for disk space
    interval: 1m
    input_series:
      - {series: 'raftwood_alarms{instance="a", kind="compaction"}', values: "1x10"}
    alert_rule_test:
      - {alertname: RaftwoodCompactionWaits, eval_time: 2m, exp_alerts: []}
      - alertname: RaftwoodCompactionWaits
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: Compactions on a wait for disk space
              runbook: docs/operations/runbook.md#raftwoodcompactionwaits

  - name: history was dropped for lack of space
    interval: 1m
    input_series:
      - {series: 'raftwood_alarms{instance="a", kind="history"}', values: "1x10"}
    alert_rule_test:
      - {alertname: RaftwoodHistoryShortened, eval_time: 2m, exp_alerts: []}
      - alertname: RaftwoodHistoryShortened
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: a keeps less history than history.retention asks for
              runbook: docs/operations/runbook.md#raftwoodhistoryshortened

  - name: a leader gave up retaining its log
    interval: 1m
    input_series:
      - {series: 'raftwood_alarms{instance="a", kind="copy"}', values: "1x10"}
    alert_rule_test:
      - {alertname: RaftwoodCopyAtRisk, eval_time: 2m, exp_alerts: []}
      - alertname: RaftwoodCopyAtRisk
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A leader gave up retaining its log for a replica that is being copied
              runbook: docs/operations/runbook.md#raftwoodcopyatrisk

  - name: a group with its majority in one zone
    interval: 1m
    input_series:
      - {series: 'raftwood_alarms{instance="a", kind="zone"}', values: "1x20"}
    alert_rule_test:
      - {alertname: RaftwoodZoneAtRisk, eval_time: 10m, exp_alerts: []}
      - alertname: RaftwoodZoneAtRisk
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A group would not outlast the loss of one zone
              runbook: docs/operations/runbook.md#raftwoodzoneatrisk

  - name: a database that refuses writes for a while, and one that does not
    interval: 15s
    input_series:
      - {series: 'raftwood_database_refused_writes_total{instance="a", database="1"}', values: "0x20 1+3x20 61x80"}
      - {series: 'raftwood_database_refused_writes_total{instance="b", database="1"}', values: "0x122"}
      - {series: 'raftwood_database_refused_writes_total{instance="a", database="2"}', values: "7x122"}
    alert_rule_test:
      - {alertname: RaftwoodDatabaseFull, eval_time: 4m, exp_alerts: []}
      - alertname: RaftwoodDatabaseFull
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, database: "1"}
            exp_annotations:
              summary: Database 1 is at its limit, and refuses writes
              runbook: docs/operations/runbook.md#raftwooddatabasefull
      - {alertname: RaftwoodDatabaseFull, eval_time: 25m, exp_alerts: []}

  - name: a purge that stays behind, and one that catches up
    interval: 15s
    input_series:
      - {series: 'raftwood_database_expiry_lag_seconds{instance="a", group="data-0", database="1"}', values: "120x80"}
      - {series: 'raftwood_database_expiry_lag_seconds{instance="a", group="data-1", database="1"}', values: "0+15x20 0x60"}
    alert_rule_test:
      - {alertname: RaftwoodExpiryLags, eval_time: 5m, exp_alerts: []}
      - alertname: RaftwoodExpiryLags
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, group: data-0}
            exp_annotations:
              summary: Expired keys of data-0 have awaited their purge for 2m 0s
              runbook: docs/operations/runbook.md#raftwoodexpirylags

  - name: a group whose time lags, and one that has stepped over an outage
    interval: 15s
    input_series:
      - {series: 'raftwood_time_lag_seconds{instance="a", group="data-0"}', values: "7200x80"}
      - {series: 'raftwood_time_lag_seconds{instance="a", group="data-1"}', values: "0.5x80"}
    alert_rule_test:
      - {alertname: RaftwoodTimeLags, eval_time: 5m, exp_alerts: []}
      - alertname: RaftwoodTimeLags
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, group: data-0}
            exp_annotations:
              summary: The time of data-0 is 2h 0m 0s behind
              runbook: docs/operations/runbook.md#raftwoodtimelags

  - name: a group whose time leads, and one with a slow clock on one node
    interval: 15s
    input_series:
      - {series: 'raftwood_time_lead_seconds{instance="a", group="data-0"}', values: "7200x80"}
      - {series: 'raftwood_time_lead_seconds{instance="a", group="data-1"}', values: "7200x80"}
      - {series: 'raftwood_time_lead_seconds{instance="b", group="data-1"}', values: "0x80"}
      - {series: 'raftwood_time_lead_seconds{instance="c", group="data-1"}', values: "0x80"}
    alert_rule_test:
      - alertname: RaftwoodTimeLeads
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, group: data-0}
            exp_annotations:
              summary: The time of data-0 is 2h 0m 0s ahead
              runbook: docs/operations/runbook.md#raftwoodtimeleads

  - name: a certificate that ends, and one that lasts
    interval: 15s
    input_series:
      - {series: 'raftwood_certificate_end_timestamp_seconds{instance="a"}', values: "2000000x80"}
      - {series: 'raftwood_certificate_end_timestamp_seconds{instance="b"}', values: "9000000x80"}
    alert_rule_test:
      - alertname: RaftwoodCertificateEnds
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The certificate of a expires in 23d 3h 23m 20s"
              runbook: docs/operations/runbook.md#raftwoodcertificateends

  - name: one client reads more slowly than others write
    interval: 15s
    input_series:
      - {series: 'raftwood_changes_reach_used_ratio{instance="a", group="data-0"}', values: "0+0.1x20"}
      - {series: 'raftwood_changes_reach_used_ratio{instance="b", group="data-0"}', values: "0.1x20"}
    alert_rule_test:
      - {alertname: RaftwoodWatcherFallsBehind, eval_time: 1m, exp_alerts: []}
      - alertname: RaftwoodWatcherFallsBehind
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, group: data-0}
            exp_annotations:
              summary: A watcher of data-0 at a will soon miss changes
              runbook: docs/operations/runbook.md#raftwoodwatcherfallsbehind
