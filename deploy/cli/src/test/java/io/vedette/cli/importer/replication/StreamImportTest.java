package io.vedette.cli.importer.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.destination.TargetLimits;
import io.vedette.cli.importer.destination.TargetPipeline;
import io.vedette.cli.importer.replication.StaleKeys.Key;
import io.vedette.cli.importer.value.ModuleData;
import io.vedette.client.Reply;
import io.vedette.protocol.resp.CommandText;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class StreamImportTest {
  private static final ModuleData REFUSED = new ModuleData(false, Set.of("vadd"));

  private final List<String> sent = new ArrayList<>();
  private final StaleKeys staleKeys = new StaleKeys();
  private Reply reply = new Reply.Text("OK");

  /** Records the commands, except a SELECT of the database that is already selected. */
  private final class Servers implements StreamImport.Source, StreamImport.Target {
    private final boolean isOnlyMaster;
    private String selected;

    Servers(boolean isOnlyMaster) {
      this.isOnlyMaster = isOnlyMaster;
    }

    @Override
    public List<Reply> execute(List<byte[][]> commands) {
      List<Reply> replies = new ArrayList<>();
      for (byte[][] command : commands) {
        String text = Arrays.stream(command).map(Latin1::text).collect(Collectors.joining(" "));
        int queued = sent.size() - 1 - sent.lastIndexOf("MULTI");
        replies.add(
            text.equals("EXEC") ? new Reply.Many(Collections.nCopies(queued, reply)) : reply);
        if (!text.equals(selected)) {
          sent.add(text);
        }
        selected = text.startsWith("SELECT") ? text : selected;
      }
      return replies;
    }

    @Override
    public void executeIdempotent(int database, byte[][] command) {
      execute(List.of(TargetPipeline.select(database), command));
    }

    @Override
    public boolean accepts(byte[][] command) {
      return new TargetLimits(20, 20).accepts(command);
    }

    @Override
    public boolean isOnlyMaster() {
      return isOnlyMaster;
    }

    @Override
    public List<String> keysOf(byte[][] command) {
      throw new AssertionError("not in the command table: " + Latin1.text(command[0]));
    }

    @Override
    public OptionalLong ageMs(long offset) {
      return OptionalLong.of(0);
    }
  }

  private StreamImport newImport(ModuleData modules, boolean isOnlyMaster, long offset) {
    Servers servers = new Servers(isOnlyMaster);
    return new StreamImport(servers, servers, staleKeys, modules, offset, 0);
  }

  private static byte[] stream(String... commands) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (String command : commands) {
      out.writeBytes(CommandText.of(command.split(" ")));
    }
    return out.toByteArray();
  }

  @Test
  @Timeout(20)
  void aLargeCommandInSmallReadsTakesLinearTime() throws Exception {
    byte[] stream = stream("PING " + "x".repeat(32 << 20));
    StreamImport copy = newImport(REFUSED, true, 0);
    for (int at = 0; at < stream.length && !Thread.interrupted(); at += 1024) {
      copy.take(stream, at, Math.min(1024, stream.length - at));
    }
    assertThat(copy.offset()).isEqualTo(stream.length);
  }

  @Test
  void sendsSelectOutsideOfTransactions() throws Exception {
    byte[] stream =
        stream(
            "SET a 1",
            "MULTI",
            "SELECT 2",
            "SET b 2",
            "SET c 3",
            "EXEC",
            "PING",
            "MULTI",
            "SET d 4",
            "SELECT 0",
            "SET e 5",
            "EXEC",
            "MULTI",
            "EXEC",
            "REPLCONF GETACK *",
            "SET f 6");
    for (int step : new int[] {1, 10, stream.length}) {
      sent.clear();
      StreamImport copy = newImport(REFUSED, true, 100);
      for (int at = 0; at < stream.length; at += step) {
        copy.take(stream, at, Math.min(step, stream.length - at));
      }
      assertThat(sent)
          .as("in pieces of " + step)
          .containsExactly(
              "SELECT 0",
              "SET a 1",
              "SELECT 2",
              "MULTI",
              "SET b 2",
              "SET c 3",
              "EXEC",
              "MULTI",
              "SET d 4",
              "EXEC",
              "SELECT 0",
              "MULTI",
              "SET e 5",
              "EXEC",
              "SET f 6");
      assertThat(copy.offset()).isEqualTo(100 + stream.length);
    }
  }

  @Test
  void aGlobalWriteOnOneOfSeveralMastersIsRejected() {
    StreamImport copy = newImport(REFUSED, false, 0);
    byte[] stream = stream("FLUSHALL");
    assertThatThrownBy(() -> copy.take(stream, 0, stream.length)).hasMessageContaining("flushall");
  }

  private List<String> copied(ModuleData modules, String... commands) throws Exception {
    byte[] stream = stream(commands);
    newImport(modules, true, 0).take(stream, 0, stream.length);
    return sent.subList(1, sent.size());
  }

  @Test
  void masterOnlyStreamOptionsAreRemoved() throws Exception {
    assertThat(
            copied(
                REFUSED,
                "xtrim s maxlen = 5 limit 100 acked",
                "xadd limit MINID 3 LIMIT 10 4-0 limit *",
                "xadd s idmp p * 5-0 a b",
                "xadd s maxlen ~ 9 idmp p * * a b",
                "xadd s maxlen 10 idmp q i 6-0 a b",
                "XCFGSET s idmp-duration 50"))
        .containsExactly(
            "xtrim s maxlen = 5 acked",
            "xadd limit MINID 3 4-0 limit *",
            "xadd s 5-0 a b",
            "XIDMPRECORD s p * 5-0",
            "xadd s maxlen 10 6-0 a b",
            "XIDMPRECORD s q i 6-0",
            "XCFGSET s idmp-duration 50");
  }

  @Test
  void moduleWritesAreSkippedOnlyOnRequest() throws Exception {
    ModuleData skipped = new ModuleData(true, REFUSED.commands());
    String restore = "RESTORE u 0 \7-moduleid";
    assertThat(copied(skipped, "MULTI", "VADD v 1", "EXEC", "RENAME v w", restore))
        .containsExactly("DEL w", "COPY v w", "DEL v", "DEL u");
    assertThat(skipped.skipped().values())
        .anyMatch(line -> line.endsWith("such as key 'u'"))
        .contains("the writes of the module command vadd");
    assertThatThrownBy(() -> copied(REFUSED, "VADD v 1")).hasMessageContaining("--skip-modules");
  }

  @Test
  void aKeyThatExpiredBeforeItsRenewalArrivedIsCopiedAgain() throws Exception {
    reply = new Reply.Number(0);
    copied(REFUSED, "PEXPIREAT lock 9", "HSET hash a b");
    assertThat(staleKeys.beginRound(0)).containsExactly(new Key(0, "lock"));
  }

  @Test
  void anArgumentAboveTheTargetsLimitIsNotSent() throws Exception {
    assertThat(copied(REFUSED, "SET a 1", "RESTORE b 0 " + "x".repeat(21)))
        .containsExactly("SET a 1");
    assertThat(staleKeys.beginRound(0)).containsExactly(new Key(0, "b"));
  }

  @Test
  void functionsAreLoadedIdempotently() throws Exception {
    assertThat(
            copied(
                REFUSED,
                "FUNCTION LOAD code",
                "FUNCTION RESTORE p APPEND",
                "FUNCTION RESTORE p FLUSH"))
        .containsExactly(
            "FUNCTION LOAD REPLACE code", "FUNCTION RESTORE p REPLACE", "FUNCTION RESTORE p FLUSH");
  }

  @Test
  void aSwapWithAnUnknownResultNeedsANewSnapshot() {
    reply = TargetPipeline.LOST;
    assertThatThrownBy(() -> copied(REFUSED, "SWAPDB 0 1"))
        .isInstanceOf(ResyncRequiredException.class);
  }
}
