package io.vedette.store.type.string;

import io.vedette.store.command.Commands;

/** Registers the string commands. */
public final class StringCommands {
  private StringCommands() {}

  public static void register(Commands commands) {
    GetCommands.register(commands);
    SetCommand.register(commands);
    MultiSetCommands.register(commands);
    RangeCommands.register(commands);
    CounterCommands.register(commands);
    IncrExCommand.register(commands);
    LcsCommand.register(commands);
  }
}
