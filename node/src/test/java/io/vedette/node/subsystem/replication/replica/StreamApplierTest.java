package io.vedette.node.subsystem.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.vedette.node.engine.execution.ReplicatedCommandExecutor;
import io.vedette.node.log.LogReader;
import io.vedette.node.log.ReplicationLog;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamApplierTest {
  private static final String[] ALL_FOUR = {"0 SETa", "0 SETb", "0 SETc", "0 SETd"};

  private final ReplicationLog log = new ReplicationLog(ReplicationLog.MIN_BACKLOG_BYTES, 0);
  private final List<String> executed = new ArrayList<>();
  private final StreamApplier applier = applierOf(log);

  private StreamApplier applierOf(ReplicationLog into) {
    return new StreamApplier(
        into,
        new ReplicatedCommandExecutor() {
          @Override
          public boolean supports(CommandBatch batch, int command) {
            return !word(batch, command, 0).equals("XADD");
          }

          @Override
          public boolean hasDatabase(int index) {
            return index < 16;
          }

          @Override
          public void execute(CommandBatch batch, int command, int database) {
            executed.add(database + " " + word(batch, command, 0) + word(batch, command, 1));
          }
        });
  }

  private static String word(CommandBatch batch, int command, int argument) {
    return new String(
        batch.bytes(),
        batch.offset(command, argument),
        batch.length(command, argument),
        StandardCharsets.US_ASCII);
  }

  private static String resp(String... commands) {
    StringBuilder out = new StringBuilder();
    for (String command : commands) {
      String[] words = command.split(" ");
      out.append('*').append(words.length).append("\r\n");
      for (String w : words) {
        out.append('$').append(w.length()).append("\r\n").append(w).append("\r\n");
      }
    }
    return out.toString();
  }

  /** Feeds a text in pieces, as a link does. */
  private String feed(String text, int pieceLength) throws ProtocolException {
    return feed(applier, text, pieceLength);
  }

  private static String feed(StreamApplier applier, String text, int pieceLength)
      throws ProtocolException {
    RequestParser parser = new RequestParser();
    CommandBatch receiving = new CommandBatch().enableLargeValues();
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    String unsupported = null;
    for (int i = 0; i < bytes.length && unsupported == null; i += pieceLength) {
      receiving.append(bytes, i, Math.min(pieceLength, bytes.length - i));
      parser.parse(receiving, RespLimits.AUTHENTICATED);
      if (receiving.size() > 0) {
        CommandBatch complete = receiving;
        receiving = new CommandBatch();
        complete.movePartialTo(receiving);
        unsupported = applier.apply(complete);
      }
    }
    return unsupported;
  }

  @Test
  void runsTheOffsetCallbackAtTheExactOffsetForAnyChunkSize() throws ProtocolException {
    String before = resp("SELECT 2", "SET a 1", "MULTI", "SET b 2", "EXEC");
    String text = before + resp("SET c 3", "SELECT 3", "SET d 4");
    for (int piece = 1; piece <= text.length(); piece++) {
      ReplicationLog ours = new ReplicationLog(ReplicationLog.MIN_BACKLOG_BYTES, 0);
      List<String> passed = new ArrayList<>();
      StreamApplier streamed = applierOf(ours);
      streamed.whenReached(
          before.length(), () -> passed.add(ours.offset() + " in " + streamed.database()));
      feed(streamed, text, piece);
      assertThat(passed).as("in pieces of %d", piece).containsExactly(before.length() + " in 2");
      assertThat(ours.offset()).isEqualTo(text.length());
    }
    StreamApplier forgetful = applierOf(log);
    forgetful.whenReached(1, () -> executed.add("passed"));
    forgetful.cancelOffsetCallback();
    feed(forgetful, text, text.length());
    assertThat(executed).doesNotContain("passed");
    forgetful.whenReached(log.offset(), () -> executed.add("there already"));
    assertThat(executed).endsWith("there already");
  }

  @Test
  void appliesLargeValuesForAnyChunkSize() throws ProtocolException {
    String value = "v".repeat(PagedBytes.MIN_BYTES);
    String before = resp("SET a " + value, "MULTI", "SET b " + value, "SET c 1", "EXEC");
    String text = before + resp("SET d " + value + value, "PING");
    for (int piece : new int[] {7, 1000, 66_000, 131_111, text.length()}) {
      ReplicationLog ours = new ReplicationLog(ReplicationLog.MIN_BACKLOG_BYTES, 0);
      StringBuilder passed = new StringBuilder();
      StreamApplier streamed = applierOf(ours);
      streamed.whenReached(before.length(), () -> passed.append(ours.offset()));
      executed.clear();
      try (LogReader reader = ours.read(0)) {
        feed(streamed, text, piece);
        assertThat(executed).as("in pieces of %d", piece).containsExactly(ALL_FOUR);
        assertThat(passed).hasToString(Integer.toString(before.length()));
        assertThat(content(reader)).isEqualTo(text);
      }
    }
  }

  private static String content(LogReader reader) {
    StringBuilder content = new StringBuilder();
    for (int n = reader.readable(); n > 0; n = reader.readable()) {
      byte[] some = new byte[n];
      if (reader.pages() == null) {
        System.arraycopy(reader.array(), reader.from(), some, 0, n);
      } else {
        reader.pages().copyTo(reader.from(), some, 0, n);
      }
      content.append(new String(some, StandardCharsets.US_ASCII));
      reader.advance(n);
    }
    return content.toString();
  }

  @Test
  void executesInTheSelectedDatabaseAndCountsEveryByte() throws ProtocolException {
    String stream =
        resp("SELECT 2", "SET a", "PING", "MULTI", "SET b", "SELECT 1", "SET c", "EXEC", "SET d");
    for (int piece = 1; piece <= stream.length(); piece++) {
      long before = log.offset();
      executed.clear();
      assertThat(feed(stream, piece)).isNull();
      assertThat(executed).containsExactly("2 SETa", "2 SETb", "1 SETc", "1 SETd");
      assertThat(log.offset() - before).as("piece %d", piece).isEqualTo(stream.length());
    }
  }

  @Test
  void holdsATransactionBackUntilItsEnd() throws ProtocolException {
    String first = resp("SET a");
    feed(first + resp("MULTI", "SET b"), 1000);
    assertThat(executed).containsExactly("0 SETa");
    assertThat(log.offset()).isEqualTo(first.length());
    applier.dropUnfinished();
    feed(resp("MULTI", "SET b", "EXEC"), 1000);
    assertThat(executed).containsExactly("0 SETa", "0 SETb");
  }

  @Test
  void stopsBeforeAnUnsupportedCommandOrItsTransaction() throws ProtocolException {
    assertThat(feed(resp("SET a", "XADD s", "SET b"), 1000)).isEqualTo("XADD");
    assertThat(executed).containsExactly("0 SETa");
    assertThat(log.offset()).isEqualTo(resp("SET a").length());
    assertThat(feed(resp("MULTI", "SET c", "XADD s", "EXEC"), 1000)).isEqualTo("XADD");
    assertThat(executed).containsExactly("0 SETa");
  }

  @Test
  void detectsReplconfGetack() throws ProtocolException {
    feed(resp("SET a"), 1000);
    assertThat(applier.takeAcknowledgementWanted()).isFalse();
    feed(resp("REPLCONF GETACK *"), 1000);
    assertThat(applier.takeAcknowledgementWanted()).isTrue();
    assertThat(applier.takeAcknowledgementWanted()).isFalse();
  }

  @Test
  void stopsBeforeADatabaseThatDoesNotExistHere() throws ProtocolException {
    assertThat(feed(resp("SET a", "SELECT 16", "SET b"), 1000)).isEqualTo("SELECT 16");
    assertThat(feed(resp("MULTI", "SET c", "SELECT 17", "EXEC"), 1000)).isEqualTo("SELECT 17");
    applier.restart(18);
    assertThat(feed(resp("SET d"), 1000)).isEqualTo("SELECT 18");
    assertThat(log.offset()).isEqualTo(resp("SET a").length());
    assertThat(feed(resp("PING", "SELECT 15", "SET e"), 1000)).isNull();
    assertThat(executed).containsExactly("0 SETa", "15 SETe");
  }

  @Test
  void aLongTransactionInSmallPiecesCostsNoMoreThanAFewCopies() throws ProtocolException {
    String text = resp("MULTI") + resp("SET key value").repeat(20_000) + resp("EXEC");
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long beforeBytes = threads.getCurrentThreadAllocatedBytes();

    feed(text, 2048);

    assertThat(threads.getCurrentThreadAllocatedBytes() - beforeBytes)
        .isLessThan(50L * text.length());
    assertThat(executed).hasSize(20_000);
  }

  @Test
  void aHeldTransactionIsCopiedOnlyOnceAndSharesItsLargeValues() throws ProtocolException {
    CommandBatch batch = new CommandBatch().enableLargeValues();
    String part =
        resp("RPUSH list " + "v".repeat(10_000)).repeat(10)
            + resp("SET key " + "v".repeat(500_000));
    batch.append(part.getBytes(StandardCharsets.US_ASCII), 0, part.length());
    new RequestParser().parse(batch, RespLimits.AUTHENTICATED);
    feed(resp("MULTI"), 1000);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long beforeBytes = threads.getCurrentThreadAllocatedBytes();

    for (int i = 0; i < 100; i++) {
      applier.apply(batch);
    }
    assertThat(executed).isEmpty();
    assertThat(log.offset()).isZero();
    feed(resp("EXEC"), 1000);

    // The short values have 10 MB.
    assertThat(threads.getCurrentThreadAllocatedBytes() - beforeBytes).isLessThan(20_000_000);
    assertThat(executed).hasSize(1100);
    assertThat(log.offset()).isEqualTo(100L * part.length() + resp("MULTI", "EXEC").length());
    assertThat(batch.pages(10, 2).isUnshared()).isFalse();
    log.restart(0);
    assertThat(batch.pages(10, 2).isUnshared()).isTrue();
  }

  @Test
  void appliesNothingOfAHeldTransactionWithAnUnsupportedCommand() throws ProtocolException {
    assertThat(feed(resp("MULTI", "SET a", "XADD s", "SET b", "EXEC"), 5)).isEqualTo("XADD");
    assertThat(feed(resp("MULTI", "SET a", "SELECT 16", "EXEC"), 5)).isEqualTo("SELECT 16");
    assertThat(executed).isEmpty();
    assertThat(log.offset()).isZero();
  }

  @Test
  void aBatchThatCompletesATransactionIsNotCopied() throws ProtocolException {
    StreamApplier counting =
        new StreamApplier(
            log,
            new ReplicatedCommandExecutor() {
              @Override
              public boolean supports(CommandBatch batch, int command) {
                return true;
              }

              @Override
              public void execute(CommandBatch batch, int command, int database) {}
            });
    String text =
        resp("EXEC") + resp("MULTI", "SET key value", "EXEC").repeat(1_000) + resp("MULTI");
    CommandBatch batch = new CommandBatch();
    batch.append(text.getBytes(StandardCharsets.US_ASCII), 0, text.length());
    new RequestParser().parse(batch, RespLimits.AUTHENTICATED);
    feed(counting, resp("MULTI") + text, text.length());
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long beforeBytes = threads.getCurrentThreadAllocatedBytes();

    counting.apply(batch);

    // The log may allocate for its one copy.
    assertThat(threads.getCurrentThreadAllocatedBytes() - beforeBytes)
        .isLessThan(2L * text.length());
    assertThat(log.offset()).isEqualTo(2L * text.length());
  }

  @Test
  void stopsIfAnInlineCommandEndsAHeldTransaction() throws ProtocolException {
    assertThat(feed(resp("MULTI", "SET a 1"), 1000)).isNull();
    assertThat(feed("EXEC\r\n" + resp("SET b 2"), 1000)).isEqualTo("inline EXEC");
    assertThat(executed).isEmpty();
    assertThat(log.offset()).isZero();
  }
}
