package io.vedette.store.type.bitmap;

import io.vedette.store.command.Commands;

/** Registers the bitmap commands. */
public final class BitmapCommands {
  private BitmapCommands() {}

  public static void register(Commands commands) {
    commands
        .register("bitfield", x -> BitFieldCommand.execute(x, false))
        .register("bitfield_ro", x -> BitFieldCommand.execute(x, true));
    SingleBitCommands.register(commands);
    BitSearchCommands.register(commands);
    BitOpCommand.register(commands);
  }
}
