package io.vedette.tests.process.memory;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.memory.PressureTarget.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Runs the clients of {@link MemoryPressureIT}, and collects what goes wrong. An unexpected error
 * reply is counted. A lost connection, a timeout or the exit of a process also stops the run.
 */
final class PressureRun implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final long SAMPLE_INTERVAL_MS = 100;

  private final PressureTarget target;
  private final boolean evicts;
  private final long startNs = System.nanoTime();

  /** Virtual threads can be interrupted while they wait for a socket. */
  private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();

  private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
  private final Map<String, Long> problems = new ConcurrentSkipListMap<>();
  private final Map<String, Long> peakPssBytes = new ConcurrentSkipListMap<>();
  private final Set<String> clientsWithoutRound = ConcurrentHashMap.newKeySet();
  private final Set<String> stepsWithOom = ConcurrentHashMap.newKeySet();
  private volatile boolean isStopped;
  private volatile String step = "start";

  /** Something that a client or the operator does. */
  @FunctionalInterface
  interface Action {
    void run() throws IOException;
  }

  PressureRun(PressureTarget target, boolean evicts) {
    this.evicts = evicts;
    this.target = target;
  }

  PressureTarget target() {
    return target;
  }

  /** Whether the database is a cache. */
  boolean evicts() {
    return evicts;
  }

  RespClient connect() throws IOException {
    return connect(target.address());
  }

  RespClient connect(Address address) throws IOException {
    return Servers.connect(address).withBytes();
  }

  /** Starts a client that repeats a round of commands until the run stops. */
  void repeat(String client, Action round) {
    clientsWithoutRound.add(client);
    clients.execute(() -> {
      while (!isStopped) {
        attempt(client, round);
        clientsWithoutRound.remove(client);
      }
    });
  }

  /** Runs an action, and stops the run if it fails. */
  void attempt(String actor, Action action) {
    try {
      action.run();
    } catch (IOException | RuntimeException | AssertionError e) {
      if (!isStopped) {
        isStopped = true;
        addProblem(actor + " failed: " + e);
      }
    }
  }

  /** Names the current step of the run, which labels problems and progress. */
  void beginStep(String name) {
    step = name;
  }

  /** Waits for a condition. Throws if it times out, or if the run stops first. */
  void awaitThat(String description, Callable<Boolean> condition) {
    try {
      await()
          .atMost(WAIT_TIMEOUT)
          .pollDelay(Duration.ZERO)
          .pollInterval(POLL_INTERVAL)
          .pollInSameThread()
          .dontCatchUncaughtExceptions()
          .until(() -> isStopped || condition.call());
    } catch (ConditionTimeoutException e) {
      throw new AssertionError("timed out waiting until " + description, e);
    }
    if (isStopped) {
      throw new CancellationException();
    }
  }

  void awaitEveryClient() {
    awaitThat("every client has completed a round", clientsWithoutRound::isEmpty);
  }

  /** Sends a pipeline and {@linkplain #check checks} the replies; returns whether all succeeded. */
  boolean send(RespClient client, List<List<String>> commands) throws IOException {
    List<Reply> replies = client.callAll(commands);
    boolean isAccepted = true;
    for (int i = 0; i < replies.size(); i++) {
      Reply reply = replies.get(i);
      // EXEC fails if a queued command was rejected, and that rejection has been checked.
      if (isAccepted
          || !(reply instanceof Reply.Failure error && error.code().equals("EXECABORT"))) {
        isAccepted &= check(commands.get(i).getFirst(), reply);
      }
    }
    return isAccepted;
  }

  /** Returns whether a reply has no error. The only allowed error is -OOM. */
  boolean check(String command, Reply reply) {
    if (reply instanceof Reply.Failure(String message)) {
      boolean isOom =
          message.startsWith("OOM ") || message.matches("EXECABORT .*because of: OOM .*");
      if (!isOom) {
        addProblem(command + " returned -" + message);
      } else if (evicts && stepsWithOom.add(step)) {
        reportMemory();
      }
      return false;
    }
    boolean isAccepted = true;
    for (Reply item : reply.items()) {
      isAccepted &= check(command, item);
    }
    return isAccepted;
  }

  /** Prints the memory statistics of the first master, which explain the -OOM of a cache. */
  private void reportMemory() {
    attempt(
        "INFO",
        () -> {
          Map<String, String> memory =
              new TreeMap<>(Servers.info(target.masters().getFirst(), "memory"));
          memory.keySet().removeIf(name -> !name.matches("used_memory|maxmemory_share|mem_.*"));
          report("-OOM with " + memory);
        });
  }

  void addProblem(String problem) {
    problems.merge("[" + step + "] " + problem, 1L, Long::sum);
  }

  List<String> problems() {
    List<String> lines = new ArrayList<>();
    problems.forEach(
        (text, count) -> lines.add(count == 1 ? text : text + " (" + count + " times)"));
    return lines;
  }

  /** Prints a line of progress with the peak sizes so far. */
  void report(String text) {
    StringBuilder line = new StringBuilder();
    line.append((System.nanoTime() - startNs) / 1_000_000)
        .append(" ms, ")
        .append(step)
        .append(": ")
        .append(text);
    peakPssBytes.forEach(
        (name, bytes) -> line.append(String.format(Locale.ROOT, ", %s %d MB", name, bytes >> 20)));
    System.out.println(line);
  }

  /** Starts to sample the size of the processes, and to check that they are alive. */
  void watchProcesses() {
    sampler.scheduleWithFixedDelay(this::sample, 0, SAMPLE_INTERVAL_MS, TimeUnit.MILLISECONDS);
  }

  private void sample() {
    for (Member member : target.members()) {
      if (!member.id().isAlive()) {
        problems.put(member.name() + " has exited", 1L);
        isStopped = true;
      } else if (member.holdsData()) {
        attempt(
            "sampling " + member.name(),
            () -> peakPssBytes.merge(member.name(), pssBytes(member), Math::max));
      }
    }
  }

  private static long pssBytes(Member member) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + member.id().pid() + "/smaps_rollup")).stream()
        .filter(line -> line.startsWith("Pss:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
        .sum();
  }

  /** Returns the highest sampled proportional set size of each process that holds data. */
  Map<String, Long> peakPssBytes() {
    return peakPssBytes;
  }

  @Override
  public void close() {
    isStopped = true;
    clients.shutdownNow();
    clients.close();
    sampler.close();
    sample();
  }
}
