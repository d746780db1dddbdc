# Tests of deploy/monitoring/alerts.yaml, for `promtool test rules`. Each lists all alerts that fire.
rule_files: [../../../deploy/monitoring/alerts.yaml]
evaluation_interval: 1m
tests:
  - name: all members are down
    interval: 1m
    input_series:
      - {series: 'up{job="balsa", instance="a"}', values: 1 1 0+0x9}
      - {series: 'up{job="balsa", instance="b"}', values: 1 1 0+0x9}
      - {series: 'balsa_build_info{job="balsa", instance="a"}', values: 1 1 stale}
      - {series: 'balsa_build_info{job="balsa", instance="b"}', values: 1 1 stale}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="BalsaAllMembersDown", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaMemberDown", job="balsa"}', value: 2}
  - name: all members have left service discovery, in a job of any name
    interval: 1m
    input_series:
      - {series: 'balsa_build_info{job="store", instance="a"}', values: 1 1 stale}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="BalsaAllMembersDown", job="store"}', value: 1}
  - name: no member has ever started
    interval: 1m
    input_series:
      - {series: 'up{job="balsa", instance="a"}', values: 0+0x9}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="BalsaAllMembersDown", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaMemberDown", job="balsa"}', value: 1}
  - name: one member is down
    interval: 1m
    input_series:
      - {series: 'up{job="balsa", instance="a"}', values: 1x9}
      - {series: 'balsa_build_info{job="balsa", instance="a"}', values: 1x9}
      - {series: 'up{job="balsa", instance="b"}', values: 0+0x9}
      - {series: 'balsa_health_from_leader{job="balsa", instance="a"}', values: 1x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="member_unreachable"}', values: 1x9}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="BalsaMemberDoesNotCount", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaMemberDown", job="balsa"}', value: 1}
  - name: one cluster has lost its quorum, and another has not
    interval: 1m
    input_series:
      - {series: 'balsa_health_status{job="balsa", instance="a", status="unavailable"}', values: 1x9}
      - {series: 'balsa_health_status{job="balsa", instance="b", status="unavailable"}', values: 1x9}
      - {series: 'balsa_health_status{job="other", instance="c", status="unavailable"}', values: 0+0x9}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="BalsaUnavailable", job="balsa"}', value: 1}
  - name: the view of a member that is cut off does not count
    interval: 1m
    input_series:
      - {series: 'balsa_health_status{job="balsa", instance="a", status="unavailable"}', values: 1x9}
      - {series: 'balsa_health_status{job="balsa", instance="b", status="unavailable"}', values: 0+0x9}
      - {series: 'balsa_health_from_leader{job="balsa", instance="a"}', values: 0+0x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="member_unreachable"}', values: 2x9}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
  - name: an election is no outage
    interval: 1m
    input_series:
      - {series: 'balsa_health_status{job="balsa", instance="a", status="unavailable"}', values: 0 1 0+0x9}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
  - name: a member is isolated
    interval: 1m
    input_series:
      - {series: 'balsa_health_from_leader{job="balsa", instance="a"}', values: 1x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="member_isolated"}', values: 1x9}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="BalsaMemberDoesNotCount", job="balsa"}', value: 1}
  - name: each problem fires its alert, and ends it
    interval: 1m
    input_series:
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="no_space"}', values: 1x70 0+0x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="members_diverged"}', values: 1x70 0+0x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="disk_not_writable"}', values: 1x70 0+0x9}
      - {series: 'balsa_health_member_slow{job="balsa", instance="a", problem="Member 2 has a slow disk"}', values: 1x70 0+0x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="files_damaged"}', values: 1x70 0+0x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="quota_nearly_reached"}', values: 1x70 0+0x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="disk_nearly_full"}', values: 1x70 0+0x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="backup_overdue"}', values: 1x70 0+0x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="backup_forked"}', values: 1x70 0+0x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="certificate_expiring"}', values: 1x70 0+0x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="clock_skew"}', values: 1x70 0+0x9}
      - {series: 'balsa_health_problems{job="balsa", instance="a", kind="mixed_versions"}', values: 1x70 0+0x9}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="BalsaNoSpace", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaDiverged", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaDiskNotWritable", job="balsa"}', value: 1}
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="BalsaNoSpace", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaDiverged", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaDiskNotWritable", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaMemberSlow", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaDamagedFiles", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaQuotaNearlyReached", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaDiskNearlyFull", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaBackupOverdue", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaBackupAtRisk", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaCertificateExpires", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaClockSkew", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaMembersDiffer", job="balsa"}', value: 1}
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 75m
        exp_samples: []
  - name: merges and requests fail
    interval: 1m
    input_series:
      - {series: 'raft_snapshot_merge_failed_total{job="balsa", instance="a", error_code="IO"}', values: 0+1x20}
      - {series: 'http_requests_total{job="balsa", instance="a", status="200"}', values: 0+90x20}
      - {series: 'http_requests_total{job="balsa", instance="a", status="503"}', values: 0+10x20}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="BalsaSnapshotMergeFails", job="balsa"}', value: 1}
          - {labels: '{alertname="BalsaRequestsFail", job="balsa"}', value: 1}
