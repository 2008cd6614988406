package io.vedette.tests.simulation.server;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import java.util.Optional;

/** Parses the bytes of one connection into batches of complete commands. */
final class CommandReader {
  private final RequestParser parser = new RequestParser();
  private CommandBatch receiving = new CommandBatch();

  /** Returns the commands that these bytes complete, if any. */
  Optional<CommandBatch> read(byte[] bytes) {
    receiving.append(bytes, 0, bytes.length);
    try {
      parser.parse(receiving, RespLimits.AUTHENTICATED);
    } catch (ProtocolException e) {
      throw new IllegalStateException("A process sent a malformed request", e);
    }
    if (receiving.size() == 0) {
      return Optional.empty();
    }
    CommandBatch complete = receiving;
    receiving = new CommandBatch();
    if (complete.hasPartial()) {
      complete.movePartialTo(receiving);
    }
    return Optional.of(complete);
  }
}
