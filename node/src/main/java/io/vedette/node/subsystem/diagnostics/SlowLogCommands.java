package io.vedette.node.subsystem.diagnostics;

import io.vedette.node.stats.SlowCommand;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.HelpText;
import java.util.Iterator;
import java.util.Locale;

/** Implements SLOWLOG and COMMANDLOG. */
final class SlowLogCommands {
  private static final int DEFAULT_COUNT = 10;

  private final SlowLog slow;
  private final SlowLog largeRequests;
  private final SlowLog largeReplies;

  private SlowLogCommands(SlowLog slow, SlowLog largeRequests, SlowLog largeReplies) {
    this.slow = slow;
    this.largeRequests = largeRequests;
    this.largeReplies = largeReplies;
  }

  static void register(
      Commands commands, SlowLog slow, SlowLog largeRequests, SlowLog largeReplies) {
    SlowLogCommands own = new SlowLogCommands(slow, largeRequests, largeReplies);
    commands
        .register("slowlog|get", own::getSlow)
        .register("slowlog|len", x -> x.reply().integer(slow.size()))
        .register("slowlog|reset", x -> reset(x, slow))
        .register("slowlog|help", HelpText.handler(HELP))
        .register("commandlog|get", x -> get(x, count(x), own.named(x)))
        .register("commandlog|len", x -> x.reply().integer(own.named(x).size()))
        .register("commandlog|reset", x -> reset(x, own.named(x)))
        .register("commandlog|help", HelpText.handler(COMMAND_LOG_HELP));
  }

  /** Returns the log that the last argument names. */
  private SlowLog named(Execution x) {
    return switch (x.text(x.argumentCount() - 1).toLowerCase(Locale.ROOT)) {
      case "slow" -> slow;
      case "large-request" -> largeRequests;
      case "large-reply" -> largeReplies;
      default ->
          throw new CommandError(
              "ERR type should be one of the following: slow, large-request, large-reply");
    };
  }

  private static void reset(Execution x, SlowLog log) {
    log.clear(x.nowMs());
    x.reply().ok();
  }

  private void getSlow(Execution x) {
    if (x.argumentCount() > 3) {
      throw CommandError.subcommandSyntax(x);
    }
    get(x, x.argumentCount() == 3 ? count(x) : DEFAULT_COUNT, slow);
  }

  private static void get(Execution x, long wanted, SlowLog log) {

    int shown = (int) (wanted < 0 ? log.size() : Math.min(wanted, log.size()));
    x.reply().array(shown);
    Iterator<SlowCommand> entries = log.entries();
    for (int i = 0; i < shown; i++) {
      SlowCommand entry = entries.next();
      x.reply().array(6);
      x.reply().integer(entry.id());
      x.reply().integer(entry.atSeconds());
      x.reply().integer(entry.tookMicros());
      x.reply().array(entry.arguments().length);
      for (byte[] argument : entry.arguments()) {
        x.reply().bulk(argument);
      }
      x.reply().bulk(entry.clientAddress());
      x.reply().bulk(entry.clientName());
    }
  }

  private static long count(Execution x) {
    CommandError refused = new CommandError("ERR count should be greater than or equal to -1");
    try {
      long count = x.integer(2);
      if (count >= -1) {
        return count;
      }
    } catch (CommandError e) {
      throw refused;
    }
    throw refused;
  }

  private static final String[] HELP = {
    "GET [<count>]",
    "    Return the latest <count> entries (default: 10, -1: all). Each has an ID, timestamp,",
    "    duration in microseconds, arguments, client address and client name.",
    "LEN",
    "    Return the number of entries.",
    "RESET",
    "    Delete all entries.",
  };

  private static final String[] COMMAND_LOG_HELP = {
    "GET <count> (SLOW|LARGE-REQUEST|LARGE-REPLY)",
    "    Return the latest <count> entries of a log (-1: all). Each has an ID, timestamp,",
    "    duration in microseconds or size in bytes, arguments, client address and client name.",
    "LEN (SLOW|LARGE-REQUEST|LARGE-REPLY)",
    "    Return the number of entries.",
    "RESET (SLOW|LARGE-REQUEST|LARGE-REPLY)",
    "    Delete all entries.",
  };
}
