package io.vedette.node.subsystem.snapshot;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import java.nio.charset.StandardCharsets;

/** Implements SAVE, BGSAVE and LASTSAVE, and the saves that proxies request. */
public final class SaveCommands {
  private static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);

  /** As in Redis, the client gets no details; the reason is logged. */
  private static final byte[] FAILED = "-ERR\r\n".getBytes(StandardCharsets.US_ASCII);

  private final RdbSaver saves;

  private SaveCommands(RdbSaver saves) {
    this.saves = saves;
  }

  public static void register(Commands commands, RdbSaver saves) {
    SaveCommands own = new SaveCommands(saves);
    commands
        .register("save", own::save)
        .register("bgsave", own::bgsave)
        .register("lastsave", own::lastSave)
        .register("vedette|save", own::request)
        .register("vedette|saved", own::reportOutcome);
  }

  private void save(Execution x) {
    saves.requireCanSave();
    ServerContext server = x.server();
    Session session = x.session();
    server.block(session);
    saves.foreground(failure -> server.unblock(session, failure.isEmpty() ? OK : FAILED));
  }

  private void bgsave(Execution x) {
    boolean schedule = x.argumentCount() == 2 && x.is(1, "SCHEDULE");
    if (x.argumentCount() > 1 && !schedule) {
      throw CommandError.SYNTAX;
    }
    x.reply().simple(saves.background(schedule, !x.mayBlock()));
  }

  private void lastSave(Execution x) {
    long ownSeconds = saves.saving().savedWallMs() / 1000;
    boolean isProxy = x.session().proxy() != null;
    x.reply()
        .integer(isProxy ? saves.requests().heldLastSaveSeconds().orElse(ownSeconds) : ownSeconds);
  }

  private void request(Execution x) {
    x.requireProxy();
    x.reply().integer(saves.request(x.integer(2)));
  }

  private void reportOutcome(Execution x) {
    switch (saves.requests().outcomeOf(x.integer(2))) {
      case PENDING -> x.reply().integer(0);
      case SAVED -> x.reply().integer(1);
      case FAILED -> throw new CommandError("ERR " + saves.lastFailure());
    }
  }
}
