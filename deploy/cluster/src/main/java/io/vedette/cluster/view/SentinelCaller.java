package io.vedette.cluster.view;

import static io.vedette.runtime.MonotonicClock.nowMs;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Timeout;
import io.vedette.protocol.status.ClusterDocument;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends commands to one sentinel, and changes to the next when it fails. It waits for sentinels
 * that stall, but fails immediately if all reject the connection. Blocking and not thread-safe.
 */
public final class SentinelCaller {
  private static final int QUERY_TIMEOUT_MS = 2_000;
  private static final int MAX_REQUEST_TIMEOUT_MS = 30_000;

  private final List<Address> sentinels;
  private final ClientAccess access;
  private final Timeout timeout;
  private final Consumer<String> progress;

  /** Creates a caller that does not wait for stalled sentinels. */
  public SentinelCaller(List<Address> sentinels, ClientAccess access) {
    this(sentinels, access, Timeout.atMost(Duration.ZERO), _ -> {});
  }

  SentinelCaller(ClusterInventory inventory, Timeout timeout, Consumer<String> progress) {
    this(inventory.sentinels(), inventory.access(), timeout, progress);
  }

  /**
   * @param timeout how long all sentinels may be silent
   */
  private SentinelCaller(
      List<Address> sentinels, ClientAccess access, Timeout timeout, Consumer<String> progress) {
    this.sentinels = new ArrayList<>(sentinels);
    this.access = access;
    this.timeout = timeout;
    this.progress = progress;
  }

  int count() {
    return sentinels.size();
  }

  /** Changes to the next sentinel. */
  public void rotate() {
    Collections.rotate(sentinels, -1);
  }

  /** Returns the reply to {@code SENTINEL TOPOLOGY}. An error reply is not an empty topology. */
  ClusterDocument topology() {
    Reply reply = call("SENTINEL", "TOPOLOGY");
    for (int i = 1; i < count() && reply instanceof Reply.Failure; i++) {
      rotate();
      reply = call("SENTINEL", "TOPOLOGY");
    }
    if (reply instanceof Reply.Failure(String message)) {
      throw new ClusterException(
          "cannot query the sentinel at " + sentinels.getFirst() + ": " + message);
    }
    return DocumentReader.read(reply, ClusterDocument.class);
  }

  /** Waits until a sentinel responds. */
  void awaitResponse() {
    call("SENTINEL", "TOPOLOGY");
  }

  /**
   * Requests a change. It selects a sentinel that responds and waits longer for its reply, because
   * a stalled sentinel still executes the request later, and then refuses a duplicate.
   */
  Reply request(String... command) {
    awaitResponse();
    try {
      return send(
          Math.clamp(timeout.maximum().toMillis(), QUERY_TIMEOUT_MS, MAX_REQUEST_TIMEOUT_MS),
          command);
    } catch (IOException _) {
      rotate();
      return call(command);
    }
  }

  /** Throws the reason of an error reply. */
  static void check(Reply reply) {
    if (reply instanceof Reply.Failure failure) {
      throw new ClusterException(failure.refusal().reason());
    }
  }

  /** Sends a command that is safe to repeat, and returns the first reply. */
  Reply call(String... command) {
    long startMs = nowMs();
    for (int round = 0; ; round++) {
      try {
        return callInTurn(command);
      } catch (IOException e) {
        if (!(e.getCause() instanceof SocketTimeoutException) || timeout.hasExpiredSince(startMs)) {
          throw new ClusterException(e.getMessage());
        }
      }
      if (round == 0) {
        progress.accept("waiting for a sentinel to respond");
      }
    }
  }

  /**
   * Tries each sentinel once, and returns the first reply.
   *
   * @throws IOException if none replies; its cause is the timeout of a stalled sentinel, if any
   */
  public Reply callInTurn(String... command) throws IOException {
    String failure = "no sentinel is known";
    IOException stall = null;
    for (int i = 0; i < count(); i++) {
      try {
        return send(QUERY_TIMEOUT_MS, command);
      } catch (IOException e) {
        failure = sentinels.getFirst() + ": " + e.getMessage();
        stall = e instanceof SocketTimeoutException ? e : stall;
        rotate();
      }
    }
    throw new IOException("cannot reach a sentinel: " + failure, stall);
  }

  private Reply send(int replyTimeoutMs, String... command) throws IOException {
    try (RespClient client = RespClient.connect(sentinels.getFirst(), QUERY_TIMEOUT_MS, access)) {
      client.setReadTimeoutMs(replyTimeoutMs);
      return client.call(command);
    }
  }
}
