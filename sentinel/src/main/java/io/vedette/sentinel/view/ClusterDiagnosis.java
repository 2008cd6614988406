package io.vedette.sentinel.view;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.Notices;
import io.vedette.control.message.Outage;
import io.vedette.control.message.Role;
import io.vedette.protocol.health.CertificateRenewal;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCauses;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.status.MoveView;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.runtime.service.ProcessTitle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the list of problems that {@code status}, the dashboard and the metrics show. */
public final class ClusterDiagnosis {
  private final SentinelViews views;
  private final List<Problem> problems = new ArrayList<>();

  private ClusterDiagnosis(SentinelViews views) {
    this.views = views;
  }

  /**
   * Returns all problems of the cluster, causes first.
   *
   * @param selfReported the problems that the nodes and sentinels, including this one, report about
   *     themselves
   */
  public static List<Problem> of(
      SentinelViews views, BackupStatus backups, SiteStatus site, List<Problem> selfReported) {
    ClusterDiagnosis diagnosis = new ClusterDiagnosis(views);
    selfReported.stream().map(diagnosis::withProcessName).forEach(diagnosis.problems::add);
    diagnosis.checkRecovery();
    diagnosis.checkSentinels();
    views.processes().forEach(diagnosis::checkProcess);
    diagnosis.checkProxies();
    views.topology().shards().forEach(diagnosis::checkShard);
    views.moves().forEach(diagnosis::checkMove);
    diagnosis.addIfSet(ProblemCode.MISPLACED_KEYS, "", views.keyCheck().misplacedKeys());
    diagnosis.problems.addAll(views.zones().risks());
    diagnosis.checkBackupsAndSite(backups, site);
    List<Problem> all = diagnosis.problems;
    Predicate<Problem> isRedundant = it -> all.stream().anyMatch(other -> other.explains(it));
    return causes(views).link(all.stream().filter(isRedundant.negate()).toList());
  }

  private static ProblemCauses causes(SentinelViews views) {
    return new ProblemCauses(
        views.topology().shards().stream()
            .collect(
                Collectors.toMap(
                    Shard::name,
                    it -> views.copies(it.name()).stream().map(CopyView::node).toList())),
        names(views, Role.SENTINEL),
        names(views, Role.PROXY));
  }

  private static List<String> names(SentinelViews views, Role role) {
    return views.processes().stream()
        .filter(it -> it.role() == role)
        .map(ProcessView::name)
        .toList();
  }

  /** Returns the problems of this sentinel that the other sentinels cannot observe. */
  public static List<Problem> ofSelf(SentinelViews views, String name, Notices notices) {
    ClusterDiagnosis diagnosis = new ClusterDiagnosis(views);
    diagnosis.checkSelf(name);
    diagnosis.checkNotices(name, notices);
    return List.copyOf(diagnosis.problems);
  }

  private void checkSelf(String name) {
    if (views.topology().isNone()) {
      add(ProblemCode.NO_TOPOLOGY, name, name + " has no topology yet");
    }
    if (views.tiltMs() >= 0) {
      add(ProblemCode.SENTINEL_TILT, name, name + " is in TILT mode");
    }
    if (!views.diskStall().isEmpty()) {
      add(ProblemCode.SENTINEL_DISK_FAILED, name, name + " cannot vote: " + views.diskStall());
    } else if (views.slowDiskWriteMs() > 0) {
      add(
          ProblemCode.DISK_SLOW,
          name,
          "the disk of " + name + " is slow: a write took " + views.slowDiskWriteMs() + " ms");
    }
  }

  /** The control plane knows a refused process only by its address. */
  private Problem withProcessName(Problem problem) {
    return Stream.concat(
            views.processes().stream().map(it -> Map.entry(it.control(), it.name())),
            views.group().voters().stream().map(it -> Map.entry(it.control(), it.name())))
        .filter(it -> it.getKey().toString().equals(problem.subject()))
        .map(Map.Entry::getValue)
        .filter(name -> !name.isEmpty())
        .findFirst()
        .map(name -> problem.code().of(name, name + ": " + problem.cause(), problem.remedy()))
        .orElse(problem);
  }

  private void checkRecovery() {
    // A node's own report of its disk has the error, which its heartbeats lack.
    List<Problem> disks =
        problems.stream().filter(it -> it.code() == ProblemCode.DISK_FAILED).toList();
    views.recovery().findings().stream()
        .filter(it -> disks.stream().noneMatch(it::isSameAs))
        .filter(it -> it.code() != ProblemCode.REPLICA_SYNCING || !isNew(it.subject()))
        .forEach(problems::add);
    for (Shard shard : views.topology().shards()) {
      if (!shard.dataLoss().isEmpty()) {
        add(
            ProblemCode.DATA_LOSS,
            shard.name(),
            "data loss: " + shard.name() + ": " + shard.dataLoss());
      }
    }
  }

  private void checkSentinels() {
    GroupView group = views.group();
    problems.addAll(group.findings());
    group
        .warnings()
        .forEach(text -> problems.add(ProblemCode.CONFIGURATION.of(Problem.CLUSTER, text)));
    if (!views.topology().shards().isEmpty() && !views.quorum().isOk()) {
      add(ProblemCode.NO_QUORUM, Problem.CLUSTER, views.quorum().text());
    }
  }

