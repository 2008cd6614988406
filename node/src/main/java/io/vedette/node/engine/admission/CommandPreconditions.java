package io.vedette.node.engine.admission;

import io.vedette.auth.acl.AclDenial;
import io.vedette.auth.acl.DenialLog;
import io.vedette.auth.login.AccessGuard;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusals;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Commands;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.command.Session;
import io.vedette.store.command.SubscriberRules;
import io.vedette.store.command.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Checks whether a command may be executed or queued, in Redis's order: the command exists, its
 * arity is correct, DEBUG is enabled, the client is authenticated, the command is allowed in a
 * transaction, the copy accepts writes, its data may be served, and loading has finished.
 */
public final class CommandPreconditions {
  private static final int SHOWN_BYTES = 128;

  private static final Refusal NO_MULTI =
      Refusal.of(ErrorCode.ERR, "Command not allowed inside a transaction");
  private static final String PERMISSION_REVOKED =
      "ACLs rules changed between the moment the transaction was accumulated and the EXEC"
          + " call. This command is no longer allowed for the following reason: ";
  private static final Refusal LOADING =
      Refusal.of(ErrorCode.LOADING, "Redis is loading the dataset in memory");

  /** PING is refused after a disk error too, so that monitoring notices the failure. */
  private static final String PING = "ping";

  /** Resolves a proxy's writes in doubt, so its small record may use the reserve of a full disk. */
  private static final String RESUME = "vedette|resume";

  private static final Refusal PROTECTED =
      Refusal.of(
          ErrorCode.ERR,
          "DEBUG command not allowed. If the enable-debug-command option is set to \"local\", you"
              + " can run it from a local connection, otherwise you need to set this option in the"
              + " configuration file, and then restart the server.");

  private final Commands commands;
  private final CopyState copy;
  private final DebugAccess debugAccess;
  private final AccessGuard access;
  private final SlotGuard slots;

  public CommandPreconditions(
      Commands commands,
      CopyState copy,
      DebugAccess debugAccess,
      AccessGuard access,
      SlotGuard slots) {
    this.commands = commands;
    this.copy = copy;
    this.debugAccess = debugAccess;
    this.access = access;
    this.slots = slots;
  }

  /** Whether the command may append to the replication log if it is executed now. */
  public static boolean mayReplicate(Session session, CommandSpec spec) {
    Transaction transaction = session.transaction();
    if (spec == null || transaction == null) {
      return spec != null && spec.mayReplicate();
    }
    return spec.name().equals(Transaction.EXEC) && transaction.mayReplicate();
  }

  /** Whether the command may return data without being a write. Scripts and EXEC may. */
  public static boolean mayReadKeys(CommandSpec spec) {
    return spec != null && (spec.has(CommandFlag.READONLY) || spec.runsScript());
  }

  /** Returns why the command is refused, or null if it may run. */
  public Refusal refusal(CommandSpec spec, Session session, CommandBatch batch, int command) {
    int arguments = batch.argumentCount(command);
    if (spec == null && batch.isDiscarded(command)) {
      return session.proxy() != null && session.proxy().isBroken()
          ? session.proxy().stale()
          : Refusals.OUT_OF_MEMORY;
    }
    if (spec == null) {
      return unknownCommand(batch, command);
    }
    if (session.proxy() != null && session.proxy().needsHandshake(spec)) {
      return session.proxy().stale();
    }
    if (!spec.accepts(arguments)) {
      return Refusals.wrongArity(spec.name());
    }
    if (arguments > 1 && spec.isContainer()) {
      return unknownSubcommand(spec, batch, command);
    }
    if (commands.handler(spec) == null) {
      return unknownCommand(batch, command);
    }
    if (spec.has(CommandFlag.PROTECTED) && !debugAccess.allows(session)) {
      return PROTECTED;
    }
    if (session.mustLogIn() && !spec.has(CommandFlag.NO_AUTH)) {
      return Refusals.NO_AUTH;
    }
    Transaction transaction = session.transaction();
    if (transaction != null && spec.has(CommandFlag.NO_MULTI)) {
      return NO_MULTI;
    }
    AclDenial denial = access.checkAndLog(session, spec, batch, command);
    if (denial != null) {
      return denial.toRefusal(session.account().user().name());
    }
    if (session.kind() == ClientKind.MASTER) {
      return null;
    }
    Refusal misrouted = routingRefusal(spec, session, batch, command);
    return misrouted == null ? refusalByCopy(spec, session, batch, command) : misrouted;
  }

