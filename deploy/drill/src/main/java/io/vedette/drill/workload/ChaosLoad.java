package io.vedette.drill.workload;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.cluster.Parallel;
import io.vedette.cluster.PollSleep;
import io.vedette.drill.check.Check;
import io.vedette.drill.check.Findings;
import io.vedette.drill.check.Outcome;
import io.vedette.drill.check.Violation;
import io.vedette.drill.load.LazyConnection;
import io.vedette.drill.load.LoadThreads;
import io.vedette.drill.workload.ChaosConnection.Result;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Runs the clients of a chaos or restore drill, each on its own thread, and removes their keys. */
public final class ChaosLoad {
  private static final int CLIENTS_PER_WORKLOAD = 2;

  private static final int FINAL_TIMEOUT_MS = 5_000;
  private static final Duration FINAL_RETRIES = Duration.ofSeconds(10);
  private static final int BACKOFF_MS = 50;
  private static final long PROBE_INTERVAL_NS = 1_000_000;

  private final ChaosConnection.Endpoint endpoint;
  private final ChaosKeys keys;
  private final Findings findings;
  private final Statistics statistics;
  private final LongSupplier elapsedMs;
  private final Accounts accounts;
  private final StallProbe probe;
  private final List<ChaosClient> clients = new ArrayList<>();
  private final LoadThreads threads = new LoadThreads();

  /**
   * @param confirmPolicy the argument of {@code CLIENT CONFIRM} on every connection; empty for the
   *     database's policy
   */
  public ChaosLoad(
      Address proxy,
      ClientAccess access,
      String confirmPolicy,
      ChaosKeys keys,
      Findings findings,
      Statistics statistics,
      LongSupplier elapsedMs) {
    this.endpoint = new ChaosConnection.Endpoint(proxy, access, confirmPolicy);
    this.keys = keys;
    this.findings = findings;
    this.statistics = statistics;
    this.elapsedMs = elapsedMs;
    this.accounts = Accounts.of(keys);
    this.probe = new StallProbe(keys);
  }

  /** Creates the keys and starts the clients. */
  public void start(long seed, int ratePerSecond) {
    createAccounts();
    List<String> counters = keys.keys("counter", 2);
    List<String> lists = keys.keys("jobs", 2);
    // With one job for each list, lists are often empty and BLMOVE blocks.
    List<String> jobs = new ArrayList<>();
    try (ChaosConnection session = connect()) {
      for (String list : lists) {
        jobs.add("job-" + jobs.size());
        session.require("LPUSH", list, jobs.getLast());
      }
    }
    Random seeds = new Random(seed);
    for (int i = 0; i < CLIENTS_PER_WORKLOAD; i++) {
      addWriter(ChaosWorkload.SINGLE_KEY, "write-" + i, counters, seeds);
      addTransferClients(i, seeds);
      clients.add(new JobClient(keys, lists, new Random(seeds.nextLong())));
      clients.add(new ReplicaReadClient(keys, new Random(seeds.nextLong()), findings));
    }
    clients.add(SnapshotClient.ofAccounts(accounts.keys(), accounts.total(), findings));
    clients.add(SnapshotClient.ofJobs(lists, jobs, findings));
    clients.add(new RenameClient(keys, findings));
    startClients(ratePerSecond);
  }

  /** Like {@link #start}, with only the transfers and a client that measures write stalls. */
  public void startTransfers(long seed, int ratePerSecond) {
    createAccounts();
    Random seeds = new Random(seed);
    for (int i = 0; i < CLIENTS_PER_WORKLOAD; i++) {
      addTransferClients(i, seeds);
    }
    startClients(ratePerSecond);
    clients.add(probe);
    startClient(probe, PROBE_INTERVAL_NS);
  }

  /** Returns the longest stall that {@link #startTransfers} has seen since the previous call. */
  public double takeLongestStallMs() {
    return probe.takeLongestMs();
  }

  private void createAccounts() {
    String balance = Integer.toString(Accounts.INITIAL_BALANCE);
    try (ChaosConnection session = connect()) {
      accounts.keys().forEach(key -> session.require("HSET", key, Accounts.BALANCE, balance));
    }
  }

