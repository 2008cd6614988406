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
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.health.ZoneView;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.GroupView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One sentinel's description of its cluster.
 *
 * @param hasResponded whether the sentinel responded, even with an error
 * @param refusal why there is no description; empty on success
 * @param shards the shards as {@code SENTINEL TOPOLOGY} lists them; likewise {@code processes} and
 *     {@code members}
 * @param settings the sentinel's directives
 */
record SentinelReport(
    Address from,
    boolean hasResponded,
    String refusal,
    long epoch,
    long revision,
    List<Reply> shards,
    List<Reply> processes,
    List<Reply> members,
    List<ZoneView> zones,
    List<String> zoneWarnings,
    RecoveryView recovery,
    GroupView group,
    Optional<UpgradeView> upgrade,
    List<ReshardClient.Move> moves,
    KeyPlacement placement,
    Map<String, Reply> settings) {
  /** Orders reports from the oldest topology to the newest. */
  static final Comparator<SentinelReport> AGE =
      Comparator.comparingLong(SentinelReport::epoch).thenComparingLong(SentinelReport::revision);

  static final int TIMEOUT_MS = 2000;

  /** Queries a sentinel. A connection failure is returned as a result, not thrown. */
  static SentinelReport ask(Address sentinel, ClientAccess access) {
    try (RespClient client = RespClient.connect(sentinel, TIMEOUT_MS, access)) {
      Reply answer = client.call("SENTINEL", "TOPOLOGY");
      if (answer instanceof Reply.Failure(String message)) {
        return silent(
            sentinel,
            true,
            message.contains("nknown subcommand")
                ? "this is a Redis sentinel, not a Vedette sentinel: " + message
                : message);
      }
      Map<String, Reply> replyFields = answer.fields();
      Optional<UpgradeView> upgrade = UpgradeView.of(replyFields.get("upgrade"));
      if (upgrade.filter(it -> !it.supportedLevel().isObsolete()).isEmpty()) {
        return silent(sentinel, true, "its release is too old; use the 'vedette' of that release");
      }
      return new SentinelReport(
          sentinel,
          true,
          "",
          replyFields.get("epoch") instanceof Reply.Number(long value) ? value : 0,
          replyFields.get("revision") instanceof Reply.Number(long value) ? value : 0,
          replyFields.getOrDefault("shards", new Reply.Nil()).items(),
          replyFields.getOrDefault("processes", new Reply.Nil()).items(),
          replyFields.getOrDefault("members", new Reply.Nil()).items(),
          replyFields.getOrDefault("zones", new Reply.Nil()).items().stream()
              .map(HealthReplies::zone)
              .toList(),
          replyFields.getOrDefault("zone-warnings", new Reply.Nil()).items().stream()
              .map(Reply::text)
              .toList(),
          HealthReplies.recovery(replyFields.get("recovery")),
          HealthReplies.group(replyFields),
          upgrade,
          ReshardClient.moves(replyFields),
          placement(replyFields),
          client.call("SENTINEL", "CONFIG", "GET", "shards", "replicas").fields());
    } catch (IOException e) {
      return silent(sentinel, !ConnectionFailure.isUnresponsive(e), String.valueOf(e.getMessage()));
    }
  }

  /** Returns the placement in a {@code SENTINEL TOPOLOGY} reply. */
  static KeyPlacement placement(Map<String, Reply> topology) {
    return KeyPlacement.of(
        topology.get("placement-rules").items().stream().map(Reply::text).toList());
  }

  private static SentinelReport silent(Address sentinel, boolean hasResponded, String refusal) {
    return new SentinelReport(
        sentinel,
        hasResponded,
        refusal,
        0,
        0,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        RecoveryView.NONE,
        GroupView.NONE,
        Optional.empty(),
        List.of(),
        KeyPlacement.DEFAULT,
        Map.of());
  }

  /** Returns the report of the sentinel with the newest topology; empty if none has answered. */
  static Optional<SentinelReport> newest(List<SentinelReport> reports) {
    return reports.stream().filter(SentinelReport::isReachable).max(AGE);
  }

  boolean isReachable() {
    return refusal.isEmpty();
  }

  /** See {@link ClusterInventory#of}. */
  static ClusterInventory inventory(List<SentinelReport> words, ClientAccess access) {
    SentinelReport newest = newest(words).orElseThrow(() -> refused(words));
    Map<String, Entry> processes = new LinkedHashMap<>();
    for (SentinelReport word : words) {
      for (Reply process : word.processes) {
        Entry entry = entry(process.fields());
        // A node and its embedded proxy share a name, so the key includes the role.
        processes.merge(
            entry.role() + entry.name(), entry, (one, other) -> one.isAlive() ? one : other);
      }
    }
    List<Entry> ordered = new ArrayList<>(processes.values());
    ordered.sort(Comparator.comparing(Entry::role).thenComparing(Entry::name));
    return new ClusterInventory(
        newest.number("shards"), newest.number("replicas"), ordered, access);
  }

  private static ClusterException refused(List<SentinelReport> words) {
    String refusals =
        words.stream()
            .map(word -> "cannot query the sentinel at " + word.from + ": " + word.refusal)
            .collect(Collectors.joining("\n"));
    return words.stream().anyMatch(SentinelReport::hasResponded)
        ? new ClusterException(refusals)
        : new NoSentinelReachableException(refusals);
  }

  int number(String directive) {
    Reply value = settings.get(directive);
    if (value == null) {
      throw new ClusterException(
          "the sentinel at " + from + " did not report its '" + directive + "' setting");
    }
    return Integer.parseInt(value.text());
  }

  private static Entry entry(Map<String, Reply> process) {
    return new Entry(
        ProcessRole.of(process.get("role").text()),
        process.get("name").text(),
        address(process),
        Optional.empty(),
        Long.parseLong(process.get("pid").text()),
        process.get("alive").equals(new Reply.Number(1)) ? Condition.RUNNING : Condition.SILENT);
  }

  static Address address(Map<String, Reply> fields) {
    return new Address(fields.get("ip").text(), Integer.parseInt(fields.get("port").text()));
  }
}
