package io.vedette.node.subsystem.shutdown;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import java.nio.charset.StandardCharsets;

/** Implements TIME and SHUTDOWN. */
public final class ProcessCommands {

  /** Supplies the time in Unix microseconds. */
  @FunctionalInterface
  public interface Clock {
    long microseconds();
  }

  /** Shuts down the process. */
  public interface Shutdowns {
    /**
     * Starts a shutdown without blocking.
     *
     * @param failed runs on the caller's thread if the shutdown fails or is aborted
     */
    void request(ShutdownRequest request, Runnable failed);

    /** Cancels the shutdown in progress; returns false if there is none or it is too late. */
    boolean abort();
  }

  private static final byte[] FAILED =
      "-ERR Errors trying to SHUTDOWN. Check logs.\r\n".getBytes(StandardCharsets.US_ASCII);

  private final Clock clock;
  private final Shutdowns shutdown;

  private ProcessCommands(Clock clock, Shutdowns shutdown) {
    this.clock = clock;
    this.shutdown = shutdown;
  }

  public static void register(Commands commands, Clock clock, Shutdowns shutdown) {
    ProcessCommands own = new ProcessCommands(clock, shutdown);
    commands.register("time", own::time).register("shutdown", own::shutdown);
  }

  private void time(Execution x) {
    long now = x.nowMicros(clock::microseconds);
    x.reply().array(2);
    x.reply().bulkLong(now / 1_000_000);
    x.reply().bulkLong(now % 1_000_000);
  }

  /** Blocks the client until the process exits. It gets a reply only if the shutdown fails. */
  private void shutdown(Execution x) {
    boolean save = false;
    boolean noSave = false;
    boolean abort = false;
    boolean now = false;
    boolean force = false;
    for (int i = 1; i < x.argumentCount(); i++) {
      if (x.is(i, "NOSAVE")) {
        noSave = true;
      } else if (x.is(i, "SAVE")) {
        save = true;
      } else if (x.is(i, "ABORT")) {
        abort = true;
      } else if (x.is(i, "NOW")) {
        now = true;
      } else if (x.is(i, "FORCE")) {
        force = true;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    if (abort && (save || noSave || now || force) || save && noSave) {
      throw CommandError.SYNTAX;
    }
    if (abort) {
      if (!shutdown.abort()) {
        throw new CommandError("ERR No shutdown in progress.");
      }
      x.reply().ok();
      return;
    }
    ServerContext server = x.server();
    Session session = x.session();
    server.block(session);
    shutdown.request(
        new ShutdownRequest(save, noSave, now, force), () -> server.unblock(session, FAILED));
  }
}
