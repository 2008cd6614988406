package io.vedette.sentinel;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import io.netty.channel.EventLoop;
import io.vedette.backup.schedule.BackupStatus;
import io.vedette.control.BackupQueries;
import io.vedette.control.message.Notices;
import io.vedette.control.state.FailedSaves;
import io.vedette.control.wire.ControlTransport;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemQuery;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.process.BackgroundThreads;
import io.vedette.runtime.process.CpuQuota;
import io.vedette.sentinel.api.CopyQuery;
import io.vedette.sentinel.api.FailoverResult;
import io.vedette.sentinel.api.SentinelControl;
import io.vedette.sentinel.backup.BackupConfig;
import io.vedette.sentinel.backup.BackupSupervisor;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.sentinel.history.ChangeHistory;
import io.vedette.sentinel.history.HistoryEntry;
import io.vedette.sentinel.monitor.LivenessEnd;
import io.vedette.sentinel.view.SentinelViews;
import io.vedette.transport.Transport;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Forwards API requests and {@link LivenessConnection} events to {@link SentinelActor}.
 * Thread-safe.
 */
final class SentinelControlAdapter implements SentinelControl, LivenessConnection.Listener {
  /**
   * The timeout of requests to the actor. The actor answers every request while it runs, so this
   * only has to outlast a process pause.
   */
  private static final Duration ASK_TIMEOUT = Duration.ofHours(1);

  private final ActorRef<SentinelActor.Command> sentinel;
  private final ActorSystem<?> system;
  private final ControlTransport wire;
  private final EventLoop loop;
  private final Transport transport;
  private final String copiesPassword;
  private final BackupSupervisor backups;
  private final ProblemCollector problems;
  private final ChangeHistory history;
  private final DatabaseDefaultUser defaultUser;

  /**
   * @param loop the event loop for connections to shard copies; must belong to the transport
   * @param copiesPassword the password for copies if the cluster has no secret; empty for none
   */
  SentinelControlAdapter(
      ActorRef<SentinelActor.Command> sentinel,
      ActorSystem<?> system,
      ControlTransport wire,
      EventLoop loop,
      Transport transport,
      String copiesPassword,
      BackupSupervisor backups,
      SentinelConfig config,
      ChangeHistory history,
      DatabaseDefaultUser defaultUser) {
    this.defaultUser = defaultUser;
    this.sentinel = sentinel;
    this.system = system;
    this.wire = wire;
    this.loop = loop;
    this.transport = transport;
    this.copiesPassword = copiesPassword;
    this.backups = backups;
    this.history = history;
    this.problems = new ProblemCollector(this, config, wire);
    wire.queries().answer(ProblemQuery.SUBJECT, _ -> encodeOwnProblems(config.name()));
  }

  private CompletableFuture<String> encodeOwnProblems(String name) {
    Notices notices = Notices.ofProcess(backupConfig().warnings());
    CompletableFuture<List<Problem>> found = new CompletableFuture<>();
    this.<List<Problem>>ask(
        replyTo -> new SentinelActor.GetOwnProblems(name, notices, replyTo), found::complete);
    FailedSaves failedSaves = FailedSaves.ofMember();
    return found.thenApplyAsync(
        own -> failedSaves.encodeWith(name, CpuLimitCheck.addTo(own, name, CpuQuota.ofProcess())),
        BackgroundThreads.EXECUTOR);
  }

  @Override
  public CompletableFuture<List<Problem>> problems(SentinelViews views) {
    return problems.collect(views);
  }

  @Override
  public CompletableFuture<List<String>> faultTolerance(SentinelViews views) {
    return problems.faultTolerance(views);
  }

  @Override
  public List<HistoryEntry> history() {
    return history.entries();
  }

  @Override
  public BackupConfig backupConfig() {
    return backups.settings();
  }

  @Override
  public BackupStatus backupStatus() {
    return backups.status();
  }

  @Override
  public SiteStatus siteStatus() {
    return backups.siteStatus();
  }

  @Override
  public Refusal requestSite(SiteRequest request) {
    return backups.requestSite(request);
  }

