package io.vedette.control;

import io.vedette.control.state.LwwStore;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.JoinQuery;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.file.OwnedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the control addresses of the sentinels. If they are not configured, it asks a cluster
 * member named by the {@code join} directive. It saves the result, so that the process can restart
 * while that member is down. Blocking.
 */
public final class SentinelDiscovery {
  /** The subject of the query for the ordered control addresses of all sentinels. */
  static final String SUBJECT = "sentinels";

  private static final Logger LOG = LoggerFactory.getLogger("Membership");
  private static final String FILE = "sentinels";

  /** How long to wait for a member to answer. It allows for members that are still starting. */
  private static final long WAIT_TIMEOUT_MS = 20_000;

  private static final long PAUSE_MS = 500;

  private final JoinQuery query;
  private final Optional<OwnedFile> file;
  private final LwwStore voters;

  /**
   * @param directory returns the state file of a name; empty if the process has no data directory
   */
  public SentinelDiscovery(JoinQuery query, Optional<Function<String, OwnedFile>> directory) {
    this.query = query;
    this.file = directory.map(files -> files.apply(FILE));
    this.voters =
        directory.map(files -> LwwStore.in(files.apply("voting-sentinels"))).orElse(LwwStore.NONE);
  }

  /**
   * Rejects a configuration with neither sentinels nor {@code join}.
   *
   * @param sentinels the directive that lists the sentinels
   */
  public static void check(ConfigSet config, Directive<List<String>> sentinels)
      throws ConfigException {
    if (config.get(sentinels).isEmpty() && config.get(ControlDirectives.JOIN).isEmpty()) {
      throw new ConfigException(
          "either 'sentinels' (the control addresses of the sentinels) or 'join' (a host"
              + " that runs a cluster member) is required");
    }
    parse(config.get(sentinels), sentinels.name());
    members(config.get(ControlDirectives.JOIN));
  }

  /**
   * Returns the sentinels, starting from the configured ones or those that a member reports.
   *
   * @throws IOException if no member answers; the message names the cause for the operator
   */
  public SentinelDirectory sentinels(ConfigSet config, Directive<List<String>> sentinels)
      throws ConfigException, IOException {
    return new SentinelDirectory(
        config.get(sentinels).isEmpty()
            ? find(members(config.get(ControlDirectives.JOIN)))
            : parse(config.get(sentinels), sentinels.name()),
        voters);
  }

  private static List<Endpoint> parse(List<String> addresses, String directive)
      throws ConfigException {
    try {
      return addresses.stream().map(Endpoint::parse).toList();
    } catch (IllegalArgumentException e) {
      throw new ConfigException("'" + directive + "': " + e.getMessage());
    }
  }

  /**
   * Returns the candidate control addresses for the {@code join} directive.
   *
   * @param members HOST:PORT, or HOST for the default ports
   */
  public static List<Endpoint> members(List<String> members) throws ConfigException {
    List<String> addresses = new ArrayList<>();
    for (String member : members) {
      boolean isAddress = member.indexOf(':') != member.lastIndexOf(':') && !member.contains("]:");
      if (isAddress || member.indexOf(':') < 0) {
        String host = isAddress ? "[" + member.replaceAll("[\\[\\]]", "") + "]" : member;
        ControlDirectives.DEFAULT_CONTROL_PORTS.forEach(port -> addresses.add(host + ":" + port));
      } else {
        addresses.add(member);
      }
    }
    return parse(addresses, ControlDirectives.JOIN.name());
  }

  /**
   * Retries until a member answers, for at most {@value #WAIT_TIMEOUT_MS} ms.
   *
   * @param members the addresses to try first
   * @throws IOException if no member answers; the message names the cause for the operator
   */
  public List<Endpoint> find(List<Endpoint> members) throws IOException {
    List<Endpoint> remembered = remembered();
    List<Endpoint> all = new ArrayList<>(members);
    remembered.stream().filter(one -> !members.contains(one)).forEach(all::add);
    long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_TIMEOUT_MS);
    while (true) {
      try {
        List<Endpoint> found = ask(all);
        file.ifPresent(it -> remember(it, found));
        return found;
      } catch (IOException e) {
        if (!remembered.isEmpty()) {
          LOG.info(
              "No cluster member is reachable yet; using the last known sentinels: {}", remembered);
          return remembered;
        }
        if (System.nanoTime() > endNs || e instanceof JoinQuery.RefusedException) {
          throw e;
        }
      }
      pause();
    }
  }

  private static void pause() throws IOException {
    try {
      Thread.sleep(PAUSE_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /** Queries all members in parallel, so that a dead one causes no delay. */
  private List<Endpoint> ask(List<Endpoint> members) throws IOException {
    Set<String> failures = new TreeSet<>();
    IOException refusal = null;
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    CompletionService<String> answers = new ExecutorCompletionService<>(threads);
    try {
      members.forEach(member -> answers.submit(() -> query.ask(member, SUBJECT, false)));
      for (int i = 0; i < members.size(); i++) {
        try {
          return Arrays.stream(answers.take().get().split(" ")).map(Endpoint::parse).toList();
        } catch (ExecutionException e) {
          failures.add(e.getCause().getMessage());
          refusal = e.getCause() instanceof JoinQuery.RefusedException refused ? refused : refusal;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      threads.shutdownNow();
    }
    throw refusal != null
        ? refusal
        : new IOException("no cluster member is reachable: " + String.join("; ", failures));
  }

  private List<Endpoint> remembered() throws IOException {
    if (file.isEmpty()) {
      return List.of();
    }
    String text = new String(file.get().load().orElse(new byte[0]), StandardCharsets.UTF_8);
    try {
      return text.strip().lines().map(Endpoint::parse).toList();
    } catch (IllegalArgumentException e) {
      throw new IOException(
          file.get().path() + " does not contain valid sentinel addresses: " + e.getMessage(), e);
    }
  }

  private static void remember(OwnedFile file, List<Endpoint> sentinels) {
    List<String> lines = sentinels.stream().map(Endpoint::toString).toList();
    try {
      file.write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException _) {
      // The process can run without the file. The store retries, and reports the problem.
      LwwStore.in(file).save(lines);
    }
  }
}
