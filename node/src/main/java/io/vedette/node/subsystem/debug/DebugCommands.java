package io.vedette.node.subsystem.debug;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.runtime.glob.Glob;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.HelpText;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.LoadMergePolicy;
import io.vedette.store.keyspace.value.ValueViews;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** Implements DEBUG, which is meant for tests and requires {@code enable-debug-command}. */
public final class DebugCommands {

  /** Blocks the calling thread. */
  @FunctionalInterface
  public interface Sleeper {
    void sleep(long milliseconds);
  }

  /** Reads the data set back in from its files; all other clients' commands wait. */
  public interface Reloads {
    /** Returns why a reload is impossible now, or null. */
    Refusal refusal(boolean appendOnly);

    /**
     * Reloads the snapshot.
     *
     * @param save whether to save it first
     * @param how how to treat the existing data
     * @param done receives the failure reason, if any
     */
    void snapshot(boolean save, LoadMergePolicy how, Consumer<Optional<String>> done);

    /**
     * Reloads the append-only file.
     *
     * @param done receives the failure reason, if any
     */
    void appendOnly(Consumer<Optional<String>> done);
  }

  private static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NOT_LOADED =
      "-ERR Error trying to load the RDB dump, check server logs\r\n"
          .getBytes(StandardCharsets.US_ASCII);
  private static final byte[] AOF_NOT_LOADED =
      "-ERR Error trying to load the AOF files, check server logs\r\n"
          .getBytes(StandardCharsets.US_ASCII);

  /** Subcommands that are accepted for compatibility and have no effect. */
  private static final Set<String> NOTHING_TO_DO =
      Set.of(
          "CLIENT-ENFORCE-REPLY-LIST",
          "DICT-RESIZING",
          "QUICKLIST-PACKED-THRESHOLD",
          "REPLYBUFFER",
          "REPLYBUFFER-PEAK-RESET-TIME");

  private final Commands commands;
  private final Sleeper sleeper;
  private final Reloads reloads;
  private final Consumer<String> log;
  private final ValueViews views;
  private final DebugKeys keys;

  private DebugCommands(
      Commands commands,
      Sleeper sleeper,
      Reloads reloads,
      Consumer<String> log,
      ValueViews views,
      DebugKeys keys) {
    this.commands = commands;
    this.sleeper = sleeper;
    this.reloads = reloads;
    this.log = log;
    this.views = views;
    this.keys = keys;
  }

  /**
   * Adds the handler.
   *
   * @param log writes to the server log
   * @param dumped returns the length of an entry's DUMP payload
   */
  public static void register(
      Commands commands,
      Sleeper sleeper,
      Reloads reloads,
      Consumer<String> log,
      ValueViews views,
      ToLongFunction<Object> dumped) {
    DebugKeys keys = new DebugKeys(views, dumped);
    commands.register(
        "debug", new DebugCommands(commands, sleeper, reloads, log, views, keys)::debug);
  }

  private void debug(Execution x) {
    int arguments = x.argumentCount();
    if (x.is(1, "HELP") && arguments == 2) {
      HelpText.reply(x, "debug", HELP);
    } else if (x.is(1, "SLEEP") && arguments == 3) {
      sleeper.sleep(milliseconds(x.text(2)));
      x.reply().ok();
    } else if (x.is(1, "DIGEST") && arguments == 2) {
      x.reply().simple(HexFormat.of().formatHex(x.keyspace().digest(views)));
    } else if (x.is(1, "DIGEST-VALUE")) {
      keys.digests(x);
    } else if (x.is(1, "POPULATE") && arguments >= 3 && arguments <= 5) {
      DebugKeys.populate(x);
    } else if (x.is(1, "OBJECT") && (arguments == 3 || arguments == 4 && x.is(3, "FAST"))) {
      keys.describe(x);
    } else if (x.is(1, "HTSTATS") && arguments == 3) {
      DebugKeys.tables(x);
    } else if (x.is(1, "SDSLEN") && arguments == 3) {
      keys.lengths(x);
    } else if (x.is(1, "RELOAD")) {
      reload(x);
    } else if (x.is(1, "SET-DISABLE-DENY-SCRIPTS") && arguments == 3) {
      commands.allInScripts(!x.is(2, "0"));
      x.reply().ok();
    } else if (x.is(1, "LOADAOF") && arguments == 2) {
      loadAof(x);
    } else if (x.is(1, "PROTOCOL") && arguments == 3) {
      DebugProtocol.reply(x.reply(), x.text(2).toLowerCase(Locale.ROOT));
    } else if (x.is(1, "ERROR") && arguments == 3) {
      throw new CommandError(x.text(2));
    } else if (x.is(1, "LOG") && arguments == 3) {
      log.accept("DEBUG LOG: " + x.text(2));
      x.reply().ok();
    } else if (x.is(1, "SET-ACTIVE-EXPIRE") && arguments == 3) {
      x.keyspace().activeExpiryEnabled(!x.is(2, "0"));
      x.reply().ok();
    } else if (x.is(1, "STRINGMATCH-LEN") && arguments == 4) {
      x.reply().integer(Glob.matches(x.copy(2), x.copy(3)) ? 1 : 0);
    } else if (arguments > 2 && NOTHING_TO_DO.contains(x.text(1).toUpperCase(Locale.ROOT))) {
      x.reply().ok();
    } else {
      throw CommandError.subcommandSyntax(x);
    }
  }

