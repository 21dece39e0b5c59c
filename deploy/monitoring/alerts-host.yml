# What concerns the hosts below Raftwood; needs node_exporter on them, scraped as job "node".
groups:
  - name: raftwood-host
    rules:
      - alert: RaftwoodDiskFilling
        expr: >-
          node_filesystem_avail_bytes{job="node", mountpoint=~"/|/var|/var/lib|/var/lib/raftwood"}
          / node_filesystem_size_bytes < 0.15
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.mountpoint }} of {{ $labels.instance }} has less than 15 % free"
          runbook: docs/operations/runbook.md#raftwooddiskfilling

      - alert: RaftwoodClockDrift
        expr: abs(deriv(node_timex_offset_seconds{job="node"}[10m])) > 0.01 or node_timex_sync_status{job="node"} == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} runs at a wrong rate or is not synchronized"
          runbook: docs/operations/runbook.md#raftwoodclockdrift
