package io.vedette.tests.simulation.server;

import static io.vedette.tests.simulation.workload.SimRespConnection.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.node.subsystem.aof.AofFilesAccess;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.control.role.CrashRecord;
import io.vedette.protocol.topology.Shard;
import io.vedette.runtime.file.DiskStep;
import io.vedette.tests.simulation.disk.CrashPoints;
import io.vedette.tests.simulation.disk.SimDisk;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * One operation on the files of one node, in a shard whose two copies confirm every write. A client
 * appends to a list. At each call that changes the node's disk, the run restarts a second node on
 * what a crash or a power failure would leave, and checks its data.
 */
final class CrashRun {
  private static final long TIMEOUT_MS = 60_000;
  private static final int INITIAL_ELEMENTS = 100;
  private static final long SHORTAGE_MS = 700;

  /** Less than a snapshot of the initial elements needs. */
  private static final int MAX_FREE_BYTES = 1_500;

  private record Start(Map<String, String> files, ByteBuffer crashRecord) {}

  private final String name;
  private final Scheduler scheduler;
  private final SimCluster cluster;
  private final SimClusterLayout restartLayout;
  private final SimProcess client;
  private final SimNode node;
  private final boolean isFsyncAlways;
  private final boolean isNearlyFull;
  private final List<String> acknowledged = new ArrayList<>();
  private final Map<String, String> foreignFiles = new HashMap<>();
  private final Map<Start, RestartedNode> restarts = new HashMap<>();
  private final List<Runnable> checks = new ArrayList<>();

  private CrashPoints points;
  private boolean mayStartEmpty;
  private boolean mayRefuse;

  /** What a restart has before the operation, or right after the operator's latest change. */
  private RestartedNode before;

  /** The number of rewrites after which the AOF is complete again; 0 while it is complete. */
  private long repairedAfterRewrites;

  CrashRun(
      long seed, String operation, boolean isReplica, boolean isNearlyFull, String... options) {
    this.scheduler = new Scheduler(seed);
    this.isFsyncAlways = seed % 2 == 0 && !List.of(options).contains("appendonly");
    this.isNearlyFull = isNearlyFull;
    this.name = operation + (isNearlyFull ? " on a nearly full disk" : "") + " with seed " + seed;
    SimNetwork network = new SimNetwork(scheduler, 500);
    this.restartLayout = layout();
    cluster = new SimCluster(network, layout(options));
    cluster.nodes().forEach(SimNode::useRealSnapshotWriter);
    client = new SimProcess(network, "client");
    client.start();
    cluster.startAll();
    awaitHealthy();
    node = cluster.node(isReplica ? shard().replicas().getFirst().node() : shard().master());
    for (int i = 0; i < INITIAL_ELEMENTS; i++) {
      append();
    }
    assertThat(acknowledged).hasSize(INITIAL_ELEMENTS);
  }

  private SimClusterLayout layout(String... options) {
    Map<String, String> values = new TreeMap<>(Map.of("appendonly", "yes", "save", ""));
    values.put("protected-mode", "no");
    values.put("confirm-writes", isFsyncAlways ? "majority-disk" : "majority");
    for (int i = 0; i < options.length; i += 2) {
      values.put(options[i], options[i + 1]);
    }
    List<String> directives = new ArrayList<>();
    values.forEach((directive, value) -> directives.addAll(List.of(directive, value)));
    return new SimClusterLayout(2, 1, 1, directives, 3_000);
  }

  SimCluster cluster() {
    return cluster;
  }

  SimNode node() {
    return node;
  }

  Shard shard() {
    return cluster.topology().shards().getFirst();
  }

  Path path(String relative) {
    Path directory = node.disk().directory("node/" + shard().name());
    return relative.isEmpty() ? directory : directory.resolve(relative);
  }

  AppendOnlyFile aof() {
    return node.copy(shard().name()).parts().appendOnly();
  }

  /** Sends a command to the node's copy. */
  Reply call(String text) {
    SimRespConnection connection = connect();
    Reply reply = connection.call(List.of(command(text)), TIMEOUT_MS).orElseThrow().getFirst();
    connection.close();
    return reply;
  }

  /** Like {@link #call}, but does not wait for the reply. */
  void send(String text) {
    connect().send(List.of(command(text)), _ -> {});
  }

  private SimRespConnection connect() {
    return new SimRespConnection(client, shard().copy(node.host()).orElseThrow().endpoint());
  }

  long rewrites() {
    return AofFilesAccess.rewrites(aof());
  }

  void rewrite() {
    long count = rewrites();
    assertThat(call("BGREWRITEAOF").text()).startsWith("Background");
    await(() -> rewrites() > count);
  }

  /** Appends an element, and waits for the reply. */
  void append() {
    String element = Long.toHexString(scheduler.random().nextLong());
    SimRespConnection connection = new SimRespConnection(client, shard().masterCopy().endpoint());
    List<Reply> replies = new ArrayList<>();
    connection.send(List.of(List.of("RPUSH", RestartedNode.LIST, element)), replies::addAll);
    await(() -> !replies.isEmpty());
    if (replies.getFirst() instanceof Reply.Number) {
      acknowledged.add(element);
    }
    connection.close();
  }