  private void reload(Execution x) {
    boolean saves = true;
    boolean flushes = true;
    boolean merges = false;
    for (int i = 2; i < x.argumentCount(); i++) {
      if (x.is(i, "NOSAVE")) {
        saves = false;
      } else if (x.is(i, "NOFLUSH")) {
        flushes = false;
      } else if (x.is(i, "MERGE")) {
        merges = true;
      } else {
        throw new CommandError(
            "ERR DEBUG RELOAD only supports the MERGE, NOFLUSH and NOSAVE options.");
      }
    }
    LoadMergePolicy how =
        flushes ? LoadMergePolicy.INSTEAD : merges ? LoadMergePolicy.OVER : LoadMergePolicy.BESIDE;
    ServerContext server = waiting(x, false);
    Session session = x.session();
    reloads.snapshot(
        saves, how, failure -> server.unblock(session, failure.isEmpty() ? OK : NOT_LOADED));
  }

  private void loadAof(Execution x) {
    ServerContext server = waiting(x, true);
    Session session = x.session();
    reloads.appendOnly(failure -> server.unblock(session, failure.isEmpty() ? OK : AOF_NOT_LOADED));
  }

  private ServerContext waiting(Execution x, boolean appendOnly) {
    Refusal refusal =
        x.mayBlock()
            ? reloads.refusal(appendOnly)
            : Refusal.of(
                ErrorCode.ERR, "this DEBUG subcommand is not allowed inside a transaction");
    if (refusal != null) {
      throw new CommandError(refusal);
    }
    x.server().block(x.session());
    return x.server();
  }

  /** Parses fractional seconds. As with strtod, invalid input yields 0. */
  private static long milliseconds(String seconds) {
    try {
      return Math.max(0, (long) (Double.parseDouble(seconds) * 1000));
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  private static final String[] HELP = {
    "CLIENT-ENFORCE-REPLY-LIST, DICT-RESIZING, QUICKLIST-PACKED-THRESHOLD, REPLYBUFFER",
    "    Accepted with any argument for compatibility; these have no effect.",
    "DIGEST",
    "    Return a hash of the whole dataset.",
    "DIGEST-VALUE <key> [<key> ...]",
    "    Return a hash of each key's value, or zeros if the key does not exist.",
    "ERROR <text>",
    "    Return <text> as an error reply.",
    "HTSTATS <db>",
    "    Return the key count and hash table size of a database.",
    "LOADAOF",
    "    Reload the dataset from the append only file. Blocks all clients.",
    "LOG <text>",
    "    Write <text> to the server log.",
    "OBJECT <key> [FAST]",
    "    Show the encoding and serialized length of a value. FAST omits the length.",
    "POPULATE <count> [<prefix>] [<size>]",
    "    Create <count> keys <prefix>:0, <prefix>:1 ... Skips existing keys. Not replicated.",
    "PROTOCOL <type>",
    "    Return a sample reply of the given type.",
    "RELOAD [NOSAVE] [NOFLUSH [MERGE]]",
    "    Save a snapshot and reload the dataset from it. Blocks all clients. NOFLUSH keeps the",
    "    current data and fails on a duplicate key, unless MERGE is given to replace it.",
    "SDSLEN <key>",
    "    Show the lengths of a key and its string value.",
    "SET-ACTIVE-EXPIRE <0|1>",
    "    Enable or disable background deletion of expired keys.",
    "SET-DISABLE-DENY-SCRIPTS <0|1>",
    "    Allow scripts to call commands that are normally denied in scripts.",
    "SLEEP <seconds>",
    "    Block the server for <seconds>.",
    "STRINGMATCH-LEN <pattern> <text>",
    "    Test whether <text> matches a glob-style pattern, as used by KEYS.",
  };
}