  private void checkProcess(ProcessView process) {
    String name = process.name();
    String title = ProcessTitle.of(process.role().actorName(), name);
    if (!process.alive()) {
      add(
          ProblemCode.PROCESS_DOWN,
          name,
          title + " at " + process.endpoint().host() + " is not responding");
      return;
    }
    if (!isListed(ProblemCode.PROCESS_REFUSED, name)) {
      process
          .problem()
          .ifPresent(it -> add(ProblemCode.PROCESS_STUCK, name, title + ": " + it.reason()));
    }
    checkNotices(name, process.notices());
    process.notices().service().ongoing().ifPresent(this::reportOutage);
    if (process.notices().service().isPaused()) {
      problems.add(
          ProblemCode.WRITES_PAUSED.of(
              Problem.CLUSTER,
              "CLIENT PAUSE holds commands in the proxies",
              "wait, or send CLIENT UNPAUSE to a proxy"));
    }
  }

  private void reportOutage(Outage outage) {
    String symptom = outage.symptom() + (outage.error().isEmpty() ? "" : ": " + outage.error());
    if (outage.shards().size() == 1) {
      String shard = outage.shards().getFirst();
      add(ProblemCode.COMMANDS_FAILING, shard, shard + ": " + symptom);
    } else {
      add(ProblemCode.COMMANDS_FAILING, Problem.CLUSTER, symptom);
    }
  }

  private void checkNotices(String name, Notices notices) {
    notices
        .warnings()
        .forEach(text -> problems.add(ProblemCode.CONFIGURATION.of(name, name + " " + text)));
    notices
        .certificateDays()
        .ifPresent(days -> CertificateRenewal.check(name, days).ifPresent(problems::add));
  }

  private void checkProxies() {
    List<ProcessView> proxies =
        views.processes().stream().filter(it -> it.role() == Role.PROXY).toList();
    if (!proxies.isEmpty() && proxies.stream().noneMatch(ProcessView::alive)) {
      add(ProblemCode.NO_PROXY, Problem.CLUSTER, "no proxy is running");
    }
  }

  private void checkShard(Shard shard) {
    String name = shard.name();
    List<HealthReport> running =
        views.copies(name).stream()
            .filter(copy -> !copy.down())
            .flatMap(copy -> copy.report().stream())
            .toList();
    running.forEach(this::checkDiskLatency);
    Optional<HealthReport> master =
        running.stream().filter(copy -> copy.node().equals(shard.master())).findAny();
    String title = name + ": the master on " + shard.master();
    // After this sentinel starts, a copy is unknown until it reports or times out.
    if (views.copies(name).stream().limit(1).anyMatch(it -> !it.down() && it.report().isEmpty())) {
      return;
    }
    if (master.isEmpty()) {
      add(ProblemCode.NO_MASTER, name, title + " is down");
      return;
    }
    if (master.get().condition().hasOnlyReplicaLease()) {
      add(
          ProblemCode.NO_FAILOVER,
          name,
          name + " serves on a lease from its replicas, but cannot fail over");
    } else if (views.copies(name).getFirst().isLeaseOverdue()) {
      add(ProblemCode.WRITES_REFUSED, name, title + ProblemCauses.NO_LEASE);
    }
    List<CopyView> replicas = views.copies(name).stream().skip(1).toList();
    long expected = replicas.stream().filter(it -> !it.down() && !it.isLinkOverdue()).count();
    long linked = running.stream().filter(it -> it != master.get() && it.linkUp()).count();
    if (expected < Math.min(views.replicas(), isNew(name) ? replicas.size() : Integer.MAX_VALUE)) {
      add(
          ProblemCode.REPLICA_MISSING,
          name,
          name + ": " + linked + " of " + views.replicas() + " replicas in sync");
    }
  }

  /** Returns whether a reshard is still adding the copies of a shard that has no slots yet. */
  private boolean isNew(String shard) {
    return views.topology().shard(shard).filter(it -> it.slots().isEmpty()).isPresent()
        && views.moves().stream().anyMatch(it -> it.to().equals(shard));
  }

  private void checkDiskLatency(HealthReport copy) {
    if (copy.condition().disk() == DiskHealth.SLOW
        && !isListed(ProblemCode.DISK_FAILED, copy.node())) {
      add(
          ProblemCode.DISK_SLOW,
          copy.node(),
          "the disk of " + copy.node() + " is slow, or has failed recently");
    }
  }

  private void checkMove(MoveView view) {
    if (!view.trouble().isEmpty()) {
      add(
          ProblemCode.MIGRATION_STALLED,
          view.to(),
          "migration of slots " + view.slots() + " is stalled: " + view.trouble());
    }
  }

  /** Adds a problem of the whole cluster, unless the error is empty. */
  private void addIfSet(ProblemCode code, String prefix, String error) {
    if (!error.isEmpty()) {
      add(code, Problem.CLUSTER, prefix + error);
    }
  }

  private void checkBackupsAndSite(BackupStatus backups, SiteStatus site) {
    addIfSet(ProblemCode.BACKUP_FAILING, "backups are failing: ", backups.error());
    addIfSet(ProblemCode.STANDBY_FAILING, "the standby is failing: ", site.error());
    if (site.role() == SiteRole.FENCED) {
      add(
          ProblemCode.SITE_FENCED,
          Problem.CLUSTER,
          "another site was promoted, so this cluster refuses writes");
    }
    problems.addAll(site.health().problems());
    problems.addAll(site.health().warnings());
  }

  /** Adds a problem, unless an earlier check has found it. */
  private void add(ProblemCode code, String subject, String cause) {
    if (!isListed(code, subject)) {
      problems.add(code.of(subject, cause));
    }
  }

  private boolean isListed(ProblemCode code, String subject) {
    return problems.stream().anyMatch(it -> it.code() == code && it.subject().equals(subject));
  }
}
