package io.vedette.node.subsystem.replication.master;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.node.log.LogReader;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.replication.common.PersistenceReport;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage.Close;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage.Continue;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage.Finish;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage.FullResync;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage.KeepAlive;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage.LogAppended;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage.Payload;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage.Received;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage.StreamLog;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage.Writable;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.PayloadSent;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaAck;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaLinkDown;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.psync.Replconf;
import io.vedette.store.command.ClientSocket;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaLinkTest {
  private static final long SESSION = 7;

  private final ReplicationLog log = new ReplicationLog(0, 0);
  private final LogReader cursor = log.read(0);
  private final Socket socket = new Socket();
  private final TestInbox<ShardMessage> shard = TestInbox.create();
  private final BehaviorTestKit<ReplicaLinkMessage> link =
      BehaviorTestKit.create(
          ReplicaLink.create(new ReplicaLinkCore(SESSION, socket, shard.getRef()::tell)));

  private void startStreaming() {
    link.run(new Continue("id"));
    link.run(new StreamLog(cursor));
    assertThat(socket.take()).isEqualTo("+CONTINUE id\r\n");
  }

  private void append(String text) {
    log.appendControl(text.getBytes(US_ASCII));
    link.run(LogAppended.INSTANCE);
  }

  private void receive(String text) {
    link.run(new Received(text.getBytes(US_ASCII)));
  }

  @Test
  void reportsTheLastPayloadAfterTheStreamHasBegun() {
    link.run(new Continue("id"));
    socket.isWritable = false;
    link.run(new ReplicaLinkMessage.Payload(PagedBytes.copyOf(new byte[7], 0, 7)));
    link.run(new StreamLog(cursor));
    socket.isWritable = true;
    link.run(Writable.INSTANCE);

    assertThat(shard.getAllReceived()).contains(new ReplicationMessage.PayloadSent(SESSION, 7));
  }

  @Test
  void streamsTheLogWhileTheSocketIsWritable() {
    startStreaming();
    append("one");
    socket.isWritable = false;
    append("two");
    assertThat(socket.take()).isEqualTo("one");
    socket.isWritable = true;
    link.run(Writable.INSTANCE);
    assertThat(socket.take()).isEqualTo("two");
  }

  @Test
  void sendsNothingFromACursorThatTheShardHasClosed() {
    startStreaming();
    cursor.close();
    append("another history");
    link.run(Close.INSTANCE);
    assertThat(socket.take()).isEqualTo("<abort>");
    assertThat(link.isAlive()).isFalse();
  }

  @Test
  void discardsAcknowledgmentsUntilTheSnapshotIsSent() {
    receive("REPLCONF ACK 5\r\n");
    link.run(KeepAlive.INSTANCE);
    link.run(new FullResync("id", 0, false));
    receive("REPLCONF ACK 6\r\n");
    link.run(ReplicaLinkMessage.SnapshotEnded.INSTANCE);
    append("stream");
    receive("\n");
    assertThat(socket.take()).isEqualTo("\n+FULLRESYNC id 0\r\n");
    assertThat(shard.hasMessages()).isFalse();
    receive("REPLCONF ACK 0\r\n");
    shard.expectMessage(new ReplicaAck(SESSION, 0, -1));
    assertThat(socket.take()).isEmpty();
    link.run(new StreamLog(cursor));
    assertThat(socket.take()).isEqualTo("stream");
  }

  private static Payload payload(String text) {
    return new Payload(PagedBytes.copyOf(text.getBytes(US_ASCII), 0, text.length()));
  }

  @Test
  void releasesAPayloadWhetherOrNotItIsSent() {
    link.run(new FullResync("id", 0, true));
    PagedBytes shared = payload("a").bytes();
    link.run(new Payload(shared.retain()));
    link.run(ReplicaLinkMessage.Finish.INSTANCE);
    link.run(new Payload(shared.retain()));
    assertThat(shared.isUnshared()).isTrue();
  }

  @Test
  void asksForMorePayloadOnlyWhenTheSocketIsWritable() {
    link.run(new FullResync("id", 0, true));
    socket.isWritable = false;
    link.run(payload("ab"));
    link.run(payload("c"));
    assertThat(shard.hasMessages()).isFalse();
    socket.isWritable = true;
    link.run(Writable.INSTANCE);
    shard.expectMessage(new PayloadSent(SESSION, 3));
    link.run(Finish.INSTANCE);
    assertThat(socket.take()).isEqualTo("abc<close>");
  }

  @Test
  void ignoresTheExtraFieldInAReportOfRelease010() {
    startStreaming();
    receive("REPLCONF ACK 9 FACK 9 capa vedette-disk:aof:-1:ok:batches\r\n");
    PersistenceReport report = new PersistenceReport(PersistenceReport.Mode.AOF, -1, false);
    assertThat(shard.getAllReceived())
        .containsExactly(new ReplicaAck(SESSION, 9, 9, Optional.of(report)));
  }

  @Test
  void parsesAcknowledgmentsThatArriveByteByByte() {
    startStreaming();
    PersistenceReport report = new PersistenceReport(PersistenceReport.Mode.AOF, -1, false);
    String input =
        new String(Replconf.acknowledgement(10, -1), US_ASCII)
            + "\n"
            + new String(report.acknowledgement(30, 20), US_ASCII);
    input.chars().forEach(c -> receive(Character.toString(c)));
    assertThat(shard.getAllReceived())
        .containsExactly(
            new ReplicaAck(SESSION, 10, -1), new ReplicaAck(SESSION, 30, 20, Optional.of(report)));
    assertThat(socket.handledBytes).isEqualTo(input.length());
  }

  @Test
  void reportsOneAcknowledgmentPerReadAndIgnoresCommandsWithoutAReply() {
    startStreaming();
    receive(
        "replconf ack 9 fack 9 capa vedette-disk:off:-1:ok\r\nPSYNC ? -1\r\nSYNC\r\n"
            + "REPLCONF GETACK *\r\nREPLCONF ACK 8 FACK 3 later option\r\nREPLCONF ACK x\r\n");
    PersistenceReport report = new PersistenceReport(PersistenceReport.Mode.OFF, -1, false);
    assertThat(shard.getAllReceived())
        .containsExactly(new ReplicaAck(SESSION, 9, 3, Optional.of(report)));
    assertThat(socket.take()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"PING", "SET a 1", "REPLCONF", "REPLCONF ACK", "*1\r\n$2000", "*100", "*1\r\nx"})
  void closesTheConnectionOnUnexpectedInputFromTheReplica(String line) {
    startStreaming();
    receive(line + "\r\n");
    receive("REPLCONF ACK 1\r\n");
    append("stream");
    assertThat(socket.take()).isEqualTo("<abort>");
    assertThat(shard.getAllReceived()).singleElement().isInstanceOf(ReplicaLinkDown.class);
  }

  @Test
  void aFailureClosesTheConnectionTellsTheShardAndStopsTheActor() {
    startStreaming();
    socket.failure = new OutOfMemoryError("planted");
    append("stream");
    assertThat(socket.take()).isEqualTo("<abort>");
    assertThat(((ReplicaLinkDown) shard.receiveMessage()).reason()).contains("planted");
    assertThat(link.isAlive()).isFalse();
  }

  @Test
  void payloadNeverEntersTheStream() {
    startStreaming();
    link.run(payload("a"));
    assertThat(socket.take()).isEqualTo("<abort>");
  }

  private static final class Socket implements ClientSocket {
    private final StringBuilder events = new StringBuilder();
    boolean isWritable = true;
    int handledBytes;
    Error failure;

    String take() {
      String taken = events.toString();
      events.setLength(0);
      return taken;
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {
      if (failure != null) {
        throw failure;
      }
      events.append(new String(bytes, offset, length, US_ASCII));
    }

    @Override
    public boolean isWritable() {
      return isWritable;
    }

    @Override
    public void onInputHandled(int bytes) {
      handledBytes += bytes;
    }

    @Override
    public void close() {
      events.append("<close>");
    }

    @Override
    public void abort() {
      events.append("<abort>");
    }
  }
}
