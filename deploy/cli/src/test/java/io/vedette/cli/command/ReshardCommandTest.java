package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cli.command.ScriptedProcess.ErrorReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the requests of {@code reshard} to a scripted sentinel, whose proxy gives no samples. */
class ReshardCommandTest {
  @AutoClose private final ScriptedProcess sentinel = new ScriptedProcess();
  @AutoClose private final ScriptedProcess proxy = new ScriptedProcess();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final AtomicInteger refusals = new AtomicInteger();
  private volatile int shards = 1;
  private volatile List<String> rules = List.of("old:");
  private volatile int acceptsForeignKeys;
  private volatile boolean checksKeys = true;
  private volatile String misplacedKeys = "";
  private volatile boolean findsMisplacedKeys;

  ReshardCommandTest() throws IOException {
    proxy.answer(_ -> new ErrorReply("ERR unknown subcommand"));
    sentinel.answerAsSentinel(
        command -> command.equals("SENTINEL TOPOLOGY") ? topology() : apply(command));
  }

  private Object topology() {
    List<Object> node = proxy.entry("node", "node-1", true);
    List<Object> fields =
        new ArrayList<>(
            List.of(
                "upgrade", ScriptedProcess.upgrade(acceptsForeignKeys), "placement-rules", rules));
    fields.addAll(
        List.of(
            "shards",
            Collections.nCopies(shards, ScriptedProcess.shard(node, node)),
            "processes",
            List.of(
                sentinel.entry("sentinel", "sentinel-1", true),
                proxy.entry("proxy", "proxy-1", true))));
    if (checksKeys) {
      fields.addAll(List.of("misplaced-keys", misplacedKeys));
    }
    return fields;
  }

  private Object apply(String command) {
    List<String> arguments = List.of(command.split(" "));
    if (command.startsWith("SENTINEL PLACEMENT SET")) {
      rules = arguments.subList(3, arguments.size());
      refusals.set(1);
    } else if (!command.startsWith("SENTINEL RESHARD")) {
      return new ErrorReply("ERR unknown command");
    } else if (refusals.getAndDecrement() > 0) {
      return new ErrorReply("TRYAGAIN the master has not measured its slots");
    } else if (findsMisplacedKeys) {
      misplacedKeys = "shard-0 holds 2 keys of other shards";
    } else {
      shards = Integer.parseInt(arguments.getLast());
    }
    requests.add(command.substring("SENTINEL ".length()));
    return "OK";
  }

  private int reshard(String options) {
    return VedetteCommand.execute(
        ("reshard --sentinel " + sentinel.address() + " " + options).split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          1, --shards 3,                             0, RESHARD 3
          1, --shards 3 --together b: --together a:, 0, PLACEMENT SET a: b:; RESHARD 3
          3, --shards 1 --together a:,               0, PLACEMENT SET old:; RESHARD 1; PLACEMENT SET a:
          1, --together a:,                          0, PLACEMENT SET a:
          1, --clear-rules,                          0, PLACEMENT SET
          1, --shards 3 --together old:,             0, RESHARD 3
          3, --shards 3 --together old:,             0, ''
          3, --shards 1 --together a --together ab,  1, ''
          1, --shards 0 --together a:,               1, ''
          1, --shards 3 --together a: --dry-run,     1, ''
          1, --balance --dry-run,                    2, ''
          1, --together a: --clear-rules,            2, ''
          1, --no-wait,                              2, ''
          """)
  void sendsTheRequestsInOrder(int shardsBefore, String options, int status, String expected) {
    shards = shardsBefore;
    assertThat(reshard(options)).isEqualTo(status);
    assertThat(String.join("; ", requests)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"true, 0, RESHARD 3", "false, 1, ''"})
  void aFailedScanPreventsAReshardOnlyIfTheSentinelsDoNotCheckTheKeys(
      boolean sentinelsCheck, int status, String expected) {
    shards = 2;
    acceptsForeignKeys = 1;
    checksKeys = sentinelsCheck;
    assertThat(reshard("--shards 3")).isEqualTo(status);
    assertThat(String.join("; ", requests)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"--shards 3, 1", "--balance, 1", "--cancel, 0"})
  @Timeout(60)
  void reportsThatTheSentinelsHaveFoundMisplacedKeys(String options, int status) {
    shards = 2;
    findsMisplacedKeys = true;
    assertThat(reshard(options)).isEqualTo(status);
    assertThat(requests).hasSize(1);
  }

  @Test
  void aSilentProxyDoesNotPreventAReshard() {
    proxy.answer(null);
    assertThat(reshard("--shards 2")).isZero();
    assertThat(requests).containsExactly("RESHARD 2");
  }
}
