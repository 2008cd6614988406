package io.vedette.drill.workload;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.drill.check.Outcome;
import io.vedette.drill.load.LazyConnection;
import io.vedette.protocol.resp.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A connection to the proxy whose writes are confirmed. It reconnects after a failure and never
 * repeats a command. For one thread.
 */
final class ChaosConnection implements AutoCloseable {
  /** Where and how sessions connect. */
  record Endpoint(Address proxy, ClientAccess access, String confirmPolicy) {}

  /** A reply and what it means. A connection failure is given as an error reply. */
  record Result(Outcome outcome, Reply reply) {
    boolean isConfirmed() {
      return outcome == Outcome.CONFIRMED;
    }
  }

  private interface Exchange {
    Reply run(RespClient client) throws IOException;
  }

  private final Endpoint endpoint;
  private final Consumer<String> errors;
  private final LazyConnection connection;
  private String lastError = "";

  /**
   * @param errors receives the kind of each error
   */
  ChaosConnection(Endpoint endpoint, int timeoutMs, Consumer<String> errors) {
    this.endpoint = endpoint;
    this.connection =
        new LazyConnection(
            () ->
                RespClient.connect(endpoint.proxy(), timeoutMs, endpoint.access())
                    .readFromMasters(),
            e -> errors.accept("cannot close: " + e.getMessage()));
    this.errors = errors;
  }

  Result call(String... command) {
    return exchange(client -> client.call(command));
  }

  /** Runs a command that sets up the drill and must succeed. */
  void require(String... command) {
    if (!call(command).isConfirmed()) {
      throw new ClusterException("cannot create the drill's keys: " + lastError);
    }
  }

  /** Sends independent commands at once. The reply is an array of their replies. */
  Result pipeline(List<List<String>> commands) {
    return exchange(client -> new Reply.Many(client.callAll(commands)));
  }

  /** Runs the commands between MULTI and EXEC. The reply is that of EXEC. */
  Result transaction(List<List<String>> commands) {
    List<List<String>> withExec = new ArrayList<>(commands);
    withExec.add(List.of("EXEC"));
    return exchange(client -> {
      // If MULTI were pipelined and refused, the commands would run one by one.
      Reply multi = client.call("MULTI");
      if (!multi.is("OK")) {
        return multi;
      }
      Reply exec = client.callAll(withExec).getLast();
      return exec instanceof Reply.Nil ? new Reply.Failure("EXECABORT null reply") : exec;
    });
  }

  /** The message of the most recent failure. */
  String lastError() {
    return lastError;
  }

  private Result exchange(Exchange exchange) {
    try {
      boolean isNew = !connection.isOpen();
      RespClient client = connection.get();
      if (isNew && !endpoint.confirmPolicy().isEmpty()) {
        client.require("CLIENT", "CONFIRM", endpoint.confirmPolicy());
      }
    } catch (IOException e) {
      return disconnect(Outcome.REFUSED, "cannot connect: " + e.getMessage());
    }
    try {
      Reply reply = exchange.run(connection.get());
      Stream.concat(Stream.of(reply), reply.items().stream())
          .filter(Reply.Failure.class::isInstance)
          .findFirst()
          .ifPresent(first -> noteError((Reply.Failure) first));
      return new Result(Outcome.of(reply), reply);
    } catch (IOException e) {
      return disconnect(Outcome.UNKNOWN, "connection lost: " + e.getMessage());
    }
  }

  private void noteError(Reply.Failure failure) {
    lastError = failure.message();
    errors.accept(failure.is(ErrorCode.ERR) ? failure.message() : failure.code());
  }

  private Result disconnect(Outcome outcome, String error) {
    close();
    lastError = error;
    errors.accept(error);
    return new Result(outcome, new Reply.Failure(error));
  }

  @Override
  public void close() {
    connection.close();
  }
}