  private void addTransferClients(int number, Random seeds) {
    addWriter(ChaosWorkload.MULTI_TRANSFER, "multi-" + number, accounts.keys(), seeds);
    addWriter(ChaosWorkload.SCRIPT_TRANSFER, "script-" + number, accounts.keys(), seeds);
  }

  private void startClients(int ratePerSecond) {
    long intervalNanos = 1_000_000_000L * clients.size() / ratePerSecond;
    clients.forEach(client -> startClient(client, intervalNanos));
  }

  private void startClient(ChaosClient client, long intervalNanos) {
    ChaosConnection session = connect();
    threads.start(
        new LoadThreads.Client() {
          @Override
          public boolean step() {
            return runStep(client, session);
          }

          @Override
          public void finish() {
            session.close();
          }
        },
        intervalNanos);
  }

  private ChaosConnection connect() {
    return new ChaosConnection(endpoint, LazyConnection.LOAD_TIMEOUT_MS, statistics::addError);
  }

  private boolean runStep(ChaosClient client, ChaosConnection session) {
    try {
      Optional<Outcome> outcome = client.step(session);
      outcome.ifPresent(known -> statistics.addOperation(client.workload(), known));
      if (outcome.isPresent() && outcome.get() != Outcome.CONFIRMED) {
        PollSleep.ms(BACKOFF_MS);
      }
      return true;
    } catch (RuntimeException e) {
      reportCrash(client, e);
      return false;
    }
  }

  private void addWriter(ChaosWorkload workload, String name, List<String> targets, Random seeds) {
    Random random = new Random(seeds.nextLong());
    clients.add(new ReceiptClient(workload, name, keys, targets, random, findings, elapsedMs));
  }

  /** Reports a client's exception, so that a malformed reply cannot stop the client unnoticed. */
  private void reportCrash(ChaosClient client, RuntimeException cause) {
    findings.add(
        new Violation(
            Check.COVERAGE,
            "a client of " + client.workload().description() + " failed: " + cause));
  }

  /** Waits until every client has finished its current operation. */
  public void stop() {
    threads.stop(ChronoUnit.FOREVER.getDuration());
  }

  /** Runs the final checks of all clients. Call it after {@link #stop}. */
  public void verify() {
    if (Parallel.each(clients, this::verify).contains(false)) {
      for (Check check : List.of(Check.ATOMICITY, Check.DURABILITY, Check.AT_MOST_ONCE)) {
        findings.skip(check, "no violation was found, but some keys could not be read back");
      }
    }
  }

  private boolean verify(ChaosClient client) {
    try {
      return retry("read back the " + client.workload().description(), client::verify);
    } catch (RuntimeException e) {
      reportCrash(client, e);
      return false;
    }
  }

  /**
   * Deletes the drill's keys, which also proves that each is writable. Keys that do not exist can
   * be locked too, so the clients' keys are deleted by name before the scan for others.
   */
  public void deleteKeys() {
    List<String> known =
        clients.stream().flatMap(client -> client.keys().stream()).distinct().toList();
    List<Boolean> deleted =
        Parallel.each(
            known,
            key -> retry("delete " + key, session -> session.call("DEL", key).isConfirmed()));
    if (!deleted.contains(false)) {
      retry("delete the keys " + keys.prefix() + "*", this::deleteByScan);
    }
  }

  private boolean deleteByScan(ChaosConnection session) {
    String cursor = "0";
    do {
      Result page = session.call("SCAN", cursor, "MATCH", keys.prefix() + "*", "COUNT", "1000");
      if (!page.isConfirmed()) {
        return false;
      }
      for (Reply key : page.reply().items().getLast().items()) {
        if (!session.call("DEL", key.text()).isConfirmed()) {
          return false;
        }
      }
      cursor = page.reply().items().getFirst().text();
    } while (!cursor.equals("0"));
    return true;
  }

  private boolean retry(String action, Predicate<ChaosConnection> attempt) {
    try (ChaosConnection session =
        new ChaosConnection(endpoint, FINAL_TIMEOUT_MS, statistics::addError)) {
      boolean isDone = Await.until(FINAL_RETRIES, () -> attempt.test(session));
      if (!isDone) {
        findings.add(
            new Violation(Check.KEYS_WRITABLE, "cannot " + action + ": " + session.lastError()));
      }
      return isDone;
    }
  }
}
