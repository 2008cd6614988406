package io.vedette.cli.command;

import io.vedette.cli.client.DatabaseClient;
import io.vedette.cli.lostwrites.LostWrite;
import io.vedette.cli.lostwrites.LostWriteStatus;
import io.vedette.cli.lostwrites.LostWritesFile;
import io.vedette.cli.lostwrites.LostWritesReplay;
import io.vedette.cli.lostwrites.LostWritesReport;
import io.vedette.cli.lostwrites.NewerWrites;
import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.text.TextTable;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ShardView;
import io.vedette.protocol.resp.EscapedText;
import io.vedette.runtime.config.ByteStrings;
import io.vedette.runtime.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code lost-writes} command. */
@Command(
    name = "lost-writes",
    description = {
      "Inspect and replay writes that were lost in a failover.",
      "When a shard copy rejoins as a replica, it saves the writes that the new master"
          + " lacks to a file. The default command is 'list'."
    },
    subcommands = {
      LostWritesCommand.ListFiles.class,
      LostWritesCommand.Show.class,
      LostWritesCommand.PlayBack.class
    })
final class LostWritesCommand implements Callable<Integer> {
  @Mixin private ClusterSelection cluster;

  @Override
  public Integer call() {
    return list(cluster, false);
  }

  private static String count(long writes) {
    return writes + (writes == 1 ? " write" : " writes");
  }

