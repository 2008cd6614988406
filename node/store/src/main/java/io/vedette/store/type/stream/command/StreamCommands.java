package io.vedette.store.type.stream.command;

import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.type.stream.StreamValue;

/** Registers the stream commands, and implements those that query a whole stream. */
public final class StreamCommands {
  static final int KEY = 1;

  private StreamCommands() {}

  public static void register(Commands commands) {
    commands.register("xlen", StreamCommands::length);
    GroupCommands.register(commands);
    ProducerCommands.register(commands);
    StreamWriteCommands.register(commands);
    StreamRangeCommands.register(commands);
    StreamReadCommand.register(commands);
    StreamInfoCommand.register(commands);
  }

  private static void length(Execution x) {
    StreamValue stream = x.find(KEY, StreamValue.KIND);
    x.reply().integer(stream == null ? 0 : stream.length());
  }
}
