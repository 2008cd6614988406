package io.vedette.tests.simulation.workload;

import io.vedette.client.Reply;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.world.ReplyReader;
import io.vedette.tests.simulation.world.SimProcess;
import io.vedette.tests.simulation.world.SimSocket;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A client's RESP2 connection. When it is lost, every open request gets an error reply. */
public final class SimRespConnection implements SimSocket.Handler {
  /** The error for the open requests of a lost connection. */
  static final String LOST = "UNKNOWN connection lost";

  /** Longer than a client's pause between two operations. */
  private static final long MIN_IDLE_MS = 250;

  private record Request(int commands, List<Reply> replies, Consumer<List<Reply>> callback) {}

  private final SimProcess client;
  private final SimSocket socket;
  private final ReplyReader reader = new ReplyReader();
  private final Deque<Request> requests = new ArrayDeque<>();
  private boolean isLost;
  private boolean isReset;
  private long receivedBytes;

  /** The requests that {@link #sendTogether} is collecting; otherwise null. */
  private ByteArrayOutputStream collected;

  /** When a request was last served, or when the client began to use the connection again. */
  private long waitingSinceMs;

  private long answeredMs;

  public SimRespConnection(SimProcess client, Endpoint server) {
    this.client = client;
    this.waitingSinceMs = client.scheduler().nowMs();
    this.answeredMs = waitingSinceMs;
    this.socket = client.network().connect(client, server, this);
  }

  /** Splits a command at its spaces. */
  public static List<String> command(String line) {
    return List.of(line.split(" "));
  }

  /** Wraps commands in MULTI and EXEC. */
  public static List<List<String>> transaction(List<List<String>> commands) {
    List<List<String>> wrapped = new ArrayList<>(commands);
    wrapped.addFirst(List.of("MULTI"));
    wrapped.add(List.of("EXEC"));
    return wrapped;
  }

  /** The texts in an array reply. */
  public static List<String> texts(Reply array) {
    return array.items().stream().map(Reply::text).toList();
  }

  /** Whether the client has been sending requests since this time, and none was served. */
  boolean hasFailedSince(long sinceMs) {
    return !isLost && !isIdle() && waitingSinceMs < sinceMs;
  }

  private boolean isIdle() {
    return requests.isEmpty() && client.scheduler().nowMs() - answeredMs >= MIN_IDLE_MS;
  }

  public boolean isLost() {
    return isLost;
  }

  /** Whether the connection was lost to a reset, and not closed by the server. */
  public boolean isReset() {
    return isReset;
  }

  /** Passes the next Pub/Sub messages to the callback, once that many have arrived. */
  public void expect(int messages, Consumer<List<Reply>> callback) {
    requests.add(new Request(messages, new ArrayList<>(), callback));
  }

  /** Sends commands as one pipeline and passes all their replies to the callback. */
  public void send(List<List<String>> commands, Consumer<List<Reply>> callback) {
    if (isIdle()) {
      waitingSinceMs = client.scheduler().nowMs();
    }
    requests.add(new Request(commands.size(), new ArrayList<>(), callback));
    if (isLost) {
      client.execute(() -> failAll(SimOutcome.NOT_SENT));
      return;
    }
    ByteArrayOutputStream bytes = collected != null ? collected : new ByteArrayOutputStream();
    for (List<String> command : commands) {
      bytes.writeBytes(CommandText.of(command.toArray(String[]::new)));
    }
    if (collected == null) {
      socket.send(bytes.toByteArray());
    }
  }

  /** Sends all requests of a task as one pipeline. */
  void sendTogether(Runnable task) {
    collected = new ByteArrayOutputStream();
    task.run();
    if (!isLost) {
      socket.send(collected.toByteArray());
    }
    collected = null;
  }

  /** Sends a pipeline and runs the simulation until it is answered or the timeout expires. */
  public Optional<List<Reply>> call(List<List<String>> commands, long timeoutMs) {
    List<Reply> replies = new ArrayList<>();
    send(commands, replies::addAll);
    return client.scheduler().runUntil(() -> !replies.isEmpty(), timeoutMs)
        ? Optional.of(replies)
        : Optional.empty();
  }

  /** Like {@link #call}, for large replies: it gives up only if no byte arrives for the timeout. */
  public Optional<List<Reply>> download(List<List<String>> commands, long idleTimeoutMs) {
    List<Reply> replies = new ArrayList<>();
    send(commands, replies::addAll);
    for (long before = -1; receivedBytes > before && replies.isEmpty(); ) {
      before = receivedBytes;
      client.scheduler().runUntil(() -> !replies.isEmpty(), idleTimeoutMs);
    }
    return replies.isEmpty() ? Optional.empty() : Optional.of(replies);
  }

  public void close() {
    socket.close();
  }

  @Override
  public void onBytes(byte[] bytes) {
    receivedBytes += bytes.length;
    for (byte[] reply : reader.read(bytes)) {
      accept(parse(ByteBuffer.wrap(reply)));
    }
  }

  @Override
  public void onEnd(SimSocket.End end) {
    isLost = true;
    isReset = end == SimSocket.End.RESET;
    failAll(end == SimSocket.End.REFUSED ? SimOutcome.NOT_SENT : LOST);
  }

  private void failAll(String error) {
    for (Request request : List.copyOf(requests)) {
      while (request.replies.size() < request.commands) {
        accept(new Reply.Failure(error));
      }
    }
  }

  private void accept(Reply reply) {
    Request request = requests.peek();
    if (request == null) {
      throw new IllegalStateException("A client received a reply without a request: " + reply);
    }
    request.replies.add(reply);
    if (request.replies.size() == request.commands) {
      requests.remove();
      answeredMs = client.scheduler().nowMs();
      if (request.replies.stream().allMatch(SimOutcome::isServed)) {
        waitingSinceMs = answeredMs;
      }
      request.callback.accept(request.replies);
    }
  }

  private static Reply parse(ByteBuffer input) {
    byte type = input.get();
    int start = input.position();
    int end = start;
    while (input.get(end) != '\r') {
      end++;
    }
    String line = read(input, end - start);
    if (type == '+' || type == '-') {
      return type == '+' ? new Reply.Text(line) : new Reply.Failure(line);
    }
    long number = Long.parseLong(line);
    if (type == ':') {
      return new Reply.Number(number);
    }
    if (number < 0) {
      return new Reply.Nil();
    }
    if (type == '$') {
      return new Reply.Text(read(input, (int) number));
    }
    List<Reply> items = new ArrayList<>();
    while (items.size() < number) {
      items.add(parse(input));
    }
    return new Reply.Many(items);
  }

  /** Reads text and skips the line break after it. */
  private static String read(ByteBuffer input, int length) {
    String text = new String(input.array(), input.position(), length, StandardCharsets.ISO_8859_1);
    input.position(input.position() + length + 2);
    return text;
  }
}