  /** Returns the error for a command that another copy must serve, or null. */
  private Refusal routingRefusal(
      CommandSpec spec, Session session, CommandBatch batch, int command) {
    ProxySocket proxy = session.proxy();
    if (proxy == null) {
      return slots.isOn() ? slots.refusal(spec, session, batch, command) : null;
    }
    // A proxy needs no slot check: either it knows the current slot owners, or it is refused
    // because of its stale epoch.
    return proxy.readGate() == null ? null : proxy.readGate().refusal(spec, batch, command);
  }

  /**
   * Returns the error for a queued command that its user is no longer permitted to run, or null.
   */
  public Refusal refusalAtExec(CommandSpec spec, Session session, CommandBatch batch, int command) {
    AclDenial denial = access.denial(session, spec, batch, command);
    if (denial == null) {
      return null;
    }
    access.logDenial(session, denial, DenialLog.Context.MULTI);
    return Refusal.of(ErrorCode.NOPERM, PERMISSION_REVOKED + lost(denial));
  }

  private static String lost(AclDenial denial) {
    return switch (denial.reason()) {
      case COMMAND -> "no permission to execute the command or subcommand";
      case DATABASE -> "no permission to access the database";
      case KEY -> "no permission to touch the specified keys";
      case CHANNEL -> "no permission to access one of the channels used as arguments";
    };
  }

  private Refusal refusalByCopy(
      CommandSpec spec, Session session, CommandBatch batch, int command) {
    Transaction transaction = session.transaction();
    // EXEC is checked against the commands that it will execute.
    Transaction executed =
        transaction != null && spec.name().equals(Transaction.EXEC) ? transaction : null;
    if (copy.lacksMemory()
            && (spec.has(CommandFlag.DENYOOM)
                || transaction != null && needsMemory(spec, batch, command)
                || executed != null && needsMemory(executed))
        || copy.lacksMemoryForClientState() && addsClientState(spec)) {
      return Refusals.OUT_OF_MEMORY;
    }
    boolean writes = spec.isWrite() || executed != null && executed.writes();
    Refusal diskRefusal = diskRefusal(spec);
    if (diskRefusal != null
        && session.proxy() != null
        && !spec.name().equals(RESUME)
        && (writes || mayWrite(spec, executed))) {
      Refusal refusal = copy.proxiedDiskRefusal();
      if (refusal != null && refusal.retry() == ErrorCode.Retry.IN_ORDER) {
        return refusal;
      }
    }
    if (diskRefusal != null && (writes || spec.name().equals(PING))) {
      return diskRefusal;
    }
    if (writes || session.proxy() != null && mayWrite(spec, executed)) {
      // A proxy can resend only a request that was refused as a whole, so such a refusal must come
      // before a script starts. Any other refusal reaches the script at its first write.
      Refusal refusal = copy.writeRefusal(session);
      if (refusal != null && (writes || refusal.retry() == ErrorCode.Retry.IN_ORDER)) {
        return refusal;
      }
    }
    if (spec.runsScript() && !copy.isReplica()) {
      Refusal refusal = commands.scriptGate().refusal(spec, batch, command);
      if (refusal != null) {
        return refusal;
      }
    }
    if (spec.has(CommandFlag.PUBLISHES) || executed != null && executed.publishes()) {
      Refusal refusal = copy.publishRefusal();
      if (refusal != null) {
        return refusal;
      }
    }
    if (session.kind() == ClientKind.PUBSUB) {
      Refusal refusal = SubscriberRules.refusal(spec, session);
      if (refusal != null) {
        return refusal;
      }
    }
    // On a replica, a script's own flags decide whether it may read stale data.
    if (!spec.has(CommandFlag.STALE)
        || executed != null && !executed.allCommandsHave(CommandFlag.STALE)
        || runsScript(spec, executed) && !copy.isReplica()) {
      Refusal refusal = copy.readRefusal(session);
      if (refusal != null) {
        return refusal;
      }
    }
    Refusal fenced = mayReadKeys(spec) ? copy.fencedReadRefusal(session) : null;
    if (fenced != null) {
      return fenced;
    }
    if (!copy.isLoading()) {
      return null;
    }
    boolean allowed =
        spec.has(CommandFlag.LOADING)
            && (executed == null || executed.allCommandsHave(CommandFlag.LOADING));
    return allowed ? null : LOADING;
  }

