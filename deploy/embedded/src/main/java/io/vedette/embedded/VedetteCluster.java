package io.vedette.embedded;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Directories;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterLayout;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.process.PortReservations;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.cluster.view.NodeHandover;
import io.vedette.cluster.view.ShardView;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.runtime.MonotonicClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster in this JVM, for testing applications through failovers:
 *
 * <pre>{@code
 * try (var cluster = VedetteCluster.with().shards(2).start()) {
 *   var client = new Jedis(URI.create(cluster.uri()), 30_000);
 *   var master = cluster.masterOf("order:17");
 *   master.crash();
 *   master.restart();
 *   cluster.awaitReady();
 * }
 * }</pre>
 *
 * <p>It runs the real nodes, sentinels and proxies, connected over loopback. Several clusters can
 * run at once. A method that fails throws a {@link ClusterException}. Thread-safe.
 */
public final class VedetteCluster implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VedetteCluster.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int POLL_MS = 20;

  private final ClusterStateFile state;
  private final ClientAccess access;
  private final String database;
  private final List<VedetteMember> members;
  private final Deque<AutoCloseable> resources;

  private VedetteCluster(
      Path directory,
      ClusterLayout layout,
      Function<ClusterMember, List<String>> arguments,
      Deque<AutoCloseable> resources) {
    this.state = layout.initialState(directory);
    this.access = state.access();
    this.database = layout.options().database().text();
    this.resources = resources;
    this.members =
        layout.members().stream()
            .map(it -> new VedetteMember(this, it, arguments.apply(it)))
            .toList();
  }

  /** Returns the default options, which the caller can change before it starts the cluster. */
  public static VedetteClusterOptions with() {
    return new VedetteClusterOptions();
  }

  /** Starts a cluster with the default options, and waits until it is ready. */
  public static VedetteCluster start() {
    return with().start();
  }

  static VedetteCluster start(
      Optional<Path> given,
      Function<FreePorts, ClusterLayout> chooseLayout,
      int proxyCount,
      Function<ProcessRole, List<String>> arguments) {
    Deque<AutoCloseable> resources = new ConcurrentLinkedDeque<>();
    try {
      Path directory = given.isPresent() ? requireEmpty(given.get()) : createTemporary(resources);
      // The ports of a crashed member stay reserved for its restart.
      PortReservations reservations = new PortReservations();
      resources.push(reservations);
      FreePorts ports = FreePorts.search(reservations);
      ProxyLayout proxies = ProxyLayout.extend(chooseLayout.apply(ports), proxyCount, ports);
      ClusterLayout layout = proxies.layout();
      layout.write(directory, LOG::info);
      VedetteCluster cluster =
          new VedetteCluster(
              directory,
              layout,
              it -> proxies.arguments(it, arguments.apply(it.role())),
              resources);
      resources.push(() -> VedetteMember.crashForGood(cluster.members));
      cluster.startMembers();
      cluster.awaitReady();
      return cluster;
    } catch (IOException e) {
      close(resources);
      throw new ClusterException("cannot prepare the cluster's directory: " + e, e);
    } catch (RuntimeException | Error e) {
      close(resources);
      throw e;
    }
  }

  /** Further proxies start last, so that the sentinels advertise the one of {@link #uri}. */
  private void startMembers() {
    int furtherFrom = members.indexOf(proxy()) + 1;
    VedetteMember.start(members.subList(0, furtherFrom));
    if (furtherFrom < members.size()) {
      advertisedProxy();
      VedetteMember.start(members.subList(furtherFrom, members.size()));
    }
  }

  private static Path requireEmpty(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(Files.createDirectories(directory))) {
      ClusterException.require(
          files.findAny().isEmpty(), directory + " is not empty; choose a new directory");
    }
    return directory;
  }

  private static Path createTemporary(Deque<AutoCloseable> resources) throws IOException {
    Path directory = Files.createTempDirectory("vedette-cluster-");
    resources.push(() -> Directories.delete(directory));
    return directory;
  }

  /** Returns the first proxy's host. */
  public String host() {
    return state.proxy().host();
  }

  /** Returns the first proxy's port. */
  public int port() {
    return state.proxy().port();
  }

  /** Returns the first proxy's URI without a password, such as {@code redis://127.0.0.1:14005}. */
  public String uri() {
    return (access.encryption().isPresent() ? "rediss://" : "redis://") + state.proxy();
  }

  /** Returns the sentinels as {@code HOST:PORT}, for a Sentinel client. */
  public Set<String> sentinels() {
    return new LinkedHashSet<>(state.sentinels().stream().map(Address::toString).toList());
  }

  /** Returns the name for which a Sentinel client must ask. */
  public String masterName() {
    return database;
  }

  /** Returns the dashboard's URL. */
  public String dashboard() {
    return (access.encryption().isPresent() ? "https://" : "http://")
        + Address.local(proxy().layout().httpPort());
  }

  /** Returns the directory with {@code config}, {@code data} and, with Logback, {@code log}. */
  public Path directory() {
    return state.dir();
  }

  /** Returns the sentinels, the nodes and the proxies, whether they run or not. */
  public List<VedetteMember> members() {
    return members;
  }

  /**
   * Returns a member by its name, such as {@code node-1}, {@code sentinel-3} or {@code proxy-1}.
   */
  public VedetteMember member(String name) {
    return members.stream()
        .filter(it -> it.name().equals(name))
        .findAny()
        .orElseThrow(
            () -> new ClusterException("unknown member '" + name + "'; choose from " + members));
  }

  /** Returns the first proxy, which is the one of {@link #uri}. */
  public VedetteMember proxy() {
    return proxies().getFirst();
  }

  /** Returns all proxies, whether they run or not. */
  public List<VedetteMember> proxies() {
    return withRole(ProcessRole.PROXY).toList();
  }

  private Stream<VedetteMember> withRole(ProcessRole role) {
    return members.stream().filter(it -> it.layout().role() == role);
  }

  /**
   * Returns the proxy that the sentinels give to their clients, which is the first one until it
   * fails. While they change to another proxy, it waits.
   */
  public VedetteMember advertisedProxy() {
    return poll(
        "the sentinels agree on no running proxy",
        () -> {
          requireAnyReachable(ProcessRole.PROXY);
          requireAnyReachable(ProcessRole.SENTINEL);
          List<Integer> ports =
              withRole(ProcessRole.SENTINEL)
                  .filter(VedetteMember::isReachable)
                  .map(this::queryAdvertisedPort)
                  .distinct()
                  .toList();
          return withRole(ProcessRole.PROXY)
              .filter(it -> it.isReachable() && ports.equals(List.of(it.layout().port())))
              .findAny();
        });
  }

  private void requireAnyReachable(ProcessRole role) {
    ClusterException.require(
        withRole(role).anyMatch(VedetteMember::isReachable),
        "every "
            + role.command()
            + " is down or isolated; restart or heal one of "
            + withRole(role).toList());
  }

  /** Returns 0 if the sentinel names no proxy or does not answer. */
  private int queryAdvertisedPort(VedetteMember sentinel) {
    try (RespClient client = connect(sentinel)) {
      return client.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", database)
              instanceof Reply.Many address
          ? Integer.parseInt(address.items().getLast().text())
          : 0;
    } catch (IOException _) {
      return 0;
    }
  }

  private RespClient connect(VedetteMember member) throws IOException {
    return RespClient.connect(member.layout().address(), (int) TIMEOUT.toMillis(), access);
  }

  /** Like {@link VedetteMember#dropNextReply}, for whichever proxy answers the next write. */
  public void dropNextReply() {
    List<VedetteMember> running =
        withRole(ProcessRole.PROXY).filter(VedetteMember::isRunning).toList();
    ClusterException.require(!running.isEmpty(), "no proxy is running; restart one first");
    AtomicBoolean isPending = new AtomicBoolean(true);
    running.forEach(it -> it.dropNextReply(isPending));
  }

  /** {@linkplain VedetteMember#heal Heals} all members. It restarts none of them. */
  public void heal() {
    members.forEach(VedetteMember::heal);
  }

  /** Returns the node with the master of a key's shard. During a failover, it waits for one. */
  public VedetteMember masterOf(String key) {
    return await(
        "the shard of '" + key + "' has no master",
        view -> {
          requireAnyReachable(ProcessRole.NODE);
          int slot = view.placement().slotOf(key.getBytes(StandardCharsets.UTF_8));
          return view.shards().stream()
              .filter(shard -> SlotSet.parse(shard.slots()).contains(slot))
              .map(ShardView::master)
              .filter(CopyInfo::isMaster)
              .map(master -> member(view.nodes().get(master.address())))
              .findAny();
        });
  }

  /**
   * Waits until every shard has a master with its replicas in sync, and the proxies serve. All
   * members must be running, and none may be isolated.
   */
  public void awaitReady() {
    members.forEach(VedetteMember::requireReachable);
    await(
        "the cluster is not ready",
        view -> {
          members.forEach(VedetteMember::requireReachable);
          return Optional.of(view).filter(it -> it.missing().isEmpty());
        });
  }

  private <T> T await(String failure, Function<ClusterView, Optional<T>> condition) {
    return poll(failure, () -> condition.apply(ClusterView.look(inventory())));
  }

  private <T> T poll(String failure, Supplier<Optional<T>> attempt) {
    for (long startMs = MonotonicClock.nowMs(); ; PollSleep.ms(POLL_MS)) {
      ClusterException.require(!resources.isEmpty(), "the cluster is closed");
      Optional<T> result = attempt.get();
      if (result.isPresent()) {
        return result.get();
      }
      if (MonotonicClock.nowMs() - startMs >= TIMEOUT.toMillis()) {
        throw ClusterException.format(
            "%s after %d s:\n  %s",
            failure,
            TIMEOUT.toSeconds(),
            String.join("\n  ", ClusterView.look(inventory()).missing()));
      }
    }
  }

  /** Deletes all keys, functions and scripts, using ordinary client commands. */
  public void flush() {
    VedetteMember proxy =
        withRole(ProcessRole.PROXY).filter(VedetteMember::isReachable).findFirst().orElse(proxy());
    proxy.requireReachable();
    try (RespClient client = connect(proxy)) {
      client.require("FLUSHALL");
      client.require("FUNCTION", "FLUSH");
      client.require("SCRIPT", "FLUSH");
    } catch (IOException e) {
      throw new ClusterException("cannot flush the cluster: " + e.getMessage(), e);
    }
  }

  void handOver(VedetteMember node) {
    new NodeHandover(inventory(), Timeout.atMost(TIMEOUT), LOG::info).run(node.name());
  }

  private ClusterInventory inventory() {
    return new ClusterInventory(
        state.shards(),
        state.replicas(),
        members.stream().map(VedetteMember::entry).toList(),
        access);
  }

  /** Stops all members without saving, and deletes a temporary directory. */
  @Override
  public synchronized void close() {
    close(resources);
  }

  private static void close(Deque<AutoCloseable> resources) {
    while (!resources.isEmpty()) {
      try {
        resources.pop().close();
      } catch (Exception e) {
        LOG.warn("Could not clean up after an embedded cluster", e);
      }
    }
  }
}
