package io.vedette.cli.lostwrites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cli.client.CommandChannel;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.aof.LostWritesHeader;
import io.vedette.protocol.aof.RepeatedWrites;
import io.vedette.protocol.aof.RepeatedWrites.Range;
import io.vedette.protocol.resp.CommandText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the content of a database after lost writes are replayed. */
class LostWritesReplayTest {
  private static final long NOW_MS = 100_000;

  @TempDir Path directory;

  /** Strings by their key, fields of hashes by key and field. */
  private final Map<String, String> data = new TreeMap<>();

  private final ByteArrayOutputStream lost = new ByteArrayOutputStream();

  private String exactlyOnce = "no";
  private String master = "host:1";

  /** Null for a file of release 0.10. */
  private RepeatedWrites repeated;

  private Runnable afterIncr = () -> {};

  private void lose(String... command) {
    lost.writeBytes(CommandText.of(command));
  }

  private List<Reply> execute(int database, List<List<String>> commands) {
    return commands.stream().map(this::execute).toList();
  }

  private Reply execute(List<String> words) {
    String key = words.get(1);
    return switch (words.getFirst()) {
      case "CONFIG" ->
          new Reply.Many(List.of(new Reply.Text(words.get(2)), new Reply.Text(exactlyOnce)));
      case "GET" -> get(key);
      case "SET" -> put(key, words.get(2));
      case "HSET" -> put(key + "." + words.get(2), words.get(3));
      case "HMGET" -> new Reply.Many(List.of(get(key + "." + words.get(2))));
      case "HDEL" -> new Reply.Number(data.remove(key + "." + words.get(2)) == null ? 0 : 1);
      case "INCR" -> {
        put(key, Long.toString(Long.parseLong(data.getOrDefault(key, "0")) + 1));
        afterIncr.run();
        yield key.equals("unconfirmed")
            ? new Reply.Failure("UNKNOWN The command was executed")
            : get(key);
      }
      case "PEXPIRETIME" -> new Reply.Number(data.containsKey(key) ? -1 : -2);
      default -> new Reply.Failure("ERR " + words);
    };
  }

  private Reply get(String place) {
    return data.containsKey(place) ? new Reply.Text(data.get(place)) : new Reply.Nil();
  }

  private Reply put(String place, String value) {
    data.put(place, value);
    return new Reply.Text("OK");
  }

  private LostWritesReplay.Result replay(boolean overwrites) throws IOException {
    Path path = directory.resolve("one.aof");
    if (!Files.exists(path)) {
      LostWritesHeader head = new LostWritesHeader(Instant.EPOCH, master, "id", 0, 9, 0, 0);
      if (repeated != null) {
        head = head.with(0, 0, head.toBytes().length + lost.size());
        lost.writeBytes(repeated.toBytes());
      }
      Files.write(path, head.toBytes());
      Files.write(path, lost.toByteArray(), StandardOpenOption.APPEND);
    }
    LostWritesReport survey =
        new LostWritesReport(
            List.of(LostWritesFile.read(path)),
            Set.of(),
            Optional.of((CommandChannel) this::execute),
            NewerWrites.unknown(),
            NOW_MS);
    return new LostWritesReplay(
            this::execute, _ -> overwrites, line -> assertThat(line).contains("UNKNOWN"))
        .run(survey);
  }

  /** The second write of each pair looks redundant, but is needed once the first is replayed. */
  @Test
  void writesAfterAReplayedWriteAreReplayedToo() throws IOException {
    data.put("h.count", "2");
    lose("HSET", "h", "added", "1");
    lose("HDEL", "h", "added");
    lose("HSET", "h", "count", "1");
    lose("HSET", "h", "count", "2");
    replay(true);
    assertThat(data).isEqualTo(Map.of("h.count", "2"));
  }

  @Test
  void paddingFromAnInterruptedSaveIsIgnored() throws IOException {
    data.put("visits", "5");
    lose("INCR", "visits");
    replay(true);
    Path replayed = directory.resolve("one.aof" + LostWritesHeader.REPLAYED_SUFFIX);
    Files.writeString(replayed, "\n\n", StandardOpenOption.APPEND);
    replay(true);
    assertThat(data).isEqualTo(Map.of("visits", "6"));
  }