  private Refusal diskRefusal(CommandSpec spec) {
    Refusal refusal = copy.diskRefusal();
    return refusal != null && spec.name().equals(RESUME) ? copy.logRefusal() : refusal;
  }

  /** Whether a command that is not a write may change data: a script, or PFCOUNT with its cache. */
  private static boolean mayWrite(CommandSpec spec, Transaction executed) {
    if (executed != null) {
      return executed.runsScript() || executed.anyHas(CommandFlag.MAY_REPLICATE);
    }
    return spec.has(CommandFlag.READONLY) ? spec.has(CommandFlag.MAY_REPLICATE) : spec.runsScript();
  }

  private static boolean runsScript(CommandSpec spec, Transaction executed) {
    return executed != null ? executed.runsScript() : spec.runsScript();
  }

  /**
   * Whether a command of a transaction is refused above maxmemory, so that none of the others may
   * run.
   */
  private boolean needsMemory(CommandSpec spec, CommandBatch batch, int command) {
    return spec.has(CommandFlag.DENYOOM)
        || spec.runsScript() && commands.scriptMemoryCheck().needsMemory(spec, batch, command);
  }

  private boolean needsMemory(Transaction transaction) {
    if (!transaction.runsScript()) {
      return transaction.anyHas(CommandFlag.DENYOOM);
    }
    CommandBatch queued = transaction.commands();
    return IntStream.range(0, queued.size())
        .anyMatch(i -> needsMemory(transaction.spec(i), queued, i));
  }

  /**
   * Whether the command may store client state in memory, such as a subscription, a watched key or
   * a cached script.
   */
  private static boolean addsClientState(CommandSpec spec) {
    return switch (spec.name()) {
      case "subscribe", "psubscribe", "ssubscribe", "watch", "client|tracking" -> true;
      case "script|load", "eval", "eval_ro" -> true;
      default -> spec.has(CommandFlag.BLOCKING) && !spec.keySpecs().isEmpty();
    };
  }

  private static Refusal unknownSubcommand(CommandSpec container, CommandBatch batch, int command) {
    return Refusal.of(
        ErrorCode.ERR,
        String.format(
            Locale.ROOT,
            "unknown subcommand '%s'. Try %s HELP.",
            shown(batch, command, 1),
            container.name().toUpperCase(Locale.ROOT)));
  }

  private static Refusal unknownCommand(CommandBatch batch, int command) {
    StringBuilder text = new StringBuilder("unknown command '");
    text.append(shown(batch, command, 0))
        .append(batch.argumentCount(command) > 1 ? "', with args beginning with: " : "'");
    int shownBytes = 0;
    for (int i = 1; i < batch.argumentCount(command) && shownBytes < SHOWN_BYTES; i++) {
      int from = batch.offset(command, i);
      int length = Math.min(batch.length(command, i), SHOWN_BYTES - shownBytes);
      String argument = new String(batch.bytes(), from, length, StandardCharsets.UTF_8);
      text.append('\'').append(argument).append("' ");
      shownBytes += length + 3;
    }
    return Refusal.of(ErrorCode.ERR, text.toString());
  }

  private static String shown(CommandBatch batch, int command, int argument) {
    int length = Math.min(batch.length(command, argument), SHOWN_BYTES);
    return new String(
        batch.bytes(), batch.offset(command, argument), length, StandardCharsets.UTF_8);
  }
}
