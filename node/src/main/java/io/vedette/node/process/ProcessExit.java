package io.vedette.node.process;

import io.vedette.runtime.process.MemberContext;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exits the member when its shard copies have stopped (status 0) or failed (status 1). Not used for
 * an embedded server.
 */
final class ProcessExit implements GracefulShutdown.Exit {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /** Preallocated, so that it can be written when memory is exhausted. */
  private static final byte[] FATAL_ERROR_MESSAGE =
      "vedette: exiting after a fatal error (out of memory or internal error); check the log\n"
          .getBytes(StandardCharsets.US_ASCII);

  /** Unlike System.err it needs no buffer. */
  private static final PrintStream STANDARD_ERROR =
      new PrintStream(new FileOutputStream(FileDescriptor.err));

  private final MemberContext member = MemberContext.current();

  @Override
  public void proceedToExit() {
    member.exit(0);
  }

  @Override
  public void fail(String reason) {
    LOG.error("{}", reason);
    System.err.println("vedette: " + reason);
    member.halt(1);
  }

  @Override
  public void fail(Throwable cause) {
    try {
      STANDARD_ERROR.write(FATAL_ERROR_MESSAGE, 0, FATAL_ERROR_MESSAGE.length);
      LOG.error("Exiting after a fatal error", cause);
    } finally {
      member.halt(1);
    }
  }
}