  @Test
  void expiredWritesAreNotReplayed() throws IOException {
    lose("HSET", "session", "user", "7");
    lose("PEXPIREAT", "session", "99999");
    lose("HSET", "session", "page", "home");
    lose("SET", "token", "x", "PXAT", "99999");
    lose("SET", "kept", "x", "PXAT", "100001");
    replay(true);
    assertThat(data).isEqualTo(Map.of("kept", "x"));
  }

  @Test
  void replaysIncrOnceAndOverwritesNewerValuesOnlyOnRequest() throws IOException {
    data.put("visits", "5");
    data.put("balance", "75");
    lose("INCR", "visits");
    lose("SET", "balance", "90");
    assertThat(replay(false)).isEqualTo(new LostWritesReplay.Result(1, 0, 1, 0, 0));
    assertThat(replay(false)).isEqualTo(new LostWritesReplay.Result(0, 0, 1, 0, 0));
    assertThat(data).isEqualTo(Map.of("visits", "6", "balance", "75"));
    assertThat(replay(true)).isEqualTo(new LostWritesReplay.Result(1, 0, 0, 0, 0));
    assertThat(data).isEqualTo(Map.of("visits", "6", "balance", "90"));
  }

  @Test
  void aWriteThatAProxyMayHaveResentNeedsConfirmation() throws IOException {
    exactlyOnce = "yes";
    data.put("visits", "5");
    lose("INCR", "visits");

    assertThat(replay(false)).isEqualTo(new LostWritesReplay.Result(0, 0, 1, 0, 0));
    assertThat(data).isEqualTo(Map.of("visits", "5"));
  }

  @Test
  void onlyTheWritesThatWereNotResentAreReplayedWithoutAQuestion() throws IOException {
    exactlyOnce = "yes";
    repeated =
        new RepeatedWrites(List.of(new Range(7, 1, 1), new Range(RepeatedWrites.MIGRATION, 2, 2)));
    data.putAll(Map.of("visits", "5", "moved", "x"));
    lose("INCR", "visits");
    lose("INCR", "visits");
    lose("UNLINK", "moved");

    assertThat(replay(false)).isEqualTo(new LostWritesReplay.Result(1, 0, 0, 0, 2));
    assertThat(replay(true)).isEqualTo(new LostWritesReplay.Result(0, 0, 0, 0, 2));
    assertThat(data).isEqualTo(Map.of("visits", "6", "moved", "x"));
  }

  @Test
  void aWriteWithAnUnknownOutcomeIsNotReplayedAgain() throws IOException {
    lose("INCR", "unconfirmed");
    lose("INCR", "disconnected");
    afterIncr =
        () -> {
          if (data.containsKey("disconnected")) {
            throw new ClusterException("connection failed");
          }
        };
    assertThatThrownBy(() -> replay(true)).hasMessage("connection failed");
    afterIncr = () -> {};
    replay(true);
    assertThat(data).isEqualTo(Map.of("unconfirmed", "1", "disconnected", "1"));
  }

  @Test
  void aReplayThatIsKilledHasRecordedItsWrites() throws IOException {
    Path record = directory.resolve("one.aof" + LostWritesHeader.REPLAYED_SUFFIX);
    lose("INCR", "visits");
    afterIncr = () -> assertThat(record).hasContent("0-0");
    assertThat(replay(true).played()).isOne();
  }

  @Test
  void afterAPromotionOnlyChangedKeysNeedConfirmation() throws IOException {
    exactlyOnce = "yes";
    master = LostWritesHeader.OTHER_SITE;
    repeated = new RepeatedWrites(List.of(new Range(7, 0, 1)));
    data.put("balance", "new");
    lose("SET", "order", "1");
    lose("SET", "balance", "old");
    assertThat(replay(false)).isEqualTo(new LostWritesReplay.Result(1, 0, 1, 0, 0));
    assertThat(data).isEqualTo(Map.of("order", "1", "balance", "new"));
  }
}
