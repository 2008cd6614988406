package io.vedette.cli.importer;

import io.vedette.cli.client.DatabaseClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.client.Address;
import io.vedette.cluster.client.ClientAccess;
import io.vedette.cluster.client.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs an import: copies all data from the source, applies the writes that the source receives
 * meanwhile, and optionally performs the cutover of writers to the target.
 */
public final class Importer implements AutoCloseable {
  /** When the import finishes. */
  public enum End {
    /** Keep replicating from the source until the process is stopped. */
    NEVER,
    /** Finish when the target is in sync. */
    IN_SYNC,
    /** Finish when the target is in sync and the source no longer accepts writes. */
    SWITCHED
  }

  /**
   * What is wished.
   *
   * @param scans whether to read key by key although the source may have replicas
   * @param skipsModules whether to leave out what modules keep
   * @param replaces whether the database may have keys already
   * @param spool where bytes may lie that come faster than they are taken
   */
  public record Wish(End end, boolean scans, boolean skipsModules, boolean replaces, Path spool) {}

  private static final int POLL_MS = 50;
  private static final int TELL_MS = 2_000;
  private static final int TELL_FOLLOWING_MS = 10_000;

  /** Clients that write wait for so long at most while they change over. */
  private static final int PAUSE_MS = 30_000;

  private static final int KEYS_COMPARED = 10_000;
  private static final int MAX_PASSES = 20;
  private static final int LOOKS = 5;
  private static final int LOOK_AGAIN_MS = 300;
  private static final int KEYS_SHOWN = 5;

  private final ImportSource source;
  private final Address at;
  private final ClientAccess access;
  private final DatabaseClient target;
  private final ExpiryPause expiry;
  private final Wish wish;
  private final ModuleData modules;
  private final List<VerificationSample> samples = new ArrayList<>();
  private final Consumer<String> told;
  private final ImportProgress progress = new ImportProgress();
  private final List<ReplicationImport> copies = new ArrayList<>();
  private final long startMs = nowMs();

  /**
   * Connects to both sides.
   *
   * @param told gets a line for people now and then
   */
  public Importer(
      SourceUrl from,
      ClientAccess fromAccess,
      Address to,
      ClientAccess toAccess,
      Wish wish,
      Consumer<String> told) {
    this.at = to;
    this.access = toAccess;
    this.wish = wish;
    this.told = told;
    this.target = DatabaseClient.connect(to, toAccess);
    this.expiry = new ExpiryPause(target);
    this.source = ImportSource.find(from, fromAccess);
    this.modules = ModuleData.of(source.masters().getFirst(), wish.skipsModules());
  }

  private static long nowMs() {
    return System.nanoTime() / 1_000_000;
  }

  /** Does it; the result is whether both sides have the same at the end. */
  public boolean run() {
    check();
    long keys = source.keys();
    told.accept(
        String.format(
            Locale.ROOT,
            "importing %,d keys from %s to %s",
            keys,
            String.join(", ", source.masters().stream().map(m -> m.address().toString()).toList()),
            at));
    boolean follows = !wish.scans && follow();
    boolean isSame = follows ? runFollowing(keys) : runScanning(keys);
    if (progress.skipped() > 0) {
      told.accept(
          String.format(Locale.ROOT, "skipped %,d keys with module data", progress.skipped()));
    }
    return isSame;
  }

  private void check() {
    String mark = "vedette:import:" + UUID.randomUUID();
    ask("SET", mark, "1", "PX", "60000");
    try {
      for (SourceServer master : source.masters()) {
        if (master.ask("EXISTS", mark).text().equals("1")) {
          throw new ClusterException(
              "the source "
                  + master.address()
                  + " and the target "
                  + at
                  + " are the same database");
        }
      }
    } finally {
      ask("DEL", mark);
    }
    long present = targetKeys().values().stream().mapToLong(Long::longValue).sum();
    if (present > 0 && !wish.replaces) {
      throw new ClusterException(
          String.format(
              Locale.ROOT,
              "the target at %s already has %,d keys; use --replace to overwrite keys with"
                  + " the same name",
              at,
              present));
    }
  }

  private Reply ask(String... words) {
    Reply reply = target.ask(0, List.of(List.of(words))).getFirst();
    if (reply instanceof Reply.Failure(String message)) {
      throw new ClusterException("the target at " + at + " rejected " + words[0] + ": " + message);
    }
    return reply;
  }

