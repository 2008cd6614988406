package io.vedette.control.wire;

import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.process.BackgroundThreads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Request-response queries between processes, used for the dashboard, administration and joining.
 * Delivery is best effort: a query is sent once and may time out, so serving data and failover must
 * not depend on it. Thread-safe.
 */
public final class PeerQueries {

  static final int WAIT_TIMEOUT_MS = 2_000;

  /** The maximum number of pending queries. Further ones are refused. */
  static final int MAX_OPEN = 256;

  private final Executor thread;
  private final BiConsumer<Endpoint, byte[]> sender;
  private final Map<String, Function<String, CompletionStage<String>>> subjects =
      new ConcurrentHashMap<>();

  /** Queries answered only over an encrypted connection to a peer that knows the secret. */
  private final Map<String, Supplier<CompletionStage<String>>> confidential =
      new ConcurrentHashMap<>();

  /** This field and the next are confined to the transport's thread. */
  private final Map<Long, CompletableFuture<String>> open = new HashMap<>();

  /**
   * The peers that are being polled. A poll of the peer at index i has the ID -1 - i, while other
   * queries have positive IDs. The ID identifies the peer, whose reply may carry another name than
   * the one that was polled.
   */
  private final List<Endpoint> polled = new ArrayList<>();

  private long lastId;
  private BiConsumer<Endpoint, String> pollListener = (_, _) -> {};

  /**
   * @param thread runs tasks on the transport's thread
   * @param sender sends a frame to a control address, or drops it
   */
  PeerQueries(Executor thread, BiConsumer<Endpoint, byte[]> sender) {
    this.thread = thread;
    this.sender = sender;
  }

  /**
   * Registers the handler for a subject.
   *
   * @param answer called on the transport's thread and must not block; a failure is sent to the
   *     peer
   */
  public void answer(String subject, Function<String, CompletionStage<String>> answer) {
    subjects.put(subject, answer);
  }

  /**
   * Registers the handler for a {@link JoinQuery} that requires an encrypted connection.
   *
   * @param answer called on the transport's thread; a failure is sent to the peer
   */
  public void registerConfidentialHandler(
      String subject, Supplier<CompletionStage<String>> answer) {
    confidential.put(subject, answer);
  }

  /** Handles a query from a joining process. Called on the transport's thread. */
  void onInquiry(String subject, boolean isEncrypted, Consumer<byte[]> replyConsumer) {
    Supplier<CompletionStage<String>> answer = confidential.get(subject);
    if (answer == null) {
      reply(0, subject, "", replyConsumer);
    } else if (isEncrypted) {
      reply(0, answer.get(), replyConsumer);
    } else {
      replyConsumer.accept(
          ControlFrames.reply(
              0,
              false,
              "confidential data is sent only over an encrypted connection (set"
                  + " control-secret-file)"));
    }
  }

  /**
   * Sends a query to another process.
   *
   * @return the reply, or a failure on timeout; never completed on the transport's thread
   */
  public CompletableFuture<String> ask(Endpoint peer, String subject, String text) {
    CompletableFuture<String> answer = new CompletableFuture<>();
    thread.execute(() -> {
      if (open.size() == MAX_OPEN) {
        answer.completeExceptionally(
            new IllegalStateException("too many pending control requests"));
        return;
      }
      long id = ++lastId;
      open.put(id, answer);
      answer
          .orTimeout(WAIT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
          .whenCompleteAsync((_, _) -> open.remove(id), thread);
      sender.accept(peer, ControlFrames.queryFrame(id, subject, text));
    });
    return answer;
  }

  /** Like {@link #ask}, for a subject that this process answers itself. It needs no network. */
  public CompletableFuture<String> queryLocally(String subject, String text) {
    return CompletableFuture.completedFuture(text)
        .thenComposeAsync(subjects.get(subject), thread)
        .orTimeout(WAIT_TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }

  /**
   * Sends a question that the caller repeats until it is answered, so it needs no timeout and does
   * not count toward {@link #MAX_OPEN}. A process polls for one subject only. Must be called on the
   * event loop.
   *
   * @param listener receives each reply that is not an error, on the event loop
   */
  void poll(Endpoint peer, String subject, BiConsumer<Endpoint, String> listener) {
    pollListener = listener;
    if (!polled.contains(peer)) {
      polled.add(peer);
    }
    sender.accept(peer, ControlFrames.queryFrame(-1 - polled.indexOf(peer), subject, ""));
  }

  /** Handles a peer's query or reply. Called on the transport's thread. */
  void onFrame(int kind, Endpoint from, WireReader in) {
    long id = in.readFixedLong();
    if (kind == ControlFrames.QUESTION) {
      reply(id, in.readString(), in.readString(), frame -> sender.accept(from, frame));
      return;
    }
    boolean isAnswer = in.readBoolean();
    String text = in.readString();
    if (id < 0 && id >= -polled.size()) {
      if (isAnswer) {
        pollListener.accept(polled.get((int) (-1 - id)), text);
      }
      return;
    }
    CompletableFuture<String> asked = open.remove(id);
    if (asked == null) {
      return;
    }
    if (isAnswer) {
      asked.completeAsync(() -> text, BackgroundThreads.EXECUTOR);
    } else {
      asked.completeAsync(
          () -> {
            throw new IllegalStateException(from + ": " + text);
          },
          BackgroundThreads.EXECUTOR);
    }
  }

  private void reply(long id, String subject, String text, Consumer<byte[]> requester) {
    Function<String, CompletionStage<String>> answer = subjects.get(subject);
    if (answer == null) {
      requester.accept(ControlFrames.reply(id, false, "unknown control request: " + subject));
      return;
    }
    reply(id, CompletableFuture.completedFuture(text).thenCompose(answer), requester);
  }

  private void reply(long id, CompletionStage<String> answer, Consumer<byte[]> requester) {
    answer.whenCompleteAsync(
        (found, failure) ->
            requester.accept(
                failure == null
                    ? ControlFrames.reply(id, true, found)
                    : ControlFrames.reply(id, false, failure.toString())),
        thread);
  }
}
