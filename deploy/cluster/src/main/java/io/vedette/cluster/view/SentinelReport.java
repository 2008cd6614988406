package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.ConnectionFailure;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.NoSentinelReachableException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.view.ClusterInventory.Condition;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.status.ClusterDocument;
import io.vedette.protocol.status.ClusterDocument.CopyEntry;
import io.vedette.protocol.status.ClusterDocument.ProcessEntry;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/**
 * One sentinel's description of its cluster.
 *
 * @param refusal why there is no description; empty on success
 * @param document {@link #EMPTY} unless the sentinel has answered
 * @param settings the sentinel's directives
 */
public record SentinelReport(
    Address address,
    Outcome outcome,
    String refusal,
    ClusterDocument document,
    Map<String, Reply> settings) {
  /** How a query has ended. */
  public enum Outcome {
    ANSWERED,
    /** The sentinel has sent an error, or is of the wrong kind. */
    REFUSED,
    AT_MAXCLIENTS,
    SILENT;

    /** Describes a failure. */
    public String text() {
      return this == AT_MAXCLIENTS ? "at maxclients" : "not responding";
    }
  }

  static final ClusterDocument EMPTY = DocumentReader.read(new Reply.Nil(), ClusterDocument.class);

  /** Orders reports from the oldest topology to the newest. */
  static final Comparator<SentinelReport> AGE =
      Comparator.comparingLong(SentinelReport::epoch)
          .thenComparingLong(it -> it.document.revision());

  static final int TIMEOUT_MS = 2000;

  static final String MAXCLIENTS_REMEDY =
      "close idle connections to the sentinel, or raise 'maxclients' in its file and restart it";

  /** Queries a sentinel. A connection failure is returned as a result, not thrown. */
  static SentinelReport ask(Address sentinel, ClientAccess access) {
    try (RespClient client = RespClient.connect(sentinel, TIMEOUT_MS, access)) {
      Reply answer = client.call("SENTINEL", "TOPOLOGY");
      if (answer instanceof Reply.Failure(String message)) {
        return refused(sentinel, message);
      }
      ClusterDocument document = DocumentReader.read(answer, ClusterDocument.class);
      if (document.upgrade().supportedLevel().isObsolete()) {
        return refused(sentinel, "its release is too old; use the 'vedette' of that release");
      }
      Reply settings = client.call("SENTINEL", "CONFIG", "GET", "shards", "replicas");
      return new SentinelReport(sentinel, Outcome.ANSWERED, "", document, settings.fields());
    } catch (IOException e) {
      if (e.getCause() instanceof SSLException && rejectsInPlaintext(sentinel)) {
        return atMaxClients(sentinel);
      }
      String message = String.valueOf(e.getMessage());
      return ConnectionFailure.isUnresponsive(e)
          ? new SentinelReport(sentinel, Outcome.SILENT, message, EMPTY, Map.of())
          : refused(sentinel, message);
    }
  }

  /** A full TLS port sends its error before the handshake, which then fails. */
  private static boolean rejectsInPlaintext(Address sentinel) {
    try {
      return isAtMaxClients(
          RespClient.callOnce(sentinel, TIMEOUT_MS, ClientAccess.OPEN, "PING").text());
    } catch (IOException _) {
      return false;
    }
  }

  private static boolean isAtMaxClients(String error) {
    return Refusal.parse(error).equals(ConnectionFailure.MAX_CLIENTS);
  }

  private static SentinelReport atMaxClients(Address sentinel) {
    String refusal = "it has reached maxclients; " + MAXCLIENTS_REMEDY;
    return new SentinelReport(sentinel, Outcome.AT_MAXCLIENTS, refusal, EMPTY, Map.of());
  }

  private static SentinelReport refused(Address sentinel, String error) {
    if (isAtMaxClients(error)) {
      return atMaxClients(sentinel);
    }
    String hint =
        error.contains("nknown subcommand")
            ? "this is a Redis sentinel, not a Vedette sentinel: "
            : "";
    return new SentinelReport(sentinel, Outcome.REFUSED, hint + error, EMPTY, Map.of());
  }

  /** Returns the report of the sentinel with the newest topology; empty if none has answered. */
  static Optional<SentinelReport> newest(List<SentinelReport> reports) {
    return reports.stream().filter(SentinelReport::isReachable).max(AGE);
  }

  static ClusterDocument newestDocument(List<SentinelReport> reports) {
    return newest(reports).map(SentinelReport::document).orElse(EMPTY);
  }

  public boolean isReachable() {
    return outcome == Outcome.ANSWERED;
  }

  /** Returns the epoch of its topology; 0 if it has none. */
  public long epoch() {
    return document.epoch();
  }

  /** See {@link ClusterInventory#of}. */
  static ClusterInventory inventory(List<SentinelReport> reports, ClientAccess access) {
    SentinelReport newest = newest(reports).orElseThrow(() -> failure(reports));
    Map<Entry, Entry> processes =
        new TreeMap<>(Comparator.comparing(Entry::role).thenComparing(Entry::name));
    reports.stream()
        .flatMap(it -> it.document.processes().stream())
        .map(SentinelReport::entry)
        .forEach(it -> processes.merge(it, it, (one, other) -> one.isAlive() ? one : other));
    return new ClusterInventory(
        newest.number("shards"),
        newest.number("replicas"),
        List.copyOf(processes.values()),
        access);
  }

  private static ClusterException failure(List<SentinelReport> reports) {
    String refusals =
        reports.stream()
            .map(it -> "cannot query the sentinel at " + it.address + ": " + it.refusal)
            .collect(Collectors.joining("\n"));
    return reports.stream().allMatch(it -> it.outcome == Outcome.SILENT)
        ? new NoSentinelReachableException(refusals)
        : new ClusterException(refusals);
  }

  int number(String directive) {
    if (!settings.containsKey(directive)) {
      throw ClusterException.format(
          "the sentinel at %s did not report its '%s' setting", address, directive);
    }
    return Integer.parseInt(settings.get(directive).text());
  }

  private static Entry entry(ProcessEntry process) {
    return new Entry(
        ProcessRole.of(process.role()),
        process.name(),
        new Address(process.ip(), process.port()),
        Optional.empty(),
        process.pid(),
        process.isAlive() ? Condition.RUNNING : Condition.SILENT);
  }

  public static Address addressOf(CopyEntry copy) {
    return new Address(copy.ip(), copy.port());
  }
}