  @Override
  public void queryCopy(
      Endpoint copy,
      DatabaseCheck database,
      int protocol,
      byte[] command,
      Consumer<byte[]> answer) {
    ByteArrayOutputStream commands = new ByteArrayOutputStream();
    int repliesBefore = 0;
    if (database.isRequired()) {
      commands.writeBytes(CommandText.of(database.command()));
      repliesBefore++;
    }
    String password = wire.loginPassword(copiesPassword);
    if (!password.isEmpty()) {
      commands.writeBytes(CommandText.of("AUTH", password));
      repliesBefore++;
    }
    if (protocol == 3) {
      commands.writeBytes(CommandText.of("HELLO", "3"));
      repliesBefore++;
    }
    commands.writeBytes(command);
    new CopyQuery(copy, commands.toByteArray(), repliesBefore, answer).ask(loop, transport);
  }

  @Override
  public Map<String, String> databaseSettings() {
    return BackupQueries.withoutSettings(wire.settings().texts());
  }

  @Override
  public void broadcastSetting(String directive, String value) {
    wire.settings().publish(directive, value);
  }

  @Override
  public void removeSetting(String directive, String fallback) {
    wire.settings().remove(directive, fallback);
  }

  @Override
  public CompletableFuture<Void> deliverSettings() {
    return wire.settings().deliver(List.of());
  }

  @Override
  public CompletableFuture<Void> deliverUsers() {
    return wire.users().deliver(List.of());
  }

  @Override
  public boolean isPasswordOverridden() {
    return defaultUser.isPasswordOverridden();
  }

  @Override
  public Map<String, String> storedSettings() {
    return wire.settings().texts();
  }

  @Override
  public void snapshot(Optional<String> master, Consumer<SentinelViews> answer) {
    ask(replyTo -> new SentinelActor.GetViews(master, replyTo), answer);
  }

  @Override
  public void masterAddress(String master, Consumer<Optional<Endpoint>> answer) {
    ask(replyTo -> new SentinelActor.GetMasterAddress(master, replyTo), answer);
  }

  @Override
  public void planRemoval(String node, Consumer<RemovalPlan> answer) {
    ask(replyTo -> new SentinelActor.PlanRemoval(node, replyTo), answer);
  }

  @Override
  public void failover(String shard, Consumer<FailoverResult> answer) {
    ask(replyTo -> new SentinelActor.RequestFailover(shard, replyTo), answer);
  }

  @Override
  public void reshard(int shards, Consumer<Optional<Refusal>> answer) {
    ask(replyTo -> new SentinelActor.Reshard(shards, replyTo), answer);
  }

  @Override
  public void submit(OperatorRequest request, Consumer<Optional<Refusal>> answer) {
    ask(replyTo -> new SentinelActor.Submit(request, replyTo), answer);
  }

  private <T> void ask(Function<ActorRef<T>, SentinelActor.Command> request, Consumer<T> answer) {
    AskPattern.ask(sentinel, request, ASK_TIMEOUT, system.scheduler())
        .thenAcceptAsync(answer, loop)
        .exceptionally(failure -> {
          if (CoordinatedShutdown.get(system).getShutdownReason().isEmpty()) {
            LoggerFactory.getLogger("Sentinel").warn("Cannot answer a request", failure);
          }
          return null;
        });
  }

  @Override
  public void spreadCopies() {
    sentinel.tell(SentinelActor.SpreadCopies.INSTANCE);
  }

  @Override
  public void cancelReshard() {
    sentinel.tell(SentinelActor.CancelReshard.INSTANCE);
  }

  @Override
  public void reconnect(List<String> shards) {
    sentinel.tell(new SentinelActor.Reconnect(shards));
  }

  @Override
  public Map<Endpoint, Long> silentPeers() {
    return wire.silentPeers();
  }

  @Override
  public void shutdown() {
    CoordinatedShutdown.get(system).run(CoordinatedShutdown.jvmExitReason());
  }

  @Override
  public void onOpened(Endpoint endpoint) {
    sentinel.tell(new SentinelActor.LivenessConnectionOpened(endpoint));
  }

  @Override
  public void onClosed(Endpoint endpoint, LivenessEnd end) {
    sentinel.tell(
        new SentinelActor.LivenessConnectionClosed(endpoint, end, MonotonicClock.nowMs()));
  }

  @Override
  public void onRefused(Endpoint endpoint) {
    sentinel.tell(new SentinelActor.LivenessConnectionRefused(endpoint, MonotonicClock.nowMs()));
  }
}
