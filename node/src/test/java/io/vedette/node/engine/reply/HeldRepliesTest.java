package io.vedette.node.engine.reply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.TestPeer;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.OrderedSocket;
import io.vedette.store.command.Session;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class HeldRepliesTest {
  private boolean mayAcknowledge = true;
  private final HeldReplies held =
      new HeldReplies(() -> mayAcknowledge, client -> {}, new ReplyDelays(() -> 0, () -> 0));

  @Test
  void anFsyncReleasesAllRepliesUpToItsOffset() {
    TestPeer first = new TestPeer(1, "here");
    TestPeer second = new TestPeer(2, "here");
    hold(first, "a", 10);
    hold(second, "b", 20);
    hold(first, "c", 30);
    held.onStored(9);
    assertThat(first.sent).isEmpty();
    held.onStored(20);
    assertThat(first.sent).isEqualTo("a");
    assertThat(second.sent).isEqualTo("b");
    held.onStored(30);
    assertThat(first.sent).isEqualTo("ac");
    assertThat(held.size()).isZero();
  }

  @Test
  void laterRepliesAndACloseQueueBehindAHeldReply() {
    TestPeer peer = new TestPeer(1, "here");
    hold(peer, "a", 10);
    send(peer, "read");
    hold(peer, "b", 20);
    send(peer, "late");
    peer.client.session().socket().close();
    held.onStored(10);
    assertThat(peer.sent).isEqualTo("aread");
    assertThat(peer.closed).isFalse();
    held.onStored(20);
    assertThat(peer.sent).isEqualTo("areadblate");
    assertThat(peer.closed).isTrue();
  }

  @Test
  void lostWritesAreNotRevealed() {
    TestPeer peer = new TestPeer(1, "here");
    hold(peer, "a", 10);
    held.drop(true);
    held.onStored(10);
    assertThat(peer.sent).isEmpty();
    assertThat(peer.aborted).isTrue();
    TestPeer leaseless = new TestPeer(2, "here");
    hold(leaseless, "a", 20);
    mayAcknowledge = false;
    held.onStored(20);
    assertThat(leaseless.sent).isEmpty();
    assertThat(leaseless.aborted).isTrue();
  }

  @Test
  void aDemotionEndsTheWaitForTheDiskOnlyWithoutALease() {
    Refusal demoted = Refusal.parse("UNKNOWN demoted");
    TestPeer peer = new TestPeer(1, "here");
    hold(peer, "+OK\r\n", 10);
    held.refuseAll(demoted);
    assertThat(peer.sent).isEmpty();
    mayAcknowledge = false;
    held.refuseAll(demoted);
    assertThat(peer.sent).isEqualTo("-UNKNOWN demoted\r\n");
  }

  @Test
  void aPushMessageWaitsOnlyWhileItsWriteIsUnconfirmed() {
    held.setConfirmation(new ByReplicas());
    TestPeer peer = new TestPeer(1, "here");
    byte[] message = {'m'};
    held.holdPush(peer.client, message, 0, 1);
    held.onConfirmed(ConfirmPolicy.REPLICA, Long.MAX_VALUE);
    assertThat(peer.sent).isEqualTo("m");
    held.settle(10);
    held.onConfirmed(ConfirmPolicy.REPLICA, 10);
    held.holdPush(peer.client, message, 0, 1);
    held.settle(20);
    held.onConfirmed(ConfirmPolicy.REPLICA, 19);
    assertThat(peer.sent).isEqualTo("m");
    held.onConfirmed(ConfirmPolicy.REPLICA, 20);
    assertThat(peer.sent).isEqualTo("mm");
  }

  @Test
  void aClientDoesNotWaitForOtherClientsPolicies() {
    held.setConfirmation(new ByReplicas());
    TestPeer strict = new TestPeer(1, "here");
    TestPeer peer = new TestPeer(2, "here");
    hold(strict, "a", 10, ConfirmPolicy.MAJORITY);
    hold(peer, "b", 20, ConfirmPolicy.REPLICA);
    hold(strict, "c", 30, ConfirmPolicy.REPLICA);
    held.onConfirmed(ConfirmPolicy.REPLICA, 30);
    assertThat(peer.sent).isEqualTo("b");
    assertThat(strict.sent).as("in its own order").isEmpty();
    assertThat(held.unconfirmed()).isEqualTo(1);
    held.onConfirmed(ConfirmPolicy.MAJORITY, 10);
    assertThat(strict.sent).isEqualTo("ac");
  }

  @Test
  void aPolicyChangeRestartsTheWait() {
    held.setConfirmation(new ByReplicas());
    TestPeer moved = new TestPeer(1, "here");
    TestPeer left = new TestPeer(2, "here");
    hold(moved, "a", 10, ConfirmPolicy.MAJORITY);
    hold(left, "b", 10, ConfirmPolicy.MAJORITY);
    held.advanceTime(100);
    held.move(
        ConfirmPolicy.MAJORITY, ConfirmPolicy.REPLICA, client -> client == moved.client.session());
    assertThat(held.isLate(ConfirmPolicy.MAJORITY, 100)).isTrue();
    assertThat(held.isLate(ConfirmPolicy.REPLICA, 100)).isFalse();
    held.onConfirmed(ConfirmPolicy.REPLICA, 10);
    assertThat(moved.sent).isEqualTo("a");
    assertThat(left.sent).isEmpty();
  }

  @Test
  void tooManyHeldBytesCauseBackpressure() {
    TestPeer peer = new TestPeer(1, "here");
    byte[] large = new byte[(int) OrderedSocket.MAX_HELD_BYTES];
    held.hold(peer.client, large, large.length, 10, true, ConfirmPolicy.NO);
    assertThat(peer.client.session().socket().isWritable()).isFalse();
    assertThat(peer.client.session().socket().hasOutputCapacity()).isFalse();
    assertThat(peer.client.session().socket().outputBytes()).isEqualTo(large.length);
    held.onStored(10);
    assertThat(peer.client.session().socket().isWritable()).isTrue();
    assertThat(peer.client.session().socket().hasOutputCapacity()).isTrue();
  }

  private void hold(TestPeer peer, String text, long offset) {
    held.hold(
        peer.client,
        text.getBytes(StandardCharsets.US_ASCII),
        text.length(),
        offset,
        true,
        ConfirmPolicy.NO);
  }

  private void hold(TestPeer peer, String text, long offset, ConfirmPolicy policy) {
    held.hold(
        peer.client,
        text.getBytes(StandardCharsets.US_ASCII),
        text.length(),
        offset,
        false,
        policy);
  }

  /** Requires confirmation by a replica for all replies and push messages. */
  private static final class ByReplicas implements WriteConfirmation {
    @Override
    public boolean isOn() {
      return true;
    }

    @Override
    public ConfirmPolicy writePolicy(Session client) {
      return ConfirmPolicy.REPLICA;
    }

    @Override
    public ConfirmPolicy readPolicy(Session client) {
      return ConfirmPolicy.REPLICA;
    }

    @Override
    public ConfirmPolicy pushPolicy() {
      return ConfirmPolicy.REPLICA;
    }

    @Override
    public long swapExposedOffset(long next) {
      return Durability.NOTHING;
    }

    @Override
    public void request(ConfirmPolicy policy) {
      // The test confirms writes explicitly.
    }
  }

  private static void send(TestPeer peer, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    peer.client.session().socket().send(bytes, 0, bytes.length);
  }
}
