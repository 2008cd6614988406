# Prometheus alerting rules. They assume that the scrape job for Vedette is named "vedette". If the job has several
# databases, the targets of each need their own value of the label "database".
groups:
  - name: vedette
    rules:
      - alert: VedetteProcessDown
        expr: up{job="vedette"} == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} is down'
          description: 'Prometheus cannot scrape the process. Check its log, and restart it with "vedette up" or "systemctl start".'
      - alert: VedetteDatabaseDown
        expr: max by (database) (up{job="vedette"}) == 0 or absent(up{job="vedette"})
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: 'No process of the database responds'
          description: 'All processes are down or gone, or Prometheus cannot reach them. The other alerts have no data.'
      - alert: VedetteShardDown
        expr: max by (database, shard) (max_over_time(vedette_accepts_writes{job="vedette"}[1d])) and on (database) (count by (database) (up{job="vedette"}) unless on (database) vedette_accepts_writes{job="vedette"})
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: 'No node reports a copy of {{ $labels.shard }}'
          description: 'All nodes are down or hang. Restart them.'
      - alert: VedetteProcessHangs
        expr: max by (database, role, name) (vedette_process_hangs) == 1
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: 'A thread of {{ $labels.role }} {{ $labels.name }} is stuck'
          description: 'The process log shows where the thread is stuck. Restart the process if no supervisor does.'
      - alert: VedetteShardWithoutMaster
        expr: max by (database, master_name) (redis_sentinel_master_status) == 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.master_name }} has no master'
          description: 'The shard cannot accept writes, and the sentinels have not promoted a replica yet. Run SENTINEL CKQUORUM and check the sentinel logs.'
      - alert: VedetteWritesRefused
        expr: max by (database, shard) (vedette_accepts_writes{job="vedette"}) == 0 unless on (database) vedette_site_standby{job="vedette"} == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: 'No copy of {{ $labels.shard }} accepts writes'
          description: 'The error reply to a write gives the reason: an expired lease, a disk failure, too few replicas, or maxmemory.'
      - alert: VedetteNoQuorum
        expr: max by (database, master_name) (redis_sentinel_master_ckquorum_status) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: 'Too few sentinels to fail over {{ $labels.master_name }}'
          description: 'Restart the sentinels that are down. Until then, the failure of any copy stops its shard.'
      - alert: VedetteNoFailover
        expr: max by (database, shard) (vedette_replica_lease{job="vedette"}) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.shard }} serves without the sentinels, and cannot fail over'
          description: 'Start the sentinels, or repair their network. Until then, do not restart a node: the shard stops if any of its copies stops.'
      - alert: VedetteNoProxy
        expr: max by (database) (vedette_process_up{job="vedette", role="proxy"}) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: No proxy is running
          description: 'Clients of the proxies cannot connect. Start a proxy, or run "vedette leave" for those that are gone for good.'
      - alert: VedetteReplicaMissing
        expr: max by (database, master_name) (redis_sentinel_master_ok_slaves) < max by (database, master_name) (redis_sentinel_master_slaves)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.master_name }} is missing a replica'
          description: 'A replica is down or disconnected from its master. Check the log of its node.'
      - alert: VedetteReplicaLags
        expr: vedette_replica_lag_bytes > 64e6 or redis_connected_slave_lag_seconds > 10
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Replica {{ $labels.slave_ip }}:{{ $labels.slave_port }} is lagging'
          description: 'The network, disk or CPU of the replica cannot keep up with the write rate.'
      - alert: VedetteWritesLessSafe
        expr: vedette_confirm_fallback_active > 0 or increase(vedette_confirm_fallbacks_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} confirms writes to {{ $labels.shard }} with a weaker policy than requested'
          description: 'confirm-fallback is in effect, so acknowledged writes can be lost. Restore the missing replicas, or check for slow disks.'
      - alert: VedetteNoRedundancy
        expr: vedette_confirm_master_alone > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Only {{ $labels.instance }} has the latest writes to {{ $labels.shard }}'
          description: 'All replicas are out of sync, so none can replace this master. Start or replace them.'
      - alert: VedetteWritesLost
        expr: increase(vedette_lost_writes_total[1h]) > 0 or increase(vedette_lost_writes_missing_bytes_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: 'A failover of {{ $labels.shard }} lost writes from {{ $labels.instance }}'
          description: 'On that host, run "vedette lost-writes show" to inspect the writes and "vedette lost-writes replay" to restore them.'
      - alert: VedetteMemoryFull
        expr: sum by (job, instance) (redis_memory_used_bytes) / on (job, instance) (vedette_memory_limit_bytes or redis_memory_max_bytes > 0) > 0.95
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory limit'
          description: 'At the limit, keys are evicted or writes are rejected, depending on maxmemory-policy. This is normal for a cache.'
      - alert: VedetteDiskFails
        expr: vedette_disk_failed == 1 or redis_aof_last_write_status == 0 or redis_rdb_last_bgsave_status == 0
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} cannot write to its disk'
          description: 'The disk hangs, is full or fails. A master hands over if a replica has a working disk, and otherwise rejects writes. See the log.'
      - alert: VedetteDiskSpaceLow
        expr: vedette_disk_free_bytes < vedette_disk_needed_bytes or vedette_disk_free_bytes < vedette_disk_hourly_loss_bytes
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'The disk of {{ $labels.instance }} is running out of space'
          description: 'The next rewrite or snapshot may not fit, or the disk will be full within an hour. Free space, or enlarge the disk.'
      - alert: VedetteDiskSlow
        expr: increase(redis_aof_delayed_fsync[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: 'Writes on {{ $labels.instance }} waited for the disk'
          description: 'An fsync took longer than two seconds.'
      - alert: VedetteZoneHoldsData
        expr: max by (job, database, availability_zone) (vedette_zone_shards_at_risk) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The loss of zone {{ $labels.availability_zone }} could lose data of {{ $value }} shards'
          description: 'Fewer than half of their copies run in other zones. Restore stopped nodes, or add nodes until three zones have some.'
      - alert: VedetteZoneHoldsQuorum
        expr: max by (job, database, availability_zone) (vedette_zone_quorum_at_risk) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The loss of zone {{ $labels.availability_zone }} would stop all writes'
          description: 'Too few sentinels run in other zones for a quorum. Restore stopped sentinels, or spread them over three zones.'
      - alert: VedetteBackupFailing
        expr: max by (job, database) (vedette_backup_failing) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Scheduled backups or archiving are failing'
          description: 'Run "vedette status" to see the error.'
      - alert: VedetteBackupOverdue
        expr: max by (job, database) (vedette_backup_age_seconds) > 2 * max by (job, database) (vedette_backup_interval_seconds > 0) or (max by (job, database) (vedette_backup_age_seconds) == -1 and max by (job, database) (vedette_backup_enabled) == 1)
        for: 1h
        labels: {severity: critical}
        annotations:
          summary: 'There is no good backup from the last two intervals'
          description: 'Run "vedette status". If it shows no error, the destination hangs or a backup takes longer than backup-interval.'
      - alert: VedetteRetentionShortened
        expr: max by (job, database) (vedette_backup_retention_pending) == 1
        labels: {severity: warning}
        annotations:
          summary: 'A shortened backup-retention or a clock jump is about to delete backups'
          description: 'Run "vedette status" to see what will be deleted and when. If it is a mistake, raise backup-retention or correct the clock.'
      - alert: VedetteArchiveLags
        expr: max by (job, database) (vedette_backup_archive_lag_seconds) > 60 or (max by (job, database) (vedette_backup_archive_lag_seconds) == -1 and max by (job, database) (vedette_backup_archive_enabled) == 1)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The archive is more than a minute behind'
          description: 'Recent writes cannot be restored. Check the speed of the destination and the log of the sentinel that runs the backups.'
      - alert: VedetteArchiveGap
        expr: max by (job, database) (increase(vedette_backup_archive_gaps_total[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: 'The archive has a new gap'
          description: 'Times within the gap cannot be restored. Check the destination, and consider a larger repl-backlog-size.'
      - alert: VedetteStandbyLags
        expr: max by (job, database) (vedette_site_lag_seconds - vedette_site_delay_seconds) > 60 or (max by (job, database) (vedette_site_lag_seconds) == -1 and max by (job, database) (vedette_site_standby) == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The standby is more than a minute behind'
          description: 'A promotion could be slow or lose many writes. Run "vedette status" on both sites.'
      - alert: VedetteNoPrimary
        expr: max by (job, database) (vedette_site_primary_missing) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: 'No primary writes the archive of this standby'
          description: 'Run "vedette status" on both sites. If the primary is lost, run "vedette standby promote".'
      - alert: VedetteStandbyCannotTakeOver
        expr: max by (job, database) (vedette_site_takeover_blocked) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The standby cannot take over'
          description: 'As a primary, it would evict keys or refuse writes. Run "vedette status" on the standby.'
      - alert: VedetteSiteFenced
        expr: max by (job, database) (vedette_site_fenced) == 1
        labels: {severity: warning}
        annotations:
          summary: 'Another site has replaced this primary'
          description: 'Direct the clients to the promoted site, and run "vedette standby rejoin" against this one.'
      - alert: VedetteCertificateExpires
        expr: vedette_tls_certificate_days_left < 30
        labels: {severity: warning}
        annotations:
          summary: 'The TLS certificate or CA of {{ $labels.instance }} has {{ $value | printf "%.0f" }} days left'
          description: 'Clients and replicas cannot connect after it expires. See "Renewing certificates" in docs/SECURITY.md.'
      - alert: VedetteMastersChange
        expr: sum by (database) (increase(vedette_sentinel_failovers_led_total[10m])) > 3
        labels: {severity: warning}
        annotations:
          summary: 'More than three failovers in ten minutes'
          description: 'The hosts or the network are overloaded, or down-after-milliseconds is too low.'
      - alert: VedetteClientsWait
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(vedette_proxy_command_duration_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'p99 command latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}'
          description: 'A slow command blocks all other commands on its shard. Check the slow log on the dashboard of any process, then check for host or network overload.'
      - alert: VedetteClientsFull
        expr: redis_connected_clients / redis_config_maxclients > 0.9 or vedette_proxy_connected_clients / vedette_proxy_max_clients > 0.9
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} is at {{ $value | humanizePercentage }} of its client limit'
          description: 'Connections above the limit are rejected. Raise maxclients, or look for connection leaks.'
      - alert: VedettePauses
        expr: sum by (job, instance) (rate(jvm_gc_collection_seconds_sum{job="vedette", gc!~".*Cycles"}[5m])) > 0.01
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} spends more than 1% of its time in garbage collection pauses'
          description: 'The heap is too small for the live data. See "Memory" in docs/CONFIGURATION.md.'
      # These cover the problems that have no rule above. They ignore a sentinel that is cut off from the others.
      - alert: VedetteCriticalProblem
        expr: max by (database, code, subject) (vedette_problem{job="vedette", code=~"copies-differ|sentinel-disk-failed|certificate-expired|script-timeout|script-busy|no-topology|election-blocked|master-cut-off|no-majority|too-few-copies|commands-failing"} == 1 unless on (database, instance) vedette_problem{job="vedette", code="no-quorum"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.subject }} has the problem {{ $labels.code }}'
          description: 'Run "vedette status" for the cause and the remedy, or look up the code in docs/RUNBOOK.md.'
      - alert: VedetteProblem
        expr: max by (database, code, subject) (vedette_problem{job="vedette", code=~"files-damaged|save-failed|process-refused|writes-paused|disk-slow|replica-excluded|sentinel-joining|sentinel-cpu-limit|misplaced-keys|migration-stalled|data-loss|settings-differ"} == 1 unless on (database, instance) vedette_problem{job="vedette", code="no-quorum"} == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.subject }} has the problem {{ $labels.code }}'
          description: 'Run "vedette status" for the cause and the remedy, or look up the code in docs/RUNBOOK.md.'
