package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests queries between two simulated processes, without a network. */
class PeerQueriesTest {
  private static final Endpoint HERE = new Endpoint("10.0.0.1", 7000);
  private static final Endpoint THERE = new Endpoint("10.0.0.2", 7000);

  private final List<byte[]> lost = new ArrayList<>();
  private final PeerQueries asking = new PeerQueries(Runnable::run, (to, frame) -> toPeer(frame));
  private final PeerQueries asked =
      new PeerQueries(Runnable::run, (to, frame) -> deliver(this.asking, THERE, frame));
  private boolean isCut;

  private void toPeer(byte[] frame) {
    if (isCut) {
      lost.add(frame);
    } else {
      deliver(asked, HERE, frame);
    }
  }

  private static void deliver(PeerQueries to, Endpoint from, byte[] frame) {
    WireReader in = new WireReader(frame);
    to.onFrame(in.readByte(), from, in);
  }

  @Test
  void aReplyReachesTheRequester() {
    asked.answer("greeting", name -> CompletableFuture.completedFuture("hello " + name));
    CompletableFuture<String> ada = asking.ask(THERE, "greeting", "ada");
    CompletableFuture<String> bob = asking.ask(THERE, "greeting", "bob");
    assertThat(ada.join()).isEqualTo("hello ada");
    assertThat(bob.join()).isEqualTo("hello bob");
  }

  /** An application that embeds a cluster may block every thread of the JVM's common pool. */
  @Test
  void aReplyDoesNotNeedTheCommonPool() {
    asked.answer("greeting", CompletableFuture::completedFuture);
    CompletableFuture<Boolean> isOnCommonPool = new CompletableFuture<>();
    isCut = true;
    asking
        .ask(THERE, "greeting", "hello")
        .thenRun(() -> isOnCommonPool.complete(ForkJoinTask.inForkJoinPool()));
    deliver(asked, HERE, lost.getFirst());
    assertThat(isOnCommonPool).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(false);
  }

  @Test
  void aRemoteFailureIsPropagatedWithItsReason() {
    asked.answer(
        "trouble",
        _ -> {
          throw new IllegalStateException("no wine");
        });
    assertThatThrownBy(() -> asking.ask(THERE, "trouble", "").join()).hasMessageContaining("wine");
    assertThatThrownBy(() -> asking.ask(THERE, "weather", "").join())
        .hasMessageContaining("unknown control request: weather");
  }

  @Test
  void aPollReplyIsCreditedToTheAddressThatWasPolled() {
    Endpoint alias = new Endpoint("sentinel.example", 7000);
    List<Endpoint> replied = new ArrayList<>();
    asked.answer("peers", _ -> CompletableFuture.completedFuture("none"));
    asking.poll(alias, "peers", (peer, _) -> replied.add(peer));
    asking.poll(THERE, "peers", (peer, _) -> replied.add(peer));
    assertThat(replied).containsExactly(alias, THERE);
  }

  @Test
  void aPollIgnoresErrorRepliesAndIsNotLimited() {
    List<String> replies = new ArrayList<>();
    isCut = true;
    for (int i = 0; i <= PeerQueries.MAX_OPEN; i++) {
      asking.poll(THERE, "peers", (_, reply) -> replies.add(reply));
    }
    isCut = false;
    asking.poll(THERE, "peers", (_, reply) -> replies.add(reply));
    asked.answer("peers", _ -> CompletableFuture.completedFuture("none"));
    asking.poll(THERE, "peers", (_, reply) -> replies.add(reply));
    assertThat(replies).containsExactly("none");
    assertThat(asking.ask(THERE, "peers", "").join()).isEqualTo("none");
  }

  @Test
  void limitsPendingQueriesToAnUnresponsivePeer() {
    isCut = true;
    List<CompletableFuture<String>> waiting =
        IntStream.range(0, PeerQueries.MAX_OPEN).mapToObj(_ -> asking.ask(THERE, "a", "")).toList();
    assertThat(waiting).noneMatch(CompletableFuture::isDone);
    assertThatThrownBy(() -> asking.ask(THERE, "a", "").join()).hasMessageContaining("too many");
    assertThat(lost).hasSize(PeerQueries.MAX_OPEN);
  }
}