  void await(BooleanSupplier condition) {
    assertThat(scheduler.stepUntil(condition, TIMEOUT_MS)).as("progress of %s", name).isTrue();
  }

  void idle() {
    scheduler.runFor(3_000);
  }

  void awaitHealthy() {
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("health after %s", name).isTrue();
  }

  /** Starts to check every call. */
  void begin() {

    before = restart(node.disk(), crashRecord());
    repairedAfterRewrites = !node.isAlive() || aof().isManifestCommitted() ? 0 : rewrites() + 1;
    points = new CrashPoints(node.disk(), this::check);
    limitSpace();
  }

  private void limitSpace() {
    if (isNearlyFull) {
      node.disk().limitFreeSpace(scheduler.random().nextInt(MAX_FREE_BYTES));
    }
  }

  /** Changes the node's files as an operator. The files that the change adds must survive. */
  void slip(DiskStep change) {
    Map<String, String> earlier = node.disk().contents();
    node.disk().setFull(false);
    points.runAsOperator(change);
    limitSpace();
    node.disk()
        .contents()
        .forEach((path, content) -> {
          if (path.contains("/appendonlydir/") && !content.equals(earlier.get(path))) {
            foreignFiles.put(path, content);
          }
        });
    before = restart(node.disk(), crashRecord());
    repairedAfterRewrites = rewrites() + 1;
  }

  /** Requires a file that the operator has put in place to survive, although it is a copy. */
  void protect(Path file) {
    foreignFiles.put(file.toString(), node.disk().contents().get(file.toString()));
  }

  /** Accepts a refusal until the repair, because an append to an overwritten file leaves a gap. */
  void allowRefusal() {
    mayRefuse = true;
  }

  /** Accepts an empty, untrusted copy in place of a refusal, because its master has the data. */
  void allowEmptyStart() {
    mayStartEmpty = true;
  }

  /** Writes during the operation, frees the disk after a while, and waits for the condition. */
  void writeUntil(BooleanSupplier isDone) {
    append();
    if (isNearlyFull) {
      scheduler.runFor(SHORTAGE_MS);
      append();
      node.disk().setFull(false);
    }
    await(isDone);
  }

  /** Makes a last write, and checks all restarts. Returns the last one. */
  RestartedNode end() {
    int count = acknowledged.size();
    awaitHealthy();
    await(() -> aof().writeRefusal() == null);
    append();
    assertThat(acknowledged).as("writes after %s", name).hasSize(count + 1);
    points.close();
    checks.forEach(Runnable::run);
    return restart(node.disk(), crashRecord());
  }

  List<String> acknowledged() {
    return acknowledged;
  }

  private byte[] crashRecord() {
    ByteBuffer memory = node.sharedMemory().get(shard().name());
    return memory == null ? new byte[CrashRecord.BYTES] : memory.array().clone();
  }

  RestartedNode restart(SimDisk disk, byte[] crashRecord) {
    return restarts.computeIfAbsent(
        new Start(disk.contents(), ByteBuffer.wrap(crashRecord)),
        _ ->
            RestartedNode.start(node.host(), restartLayout, cluster.topology(), disk, crashRecord));
  }

  /** Defers the restart, because a failed assertion would count as an error of the disk. */
  private void check(CrashPoints.Image image) {
    String moment = name + ": " + image.description();
    byte[] record = image.isPowerFailure() ? new byte[CrashRecord.BYTES] : crashRecord();
    List<String> all = List.copyOf(acknowledged);
    boolean isComplete = isAofComplete();
    boolean hasAll = isComplete && (isFsyncAlways || !image.isPowerFailure());
    RestartedNode earlier = before;
    Map<String, String> foreign = Map.copyOf(foreignFiles);
    checks.add(() -> {
      RestartedNode restarted = restart(image.disk(), record);
      if (!restarted.serves()) {
        assertThat(earlier.serves() && !mayRefuse || isComplete)
            .as("refusal after %s", moment)
            .isFalse();
      } else if (hasAll || restarted.isTrusted()) {
        assertThat(missing(all, restarted)).as("writes lost in %s", moment).isZero();
      } else {
        assertThat(missing(earlier.list(), restarted)).as("data lost in %s", moment).isZero();
        assertThat(mayStartEmpty || earlier.serves() || restarted.list().size() >= INITIAL_ELEMENTS)
            .as("data in place of a refusal after %s", moment)
            .isTrue();
      }
      foreign.forEach((path, content) ->
          assertThat(restarted.files().values().stream().anyMatch(it -> it.startsWith(content)))
              .as("%s is kept after %s, in %s", path, moment, restarted.files().keySet())
              .isTrue());
    });
  }

  private static long missing(List<String> wanted, RestartedNode restarted) {
    Set<String> present = Set.copyOf(restarted.list());
    return wanted.stream().filter(element -> !present.contains(element)).count();
  }

  private boolean isAofComplete() {
    return node.isAlive()
        && node.copy(shard().name()) != null
        && aof().isManifestCommitted()
        && aof().storedOffset() >= aof().writtenOffset()
        && rewrites() >= repairedAfterRewrites;
  }
}
