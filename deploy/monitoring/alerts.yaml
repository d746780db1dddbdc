# Prometheus alerts for the members of a cluster. docs/operate/operations.md explains
# what to do about each. Load the file with rule_files in prometheus.yml.
groups:
  - name: balsa
    rules:
      - alert: BalsaNoLeader
        expr: sum by (job) (raft_leading) < 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The cluster has no leader and cannot accept writes.
      - alert: BalsaMemberDown
        expr: up{job=~".*balsa.*"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is unreachable."
      - alert: BalsaMemberDoesNotCount
        expr: raft_follower_counts == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Member {{ $labels.follower }} is down or has lost data. The cluster tolerates one failure fewer."
      - alert: BalsaDiskNotWritable
        expr: raft_disk_writable == 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: The disk of member {{ $labels.node_id }} is full or stalled.
      - alert: BalsaDiverged
        expr: raft_divergences_total > 0
        labels: {severity: critical}
        annotations:
          summary: Member {{ $labels.node_id }} has diverged from another member.
      - alert: BalsaSnapshotMergeFails
        expr: sum by (node_id, error_code) (increase(raft_snapshot_merge_failed_total[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Member {{ $labels.node_id }} cannot merge its snapshots: {{ $labels.error_code }}."
      - alert: BalsaQuotaNearlyReached
        expr: >-
          storage_quota_used_bytes / storage_quota_bytes > 0.85
          or storage_index_bytes / storage_index_quota_bytes > 0.85
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: The store of member {{ $labels.node_id }} has used more than 85% of its quota.
      - alert: BalsaNoSpace
        expr: storage_nospace > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Member {{ $labels.node_id }} rejects puts for lack of space.
      - alert: BalsaDamagedFiles
        expr: storage_damaged_files > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: Member {{ $labels.node_id }} cannot repair its damaged revision files.
      - alert: BalsaRequestsFail
        expr: >-
          sum by (node_id) (rate(http_requests_total{status=~"5.."}[5m]))
          / sum by (node_id) (rate(http_requests_total[5m])) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: More than 5% of the HTTP requests to member {{ $labels.node_id }} are failing.
      - alert: BalsaCertificateExpires
        expr: tls_certificate_expiry_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: The certificate of the {{ $labels.port }} port of member {{ $labels.node_id }} expires within two weeks.
