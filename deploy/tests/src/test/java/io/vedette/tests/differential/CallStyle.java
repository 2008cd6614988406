package io.vedette.tests.differential;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** How a differential test sends a command. */
enum CallStyle {
  PLAIN,
  IN_MULTI,
  IN_SCRIPT;

  /** Returns the requests that run the command. */
  List<byte[][]> wrap(byte[][] command) {
    return switch (this) {
      case PLAIN -> List.<byte[][]>of(command);
      case IN_MULTI ->
          List.of(new byte[][] {Draw.bytes("MULTI")}, command, new byte[][] {Draw.bytes("EXEC")});
      case IN_SCRIPT ->
          List.<byte[][]>of(
              Stream.concat(
                      Stream.of("EVAL", "return redis.pcall(unpack(ARGV))", "0").map(Draw::bytes),
                      Stream.of(command))
                  .toArray(byte[][]::new));
    };
  }

  /**
   * Reads the replies to those requests, and returns the command's own reply or the reason why it
   * did not run.
   */
  RespReply read(RespConnection server) throws IOException {
    RespReply first = RespReply.parse(server.read());
    if (this != IN_MULTI) {
      return first;
    }
    RespReply queued = RespReply.parse(server.read());
    RespReply executed = RespReply.parse(server.read());
    if (executed.isAggregate() && executed.items().size() == 1) {
      return executed.items().getFirst();
    }
    if (!executed.isError()) {
      return executed;
    }
    // A proxy queues commands itself, so it reports a shard's refusal only at EXEC.
    String reason =
        queued.isError() ? queued.text() : executed.text().replaceFirst("^EXECABORT .*? of: ", "");
    return new RespReply('-', reason + " (discarded)", null);
  }
}
