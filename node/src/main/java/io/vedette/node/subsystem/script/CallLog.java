package io.vedette.node.subsystem.script;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The replies that a script has received so far, from which {@link CommandPredictor} replays it.
 */
final class CallLog {

  /** Stands for the error of a command that was not executed. */
  static final byte[] REFUSED = RespArrayBuilder.bytes("-ERR refused\r\n");

  /** A script whose replies exceed this size is no longer predicted. */
  private static final long MAX_BYTES = 16L << 20;

  private static final int ENTRY_BYTES = 24;

  private final int firstDatabase;
  private final Map<CommandSpec, byte[]> latest = new HashMap<>();

  /** A reply is null if the script has discarded it. */
  private List<byte[]> replies = new ArrayList<>();

  private long bytes;

  CallLog(int firstDatabase) {
    this.firstDatabase = firstDatabase;
  }

  /**
   * Adds the next reply.
   *
   * @param spec the command; null if its reply must not be used to predict later replies
   */
  void add(byte[] reply, CommandSpec spec) {
    bytes += ENTRY_BYTES + (reply == null ? 0 : reply.length);
    if (bytes > MAX_BYTES) {
      replies = null;
      latest.clear();
      return;
    }
    replies.add(reply);
    if (reply != null && spec != null) {
      latest.put(spec, reply);
    }
  }

  /** Returns the database that was selected when the script began. */
  int firstDatabase() {
    return firstDatabase;
  }

  /** Returns all replies; null if they were too large to keep. */
  List<byte[]> replies() {
    return replies;
  }

  /** Returns the latest reply to a command of this name; null if there is none. */
  byte[] latest(CommandSpec spec) {
    return latest.get(spec);
  }
}