  private Map<Integer, Long> targetKeys() {
    return SourceServer.keys(SourceServer.fields(ask("INFO", "keyspace").text()));
  }

  // ---- by replication

  /** Whether all masters take us for a replica. */
  private boolean follow() {
    List<MasterFeed> feeds = new ArrayList<>();
    try {
      for (SourceServer master : source.masters()) {
        feeds.add(MasterFeed.begin(master.address(), master.access(), wish.spool()));
      }
    } catch (MasterFeed.RefusedException | IOException e) {
      feeds.forEach(MasterFeed::close);
      told.accept("replication is not available, copying key by key: " + e.getMessage());
      return false;
    }
    if (!expiry.begin(nowMs())) {
      told.accept(
          "warning: "
              + at
              + " rejected CONFIG SET keep-expired-until; a key is lost if it expires on the"
              + " target before a TTL extension arrives from the source");
    }
    for (int i = 0; i < feeds.size(); i++) {
      ReplicationImport copy =
          new ReplicationImport(
              source.masters().get(i).address(),
              feeds.get(i),
              new TargetConnections(at, access),
              progress,
              source.isAlone(),
              modules);
      copies.add(copy);
      copy.start();
    }
    return true;
  }

  private boolean runFollowing(long expected) {
    long toldMs = nowMs();
    while (copies.stream().anyMatch(copy -> copy.reachedOffset() < 0)) {
      if (nowMs() - toldMs >= TELL_MS) {
        toldMs = nowMs();
        told.accept("copying: " + progress.text(expected, toldMs - startMs));
      }
      pause();
    }
    awaitStep(TELL_MS);
    expiry.end();
    told.accept(
        String.format(
            Locale.ROOT, "in sync: %,d keys after %.1f s", progress.copied(), seconds(startMs)));
    boolean isSame = compare();
    if (wish.end() == End.NEVER) {
      followOn();
    }
    if (wish.end() == End.SWITCHED && isSame) {
      isSame = change(() -> awaitStep(TELL_MS));
    }
    return isSame;
  }

  private static double seconds(long sinceMs) {
    return (nowMs() - sinceMs) / 1000.0;
  }

  /** Returns when the database has all that the source had when this was called. */
  private void awaitStep(int tellMs) {
    List<Long> ends = source.masters().stream().map(SourceServer::offset).toList();
    long toldMs = nowMs();
    while (behindBytes(ends) > 0) {
      if (nowMs() - toldMs >= tellMs) {
        toldMs = nowMs();
        told.accept(String.format(Locale.ROOT, "%,d bytes behind", behindBytes(ends)));
      }
      pause();
    }
  }

  private void pause() {
    expiry.renew(nowMs());
    PollSleep.ms(POLL_MS);
  }

  private long behindBytes(List<Long> ends) {
    long behind = 0;
    for (int i = 0; i < copies.size(); i++) {
      behind += Math.max(0, ends.get(i) - copies.get(i).reachedOffset());
    }
    return behind;
  }

  private void followOn() {
    told.accept(
        "the target follows the source until you press Ctrl-C; only an import that is started"
            + " with --switch stops writes on the source");
    while (true) {
      PollSleep.ms(TELL_FOLLOWING_MS);
      awaitStep(TELL_FOLLOWING_MS);
      told.accept(
          String.format(
              Locale.ROOT,
              "in sync, %,d writes per second",
              progress.newWrites() * 1000 / TELL_FOLLOWING_MS));
    }
  }

  // ---- key by key

  private boolean runScanning(long expected) {
    Set<Integer> databases = source.databases();
    // Else nobody can tell which keys of the database are the source's.
    boolean deletes = !wish.replaces();
    try (TargetConnections connections = new TargetConnections(at, access)) {
      List<ScanImport> scans =
          source.masters().stream()
              .map(
                  master ->
                      new ScanImport(master.database(), target, connections, progress, modules))
              .toList();
      Thread teller = Thread.ofVirtual().start(() -> tell(expected));
      scans.forEach(scan -> scan.copyAll(databases));
      teller.interrupt();
      told.accept(
          String.format(
              Locale.ROOT, "%,d keys copied after %.1f s", progress.copied(), seconds(startMs)));
      long changed = passes(scans, deletes);
      if (wish.end() != End.SWITCHED) {
        return changed == 0;
      }
      return change(() -> passes(scans, deletes));
    }
  }

