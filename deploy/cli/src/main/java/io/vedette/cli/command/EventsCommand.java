package io.vedette.cli.command;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.local.HostConfiguration;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.text.TextTable;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.runtime.json.Json;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code events} command: prints the sentinels' history of changes. */
@Command(
    name = "events",
    description =
        "Show the outages, stalls and flushes, and the changes of masters, voters, members and slots.")
final class EventsCommand implements Runnable {
  private static final int TIMEOUT_MS = 2_000;
  private static final Pattern AGE = Pattern.compile("(\\d{1,9})([smhd])");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

  @Option(
      names = "--since",
      paramLabel = "WHEN",
      description =
          "An age such as 30m, 12h or 7d, a date, or a time such as 2026-12-26T18:00 (default: all).")
  private String since;

  @Option(names = "--json", description = "Print a JSON array.")
  private boolean isJson;

  @Mixin private ClusterSelection cluster;

  @Override
  public void run() {
    cluster.defaultTo(HostConfiguration.INSTALLED);
    ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
    long sinceMs = since == null ? Long.MIN_VALUE : parseSince(since, now);
    List<Map<String, Object>> events = merge(fetch(cluster.inventory()), sinceMs);
    if (isJson) {
      System.out.println(Json.write(events));
    } else if (events.isEmpty()) {
      System.out.println(since == null ? "no changes recorded" : "no changes in that period");
    } else {
      System.out.print(TextTable.draw(events.stream().map(it -> row(it, now.getZone())).toList()));
    }
  }

  /** Returns the Unix time in milliseconds. */
  static long parseSince(String text, ZonedDateTime now) {
    Matcher age = AGE.matcher(text);
    if (age.matches()) {
      return now.toInstant()
          .minus(Duration.parse((age.group(2).equals("d") ? "P" : "PT") + text))
          .toEpochMilli();
    }
    String time = text.contains(":") ? text.replace(' ', 'T') : text + "T00:00";
    try {
      return DateTimeFormatter.ISO_DATE_TIME
          .withZone(now.getZone())
          .parse(time, Instant::from)
          .toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      throw new ClusterException(
          "--since "
              + text
              + " is not an age or a time; use 90s, 30m, 12h, 7d, 2026-12-26 or 2026-12-26T18:00",
          e);
    }
  }

  /** Asks every sentinel, because one that has just returned may not have caught up. */
  private static List<Reply> fetch(ClusterInventory inventory) {
    List<Reply> histories = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    for (Address address : inventory.sentinels()) {
      try (RespClient sentinel = RespClient.connect(address, TIMEOUT_MS, inventory.access())) {
        Reply reply = sentinel.call("SENTINEL", "EVENTS");
        if (reply instanceof Reply.Failure(String message)) {
          failures.add(address + ": " + message);
        } else {
          histories.add(reply);
        }
      } catch (IOException e) {
        failures.add(address + ": " + e.getMessage());
      }
    }
    if (histories.isEmpty()) {
      throw new ClusterException(
          "cannot get the history from any sentinel: " + String.join("; ", failures));
    }
    failures.forEach(failure -> System.err.println("warning: no history from " + failure));
    return histories;
  }

  /**
   * Returns each change once, oldest first. A sentinel that was paused has recorded a late time.
   */
  static List<Map<String, Object>> merge(List<Reply> histories, long sinceMs) {
    Map<List<Object>, Map<String, Object>> byId = new LinkedHashMap<>();
    long outageEndMs = Long.MIN_VALUE;
    for (Map<String, Object> event :
        histories.stream()
            .flatMap(history -> history.items().stream())
            .map(EventsCommand::fields)
            .sorted(
                Comparator.comparingLong(EventsCommand::atMs).thenComparing(it -> -durationMs(it)))
            .toList()) {
      if (event.containsKey("durationMs")) {
        // A sentinel that lacks one proxy's report has only a part of the outage.
        if (atMs(event) <= outageEndMs) {
          continue;
        }
        outageEndMs = atMs(event) + durationMs(event);
      }
      byId.putIfAbsent(
          List.of(event.get("version"), event.get("subject"), event.get("change")), event);
    }
    return byId.values().stream().filter(it -> atMs(it) + durationMs(it) >= sinceMs).toList();
  }

  private static long durationMs(Map<String, Object> event) {
    return (Long) event.getOrDefault("durationMs", 0L);
  }

  private static Map<String, Object> fields(Reply event) {
    Map<String, Object> fields = new LinkedHashMap<>();
    event
        .fields()
        .forEach((name, value) ->
            fields.put(name, value instanceof Reply.Number(long number) ? number : value.text()));
    return fields;
  }

  private static long atMs(Map<String, Object> event) {
    return (Long) event.get("atMs");
  }

  private static List<String> row(Map<String, Object> event, ZoneId zone) {
    return Stream.concat(
            Stream.of(TIME.format(Instant.ofEpochMilli(atMs(event)).atZone(zone))),
            Stream.of("subject", "kind", "change", "summary").map(it -> event.get(it).toString()))
        .toList();
  }
}
