# promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 10s
tests:
  - interval: 1m
    input_series:
      - {series: 'vedette_tls_certificate_days_left{job="vedette", instance="old"}', values: '12x5'}
      - {series: 'vedette_tls_certificate_days_left{job="vedette", instance="new"}', values: '800x5'}
    alert_rule_test:
      - alertname: VedetteCertificateExpires
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette, instance: old}
            exp_annotations:
              summary: 'The TLS certificate or CA of old has 12 days left'
              description: 'Clients and replicas cannot connect after it expires. See "Renewing certificates" in docs/SECURITY.md.'
  - interval: 10s
    input_series:
      - {series: 'up{job="vedette", instance="a"}', values: '1x12 0x12'}
      - {series: 'redis_sentinel_master_status{master_name="shard-0", instance="a"}', values: '1x12 0x12'}
      - {series: 'redis_sentinel_master_status{master_name="shard-0", instance="b"}', values: '1x12 0x12'}
      - {series: 'vedette_accepts_writes{job="vedette", shard="shard-0", instance="a"}', values: '1x24'}
      - {series: 'vedette_accepts_writes{job="vedette", shard="shard-0", instance="b"}', values: '0x24'}
      - {series: 'vedette_process_hangs{role="node", name="node-1", instance="a"}', values: '0x12 1x12'}
    alert_rule_test:
      - {alertname: VedetteProcessDown, eval_time: 1m}
      - {alertname: VedetteShardWithoutMaster, eval_time: 1m}
      - {alertname: VedetteWritesRefused, eval_time: 3m}
      - {alertname: VedetteProcessHangs, eval_time: 1m}
      - alertname: VedetteProcessHangs
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, role: node, name: node-1}
            exp_annotations:
              summary: A thread of node node-1 is stuck
              description: 'The process log shows where the thread is stuck. Restart the process if no supervisor does.'
      - alertname: VedetteProcessDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette, instance: a}
            exp_annotations:
              summary: a is down
              description: 'Prometheus cannot scrape the process. Check its log, and restart it with "vedette up" or "systemctl start".'
      - alertname: VedetteShardWithoutMaster
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, master_name: shard-0}
            exp_annotations:
              summary: shard-0 has no master
              description: 'The shard cannot accept writes, and the sentinels have not promoted a replica yet. Run SENTINEL CKQUORUM and check the sentinel logs.'
  - interval: 10s
    input_series:
      - {series: 'redis_memory_used_bytes{job="vedette", instance="a", shard="shard-0"}', values: '50x60'}
      - {series: 'redis_memory_used_bytes{job="vedette", instance="a", shard="shard-1"}', values: '47x60'}
      - {series: 'redis_memory_max_bytes{job="vedette", instance="a"}', values: '100x60'}
      - {series: 'redis_memory_used_bytes{job="vedette", instance="b"}', values: '97x60'}
      - {series: 'redis_memory_max_bytes{job="vedette", instance="b"}', values: '0x60'}
      - {series: 'redis_memory_used_bytes{job="vedette", instance="c"}', values: '96x60'}
      - {series: 'redis_memory_max_bytes{job="vedette", instance="c"}', values: '0x60'}
      - {series: 'vedette_memory_limit_bytes{job="vedette", instance="c"}', values: '100x60'}
      - {series: 'redis_aof_delayed_fsync{job="vedette", instance="b"}', values: '0x30 1x30'}
      - {series: 'vedette_confirm_master_alone{job="vedette", instance="b", shard="shard-0"}', values: '1x60'}
      - {series: 'vedette_confirm_fallback_active{job="vedette", instance="b", shard="shard-0"}', values: '0x30 1x30'}
      - {series: 'vedette_lost_writes_total{job="vedette", instance="b", shard="shard-0"}', values: '0x30 7x30'}
      - {series: 'vedette_lost_writes_total{job="vedette", instance="a", shard="shard-0"}', values: '0x60'}
    alert_rule_test:
      - alertname: VedetteMemoryFull
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette, instance: a}
            exp_annotations:
              summary: a uses 97% of its memory limit
              description: 'At the limit, keys are evicted or writes are rejected, depending on maxmemory-policy. This is normal for a cache.'
          - exp_labels: {severity: warning, job: vedette, instance: c}
            exp_annotations:
              summary: c uses 96% of its memory limit
              description: 'At the limit, keys are evicted or writes are rejected, depending on maxmemory-policy. This is normal for a cache.'
      - alertname: VedetteWritesLessSafe
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: vedette, instance: b, shard: shard-0}
            exp_annotations:
              summary: b confirms writes to shard-0 with a weaker policy than requested
              description: 'confirm-fallback is in effect, so acknowledged writes can be lost. Restore the missing replicas, or check for slow disks.'
      - alertname: VedetteNoRedundancy
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: vedette, instance: b, shard: shard-0}
            exp_annotations:
              summary: Only b has the latest writes to shard-0
              description: 'All replicas are out of sync, so none can replace this master. Start or replace them.'
      - alertname: VedetteWritesLost
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette, instance: b, shard: shard-0}
            exp_annotations:
              summary: A failover of shard-0 lost writes from b
              description: 'On that host, run "vedette lost-writes show" to inspect the writes and "vedette lost-writes replay" to restore them.'
      - alertname: VedetteDiskSlow
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette, instance: b}
            exp_annotations:
              summary: Writes on b waited for the disk
              description: An fsync took longer than two seconds.
  - interval: 10s
    input_series:
      - {series: 'vedette_proxy_command_duration_seconds_bucket{job="vedette", instance="p", family="string", le="0.1"}', values: '0+90x60'}
      - {series: 'vedette_proxy_command_duration_seconds_bucket{job="vedette", instance="p", family="string", le="0.5"}', values: '0+100x60'}
      - {series: 'vedette_proxy_command_duration_seconds_bucket{job="vedette", instance="p", family="string", le="+Inf"}', values: '0+100x60'}
      - {series: 'vedette_proxy_command_duration_seconds_bucket{job="vedette", instance="q", family="string", le="0.1"}', values: '0+100x60'}
      - {series: 'vedette_proxy_command_duration_seconds_bucket{job="vedette", instance="q", family="string", le="+Inf"}', values: '0+100x60'}
    alert_rule_test:
      - alertname: VedetteClientsWait
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette, instance: p}
            exp_annotations:
              summary: 'p99 command latency on p is 460ms'
              description: 'A slow command blocks all other commands on its shard. Check the slow log on the dashboard of any process, then check for host or network overload.'
  - interval: 1m
    input_series:
      - {series: 'vedette_zone_shards_at_risk{job="vedette", instance="s", availability_zone="a"}', values: '4x20'}
      - {series: 'vedette_zone_shards_at_risk{job="vedette", instance="t", availability_zone="a"}', values: '4x20'}
      - {series: 'vedette_zone_shards_at_risk{job="vedette", instance="s", availability_zone="b"}', values: '4x5 0x15'}
      - {series: 'vedette_zone_quorum_at_risk{job="vedette", instance="s", availability_zone="a"}', values: '0x20'}
      - {series: 'vedette_zone_quorum_at_risk{job="vedette", instance="s", availability_zone="b"}', values: '1x20'}
    alert_rule_test:
      - alertname: VedetteZoneHoldsData
        eval_time: 18m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette, availability_zone: a}
            exp_annotations:
              summary: The loss of zone a could lose data of 4 shards
              description: 'Fewer than half of their copies run in other zones. Restore stopped nodes, or add nodes until three zones have some.'
      - alertname: VedetteZoneHoldsQuorum
        eval_time: 18m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette, availability_zone: b}
            exp_annotations:
              summary: The loss of zone b would stop all writes
              description: 'Too few sentinels run in other zones for a quorum. Restore stopped sentinels, or spread them over three zones.'
  - interval: 1m
    input_series:
      - {series: 'vedette_backup_enabled{job="vedette", instance="s"}', values: '1x90'}
      - {series: 'vedette_backup_enabled{job="healthy", instance="s"}', values: '1x90'}
      - {series: 'vedette_backup_failing{job="vedette", instance="s"}', values: '1x90'}
      - {series: 'vedette_backup_failing{job="healthy", instance="s"}', values: '0x90'}
      - {series: 'vedette_backup_interval_seconds{job="vedette", instance="s"}', values: '600x90'}
      - {series: 'vedette_backup_interval_seconds{job="healthy", instance="s"}', values: '600x90'}
      - {series: 'vedette_backup_age_seconds{job="vedette", instance="s"}', values: '1200+60x90'}
      - {series: 'vedette_backup_age_seconds{job="healthy", instance="s"}', values: '300x90'}
      - {series: 'vedette_backup_retention_pending{job="vedette", instance="s"}', values: '1x90'}
      - {series: 'vedette_backup_retention_pending{job="healthy", instance="s"}', values: '0x90'}
      - {series: 'vedette_backup_archive_enabled{job="vedette", instance="s"}', values: '1x90'}
      - {series: 'vedette_backup_archive_enabled{job="healthy", instance="s"}', values: '1x90'}
      - {series: 'vedette_backup_archive_lag_seconds{job="vedette", instance="s"}', values: '-1x90'}
      - {series: 'vedette_backup_archive_lag_seconds{job="healthy", instance="s"}', values: '2x90'}
      - {series: 'vedette_backup_archive_gaps_total{job="vedette", instance="s"}', values: '0x60 1x30'}
      - {series: 'vedette_backup_archive_gaps_total{job="healthy", instance="s"}', values: '0x90'}
    alert_rule_test:
      - alertname: VedetteBackupFailing
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette}
            exp_annotations:
              summary: 'Scheduled backups or archiving are failing'
              description: 'Run "vedette status" to see the error.'
      - alertname: VedetteBackupOverdue
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: critical, job: vedette}
            exp_annotations:
              summary: 'There is no good backup from the last two intervals'
              description: 'Run "vedette status". If it shows no error, the destination hangs or a backup takes longer than backup-interval.'
      - alertname: VedetteRetentionShortened
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette}
            exp_annotations:
              summary: 'A shortened backup-retention or a clock jump is about to delete backups'
              description: 'Run "vedette status" to see what will be deleted and when. If it is a mistake, raise backup-retention or correct the clock.'
      - alertname: VedetteArchiveLags
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette}
            exp_annotations:
              summary: 'The archive is more than a minute behind'
              description: 'Recent writes cannot be restored. Check the speed of the destination and the log of the sentinel that runs the backups.'
      - alertname: VedetteArchiveGap
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette}
            exp_annotations:
              summary: 'The archive has a new gap'
              description: 'Times within the gap cannot be restored. Check the destination, and consider a larger repl-backlog-size.'
  - name: a standby may refuse writes, but must keep up
    interval: 1m
    input_series:
      - {series: 'vedette_accepts_writes{job="vedette", database="delayed", shard="shard-0", instance="a"}', values: '0x10'}
      - {series: 'vedette_site_standby{job="vedette", database="delayed", instance="b"}', values: '1x10'}
      - {series: 'vedette_site_lag_seconds{job="vedette", database="delayed", instance="b"}', values: '3603x10'}
      - {series: 'vedette_site_delay_seconds{job="vedette", database="delayed", instance="b"}', values: '3600x10'}
      - {series: 'vedette_site_standby{job="vedette", database="behind", instance="c"}', values: '1x10'}
      - {series: 'vedette_site_lag_seconds{job="vedette", database="behind", instance="c"}', values: '3+60x10'}
      - {series: 'vedette_site_delay_seconds{job="vedette", database="behind", instance="c"}', values: '0x10'}
      - {series: 'vedette_site_standby{job="vedette", database="replaced", instance="d"}', values: '0x10'}
      - {series: 'vedette_site_lag_seconds{job="vedette", database="replaced", instance="d"}', values: '-1x10'}
      - {series: 'vedette_site_primary_missing{job="vedette", database="behind", instance="c"}', values: '1x10'}
      - {series: 'vedette_site_takeover_blocked{job="vedette", database="delayed", instance="b"}', values: '1x10'}
      - {series: 'vedette_site_fenced{job="vedette", database="replaced", instance="d"}', values: '1x10'}
    alert_rule_test:
      - {alertname: VedetteWritesRefused, eval_time: 9m, exp_alerts: []}
      - alertname: VedetteStandbyLags
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette, database: behind}
            exp_annotations:
              summary: 'The standby is more than a minute behind'
              description: 'A promotion could be slow or lose many writes. Run "vedette status" on both sites.'
      - alertname: VedetteNoPrimary
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: critical, job: vedette, database: behind}
            exp_annotations:
              summary: 'No primary writes the archive of this standby'
              description: 'Run "vedette status" on both sites. If the primary is lost, run "vedette standby promote".'
      - alertname: VedetteStandbyCannotTakeOver
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette, database: delayed}
            exp_annotations:
              summary: 'The standby cannot take over'
              description: 'As a primary, it would evict keys or refuse writes. Run "vedette status" on the standby.'
      - alertname: VedetteSiteFenced
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: warning, job: vedette, database: replaced}
            exp_annotations:
              summary: 'Another site has replaced this primary'
              description: 'Direct the clients to the promoted site, and run "vedette standby rejoin" against this one.'
  - name: databases do not hide each other
    interval: 1m
    input_series:
      - {series: 'up{job="vedette", database="healthy", instance="a"}', values: '1x10'}
      - {series: 'vedette_accepts_writes{job="vedette", database="healthy", shard="shard-0", instance="a"}', values: '1x10'}
      - {series: 'up{job="vedette", database="full", instance="b"}', values: '1x10'}
      - {series: 'vedette_accepts_writes{job="vedette", database="full", shard="shard-0", instance="b"}', values: '1 0x9'}
      - {series: 'up{job="vedette", database="down", instance="c"}', values: '1 0x9'}
      - {series: 'up{job="vedette", database="only-a-proxy", instance="d"}', values: '1x10'}
      - {series: 'vedette_accepts_writes{job="vedette", database="only-a-proxy", shard="shard-0", instance="e"}', values: '1 stale'}
    promql_expr_test:
      - expr: count by (alertname, database) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="VedetteWritesRefused", database="full"}', value: 1}
          - {labels: '{alertname="VedetteDatabaseDown", database="down"}', value: 1}
          - {labels: '{alertname="VedetteShardDown", database="only-a-proxy"}', value: 1}
  - name: all targets are gone
    interval: 1m
    input_series:
      - {series: 'up{job="vedette", instance="a"}', values: '1 1 stale'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{severity="critical", alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="VedetteDatabaseDown"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'vedette_problem{job="vedette", instance="a", code="no-quorum"}', values: '0x9'}
      - {series: 'vedette_problem{job="vedette", instance="a", code="disk-slow", subject="node-1"}', values: '1x9'}
      - {series: 'vedette_problem{job="vedette", instance="a", code="no-majority", subject="shard-0"}', values: '1x9'}
      - {series: 'vedette_problem{job="vedette", instance="b", code="no-quorum", subject="cluster"}', values: '1x9'}
      - {series: 'vedette_problem{job="vedette", instance="b", code="no-majority", subject="shard-1"}', values: '1x9'}
    alert_rule_test:
      - {alertname: VedetteProblem, eval_time: 2m}
      - alertname: VedetteProblem
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, code: disk-slow, subject: node-1}
            exp_annotations:
              summary: node-1 has the problem disk-slow
              description: 'Run "vedette status" for the cause and the remedy, or look up the code in docs/RUNBOOK.md.'
      - alertname: VedetteCriticalProblem
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, code: no-majority, subject: shard-0}
            exp_annotations:
              summary: shard-0 has the problem no-majority
              description: 'Run "vedette status" for the cause and the remedy, or look up the code in docs/RUNBOOK.md.'

  - name: a disk is short of space only if a snapshot may not fit or it fills within an hour
    interval: 1m
    input_series:
      - {series: 'vedette_disk_free_bytes{instance="a"}', values: '100x9'}
      - {series: 'vedette_disk_needed_bytes{instance="a"}', values: '50x9'}
      - {series: 'vedette_disk_hourly_loss_bytes{instance="a"}', values: '90x4 110x4'}
    alert_rule_test:
      - {alertname: VedetteDiskSpaceLow, eval_time: 4m}
      - alertname: VedetteDiskSpaceLow
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: The disk of a is running out of space
              description: The next rewrite or snapshot may not fit, or the disk will be full within an hour. Free space, or enlarge the disk.
