# Like alerts-test.yml, for alerts that take hours: evaluating those every 15 s would take promtool a minute.
rule_files: [alerts.yml]
evaluation_interval: 10m
tests:
  - name: a large group and a small one
    interval: 1m
    input_series:
      - {series: 'raftwood_store_disk_bytes{instance="a", group="data-0"}', values: "107374182400x70"}
      - {series: 'raftwood_store_disk_bytes{instance="a", group="data-1"}', values: "1073741824x70"}
    alert_rule_test:
      - {alertname: RaftwoodGroupLarge, eval_time: 30m, exp_alerts: []}
      - alertname: RaftwoodGroupLarge
        eval_time: 65m
        exp_alerts:
          - exp_labels: {severity: warning, group: data-0}
            exp_annotations:
              summary: data-0 holds 100GiB and should be split
              runbook: docs/operations/runbook.md#raftwoodgrouplarge

  - name: splits follow each other, until one stays cloning
    interval: 1m
    input_series:
      - {series: 'raftwood_split_stage{instance="a"}', values: "2x30"}
      - {series: 'raftwood_data_groups{instance="a"}', values: "1+1x10 11x19"}
    alert_rule_test:
      - {alertname: RaftwoodSplitStuck, eval_time: 10m, exp_alerts: []}
      - alertname: RaftwoodSplitStuck
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A split does not finish
              runbook: docs/operations/runbook.md#raftwoodsplitstuck

  - name: a split is prepared for hours
    interval: 1m
    input_series:
      - {series: 'raftwood_split_stage{instance="a"}', values: "1x370"}
    alert_rule_test:
      - {alertname: RaftwoodSplitStuck, eval_time: 5h, exp_alerts: []}
      - alertname: RaftwoodSplitStuck
        eval_time: 370m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A split does not finish
              runbook: docs/operations/runbook.md#raftwoodsplitstuck

  - name: growth waits for a node
    interval: 1m
    input_series:
      - {series: 'raftwood_growth_blocked{instance="a"}', values: "1x20"}
      - {series: 'raftwood_growth_blocked{instance="b"}', values: "0x20"}
    alert_rule_test:
      - {alertname: RaftwoodGrowthBlocked, eval_time: 10m, exp_alerts: []}
      - alertname: RaftwoodGrowthBlocked
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: The cluster cannot go on growing
              runbook: docs/operations/runbook.md#raftwoodgrowthblocked

  - name: one node was not upgraded
    interval: 4m
    input_series:
      - {series: 'raftwood_feature_level{instance="a"}', values: "1x800"}
      - {series: 'raftwood_feature_level_newest{instance="a"}', values: "2x800"}
      - {series: 'raftwood_feature_level{instance="b"}', values: "1x800"}
      - {series: 'raftwood_feature_level_newest{instance="b"}', values: "1x800"}
    alert_rule_test:
      - {alertname: RaftwoodFeatureLevelHeldBack, eval_time: 40h, exp_alerts: []}
      - alertname: RaftwoodFeatureLevelHeldBack
        eval_time: 50h
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A node has kept the cluster from its next feature level for two days
              runbook: docs/operations/runbook.md#raftwoodfeaturelevelheldback

  - name: the raise waits for its delay, and after 50 hours also for a node that is down
    interval: 4m
    input_series:
      - {series: 'raftwood_feature_level{instance="a"}', values: "1x1500"}
      - {series: 'raftwood_feature_level_newest{instance="a"}', values: "2x1500"}
      - {series: 'raftwood_alarms{instance="a", kind="down"}', values: "0x750 1x750"}
    alert_rule_test:
      - {alertname: RaftwoodFeatureLevelHeldBack, eval_time: 49h, exp_alerts: []}
      - {alertname: RaftwoodFeatureLevelHeldBack, eval_time: 97h, exp_alerts: []}
      - alertname: RaftwoodFeatureLevelHeldBack
        eval_time: 99h
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A node has kept the cluster from its next feature level for two days
              runbook: docs/operations/runbook.md#raftwoodfeaturelevelheldback

  - name: no schedule, then a backup that comes late, of which one node does not learn
    interval: 2m
    input_series:
      - {series: 'raftwood_backup_due_timestamp_seconds{instance="a"}', values: "0x10 2400x20 9000x10"}
      - {series: 'raftwood_backup_due_timestamp_seconds{instance="b"}', values: "0x10 2400x31"}
    alert_rule_test:
      - {alertname: RaftwoodBackupOverdue, eval_time: 20m, exp_alerts: []}
      - {alertname: RaftwoodBackupOverdue, eval_time: 40m, exp_alerts: []}
      - alertname: RaftwoodBackupOverdue
        eval_time: 60m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A scheduled backup is overdue by 20m 0s
              runbook: docs/operations/runbook.md#raftwoodbackupoverdue
      - {alertname: RaftwoodBackupOverdue, eval_time: 70m, exp_alerts: []}