  private void tell(long expected) {
    try {
      while (true) {
        Thread.sleep(TELL_MS);
        told.accept("copying: " + progress.text(expected, nowMs() - startMs));
      }
    } catch (InterruptedException _) {
      // All is copied.
    }
  }

  /** Copies again what changed, until little does; the result is how many keys differed last. */
  private long passes(List<ScanImport> scans, boolean deletes) {
    long changed = Long.MAX_VALUE;
    for (int i = 0; i < MAX_PASSES && changed > 0; i++) {
      long before = changed;
      long found = 0;
      // One that the source has emptied meanwhile still has keys here.
      Set<Integer> databases = source.databases();
      databases.addAll(deletes ? targetKeys().keySet() : Set.of());
      for (ScanImport scan : scans) {
        found += scan.mend(databases, deletes);
      }
      changed = found;
      told.accept(String.format(Locale.ROOT, "%,d keys changed during the previous pass", changed));
      if (changed >= before / 2) {
        // No pass will ever find nothing while so much is written.
        break;
      }
    }
    scans.getFirst().copyFunctions();
    return changed;
  }

  // ---- both

  /** Compares some keys; says whether they are the same. */
  private boolean compare() {
    double part = (double) KEYS_COMPARED / Math.max(1, source.keys());
    long compared = 0;
    samples.clear();
    for (SourceServer master : source.masters()) {
      ImportVerifier comparison =
          new ImportVerifier(master.database(), target, modules, new PayloadDigest(false));
      for (Map.Entry<Integer, Long> keys : master.keys().entrySet()) {
        VerificationSample sample = new VerificationSample(comparison, keys.getKey());
        samples.add(sample);
        compared +=
            KeyScanner.some(
                master.database(), keys.getKey(), (long) (keys.getValue() * part), sample::look);
      }
    }
    for (int i = 0; i < LOOKS && !sampled(VerificationSample::unequal).isEmpty(); i++) {
      PollSleep.ms(LOOK_AGAIN_MS);
      awaitStep(TELL_MS);
      samples.forEach(VerificationSample::lookAgain);
    }
    if (!areNone(sampled(VerificationSample::different))) {
      return false;
    }
    int busy = sampled(VerificationSample::unequal).size();
    told.accept(
        String.format(
            Locale.ROOT,
            "verified: %,d sampled keys match%s",
            compared - busy,
            busy == 0 ? "" : ", " + busy + " keys change too often to compare"));
    return true;
  }

  private List<String> sampled(Function<VerificationSample, List<String>> which) {
    return samples.stream().map(which).flatMap(List::stream).toList();
  }

  private boolean areNone(List<String> different) {
    if (!different.isEmpty()) {
      told.accept(
          different.size()
              + " keys differ, for example "
              + String.join(", ", different.subList(0, Math.min(KEYS_SHOWN, different.size()))));
    }
    return different.isEmpty();
  }

  /** Has the source take no more writes once the database has them all. */
  private boolean change(Runnable catchUp) {
    source.masters().forEach(master -> master.pauseWrites(PAUSE_MS));
    long pausedMs = nowMs();
    boolean isDone = false;
    try {
      catchUp.run();
      samples.forEach(VerificationSample::lookAgain);
      // Keys that have expired may count on one side only.
      isDone = areNone(sampled(VerificationSample::unequal)) && (haveSameKeys() || compare());
      if (isDone) {
        source.masters().forEach(SourceServer::refuseWrites);
      }
    } finally {
      source.masters().forEach(SourceServer::resumeWrites);
    }
    if (nowMs() - pausedMs > PAUSE_MS) {
      throw new ClusterException(
          "the cutover took longer than the write pause on the source; restart the import");
    }
    if (isDone) {
      told.accept(
          String.format(
              Locale.ROOT,
              "cutover complete: writes were paused for %.1f s, and the source now rejects"
                  + " them (-NOREPLICAS). Point clients to %s. To undo, run CONFIG SET"
                  + " min-replicas-to-write 0 on the source",
              seconds(pausedMs),
              at));
    }
    return isDone;
  }

  private boolean haveSameKeys() {
    if (wish.replaces() || wish.skipsModules()) {
      return true;
    }
    long there = source.keys();
    long here = targetKeys().values().stream().mapToLong(Long::longValue).sum();
    if (there != here) {
      told.accept(
          String.format(
              Locale.ROOT, "the source has %,d keys, but the target has %,d", there, here));
    }
    return there == here;
  }

  @Override
  public void close() {
    copies.forEach(ReplicationImport::close);
    source.close();
    target.close();
  }
}
