package io.vedette.sentinel.api;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.List;

/**
 * A command or subcommand of the Sentinel API.
 *
 * @param subcommands of a container; else empty
 * @param handler null for a container
 */
record ApiCommand(CommandSpec spec, List<ApiCommand> subcommands, Handler handler) {
  @FunctionalInterface
  interface Handler {
    /**
     * @param args all arguments as received, including the command and subcommand names
     */
    void execute(SentinelSession session, String[] args, ReplyBuffer out);
  }

  /**
   * Creates a simple command or a subcommand.
   *
   * @param name the name in the command table, such as {@code sentinel|master}
   */
  static ApiCommand of(String name, Handler handler) {
    return new ApiCommand(CommandTable.standard().find(name), List.of(), handler);
  }

  static ApiCommand container(String name, List<ApiCommand> subcommands) {
    return new ApiCommand(CommandTable.standard().find(name), subcommands, null);
  }

  String name() {
    return spec.name();
  }
}