  private static int list(ClusterSelection cluster, boolean json) {
    List<LostWritesFile> files = LostWritesFile.below(cluster.dir());
    if (json) {
      System.out.println(Json.write(files.stream().map(LostWritesCommand::fileJson).toList()));
    } else if (files.isEmpty()) {
      System.out.println("no lost-writes files found in " + cluster.dir());
    } else {
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("FILE", "COPY", "WRITES", "NOT SAVED", "NEW MASTER"));
      for (LostWritesFile file : files) {
        long missing = file.head().missingBytes();
        rows.add(
            List.of(
                file.name(),
                file.copy(),
                Long.toString(file.head().writes()),
                missing == 0 ? "-" : missing + " bytes",
                file.head().master()));
      }
      System.out.print(TextTable.draw(rows));
    }
    return 0;
  }

  private static Map<String, Object> fileJson(LostWritesFile file) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("file", file.path().toString());
    json.put("copy", file.copy());
    json.put("at", file.head().at().toString());
    json.put("master", file.head().master());
    json.put("writes", file.head().writes());
    json.put("missingBytes", file.head().missingBytes());
    return json;
  }

  @Command(
      name = "list",
      description =
          "List the lost-writes files. A shard copy creates one each time it loses writes.")
  static final class ListFiles implements Callable<Integer> {
    @Mixin private ClusterSelection cluster;

    @Option(names = "--json", description = "Print the output as JSON.")
    private boolean json;

    @Override
    public Integer call() {
      return list(cluster, json);
    }
  }

  /** The options that select the lost writes and their database. */
  static final class Choice {
    @Parameters(
        paramLabel = "FILE",
        arity = "0..*",
        description = "File names as shown by 'list', or paths (default: all files).")
    private List<String> names = List.of();

    @Option(
        names = "--only",
        paramLabel = "KEY",
        description = "Select only writes to this key. Repeatable.")
    private List<String> keys = List.of();

    @Option(
        names = "--at",
        paramLabel = "HOST:PORT",
        description = "Proxy or server to connect to (default: the cluster's proxy).")
    private String at;

    @Mixin private ClusterSelection cluster;

    private List<LostWritesFile> files() {
      List<LostWritesFile> all = LostWritesFile.below(cluster.dir());
      if (names.isEmpty()) {
        return LostWritesFile.distinct(all);
      }
      List<LostWritesFile> chosen = new ArrayList<>();
      for (String name : names) {
        List<LostWritesFile> named = all.stream().filter(file -> file.name().equals(name)).toList();
        if (named.isEmpty() && !Files.isRegularFile(Path.of(name))) {
          throw new ClusterException("no lost-writes file named " + name + " in " + cluster.dir());
        }
        chosen.addAll(named.isEmpty() ? List.of(LostWritesFile.read(Path.of(name))) : named);
      }
      return LostWritesFile.distinct(chosen);
    }

    /** The running database, and the lookup of keys written since the failover. */
    private record Present(DatabaseClient database, NewerWrites newer) {}

    private LostWritesReport survey(Optional<Present> present) {
      Set<String> wanted = keys.stream().map(ByteStrings::encode).collect(Collectors.toSet());
      return new LostWritesReport(
          files(),
          wanted,
          present.map(Present::database),
          present.map(Present::newer).orElse(NewerWrites.unknown()),
          System.currentTimeMillis());
    }

    private Present connect() {
      if (at != null) {
        try {
          Address server = Address.parse(at);
          DatabaseClient database = DatabaseClient.connect(server, cluster.access());
          Map<String, Address> masters = database.masters();
          return new Present(
              database,
              new NewerWrites(
                  file ->
                      masters.isEmpty()
                          ? Optional.of(server)
                          : Optional.ofNullable(masters.get(file.shard())),
                  cluster.access()));
        } catch (IllegalArgumentException e) {
          throw new ClusterException(e.getMessage(), e);
        }
      }
      ClusterInventory roster = cluster.inventory();
      ClusterView view = ClusterView.look(roster);
      Address proxy =
          view.requireProxy("the cluster has no known proxy; specify a server with --at HOST:PORT");
      Map<String, Address> masters =
          view.shards().stream()
              .collect(Collectors.toMap(ShardView::name, shard -> shard.master().address()));
      return new Present(
          DatabaseClient.connect(proxy, roster.access()),
          new NewerWrites(file -> Optional.ofNullable(masters.get(file.shard())), roster.access()));
    }
  }

  @Command(
      name = "show",
      description = {
        "Show lost writes and compare each with the current data.",
        "Each write has one of these states:",
        "  gone      the key, field or member does not exist",
        "  older     the key has an earlier value and has not changed since",
        "  newer     the key was written or deleted after the lost write",
        "  differs   the value differs; it is unknown which one is newer",
        "  same      the key already has the lost value",
        "  adds      the write adds to the current value, such as a counter",
        "  unsure    the current value does not show whether the write is missing",
        "  replaced  a later lost write overwrites this one",
        "  expired   the lost value would have expired by now",
        "  played    the write was already replayed",
        "  resent    a proxy, a transaction or a slot migration has repeated the write",
        "  no key    the command has no key, such as FLUSHALL"
      })
  static final class Show implements Callable<Integer> {
    @Mixin private Choice choice;

    @Option(names = "--json", description = "Print the output as JSON.")
    private boolean json;

    private String before = "[";

    @Override
    public Integer call() {
      Optional<Choice.Present> present = present();
      Map<LostWriteStatus, Long> counts = new EnumMap<>(LostWriteStatus.class);
      choice
          .survey(present)
          .show((file, write, today, value) -> {
            counts.merge(today, 1L, Long::sum);
            if (json) {
              System.out.print(before + Json.write(json(file, write, today, value)));
              before = ",\n ";
            } else {
              System.out.println(line(write, today, value));
            }
          });
      present.map(Choice.Present::database).ifPresent(DatabaseClient::close);
      if (json) {
        System.out.println(before.equals("[") ? "[]" : "]");
      } else {
        System.out.println(sum(counts));
      }
      long missingBytes = choice.files().stream().mapToLong(it -> it.head().missingBytes()).sum();
      if (missingBytes > 0) {
        System.err.println(
            "warning: another "
                + missingBytes
                + " bytes of the replication stream were lost and are not in these files; look for"
                + " a directory 'replaced' beside 'lost-writes'");
      }
      return 0;
    }

    /** Returns empty if the database is unreachable; the files can still be read. */
    private Optional<Choice.Present> present() {
      try {
        return Optional.of(choice.connect());
      } catch (ClusterException e) {
        System.err.println("cannot compare with the current data: " + e.getMessage());
        return Optional.empty();
      }
    }

    private static String line(LostWrite write, LostWriteStatus today, String value) {
      StringBuilder line = new StringBuilder();
      line.append(time(write).orElse("-"));
      line.append(" ".repeat(22 - line.length())).append(today.word());
      line.append(" ".repeat(32 - line.length())).append(EscapedText.command(write.arguments()));
      if (write.database() != 0) {
        line.append("  (database ").append(write.database()).append(')');
      }
      if (!value.isEmpty() && today != LostWriteStatus.SAME) {
        line.append("  (current ").append(EscapedText.shortened(value)).append(')');
      }
      return line.toString();
    }

    private static Optional<String> time(LostWrite write) {
      return write.notBeforeSeconds() < 0
          ? Optional.empty()
          : Optional.of(Instant.ofEpochSecond(write.notBeforeSeconds()).toString());
    }

    private static String sum(Map<LostWriteStatus, Long> counts) {
      long all = counts.values().stream().mapToLong(Long::longValue).sum();
      String each =
          counts.entrySet().stream()
              .filter(count -> count.getKey() != LostWriteStatus.UNKNOWN)
              .map(count -> count.getValue() + " " + count.getKey().word())
              .collect(Collectors.joining(", "));
      return count(all) + (each.isEmpty() ? "" : ": " + each);
    }

    private static Map<String, Object> json(
        LostWritesFile file, LostWrite write, LostWriteStatus today, String value) {
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("file", file.name());
      json.put("copy", file.copy());
      json.put("notBefore", time(write).orElse(null));
      json.put("database", write.database());
      json.put("command", write.arguments().stream().map(Show::text).toList());
      json.put("keys", write.keys().stream().map(Show::text).toList());
      json.put("today", today.word());
      json.put("value", text(value));
      return json;
    }

    /** Returns a string, or a base64 object if the bytes are not valid UTF-8. */
    private static Object text(String bytes) {
      String text = EscapedText.utf8(bytes);
      return text != null
          ? text
          : Map.of(
              "base64",
              Base64.getEncoder().encodeToString(bytes.getBytes(StandardCharsets.ISO_8859_1)));
    }
  }

  @Command(
      name = "replay",
      description = {
        "Replay lost writes. Asks before overwriting a value that may be newer.",
        "Skips the writes that the cluster has resent, even with --yes.",
        "Replayed writes are recorded, so running the command again does not repeat them.",
        "Exits with status 0 if no writes remain to be replayed."
      })
  static final class PlayBack implements Callable<Integer> {
    private static final int KEYS_SHOWN = 20;

    @Mixin private Choice choice;

    @Option(names = "--all", description = "Replay the writes to all keys.")
    private boolean all;

    @Option(
        names = {"--yes", "--force"},
        description = "Overwrite newer values without asking.")
    private boolean yes;

    @Override
    public Integer call() {
      if (all == !choice.keys.isEmpty()) {
        throw new ClusterException("specify either --only KEY or --all");
      }
      Choice.Present present = choice.connect();
      try (DatabaseClient database = present.database()) {
        LostWritesReplay.Result result =
            new LostWritesReplay(database, this::mayReplace, System.err::println)
                .run(choice.survey(Optional.of(present)));
        System.out.println(count(result.played()) + " replayed");
        tell(result.resent(), "skipped because the cluster resends such writes by itself");
        tell(result.left(), "skipped because the current value may be newer");
        tell(result.failed(), "rejected by the server");
        tell(
            result.keyless(),
            "skipped because the command has no key; run such commands manually if needed");
        return result.left() + result.failed() + result.keyless() == 0 ? 0 : 1;
      }
    }

    private static void tell(long writes, String what) {
      if (writes > 0) {
        System.out.println(count(writes) + " " + what);
      }
    }

    private boolean mayReplace(Set<String> keys) {
      if (yes) {
        return true;
      }
      System.out.println(
          "These keys may have newer values, or a proxy may have resent their writes:");
      keys.stream()
          .limit(KEYS_SHOWN)
          .forEach(key -> System.out.println("  " + EscapedText.of(key)));
      if (keys.size() > KEYS_SHOWN) {
        System.out.println("  and " + (keys.size() - KEYS_SHOWN) + " more");
      }
      System.out.print("Overwrite them? [y/N]: ");
      System.out.flush();
      try {
        int answer = System.in.read();
        System.out.println();
        return answer == 'y' || answer == 'Y';
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
