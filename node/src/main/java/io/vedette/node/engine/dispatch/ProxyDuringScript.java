package io.vedette.node.engine.dispatch;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.store.command.Session;
import java.util.Set;

/**
 * Keeps a proxy's connections usable during a long script, so that the proxy's clients get {@code
 * -BUSY} like direct clients. See {@link ProxyCommands#BUSY_PUSH}.
 */
final class ProxyDuringScript {
  private static final String HANDSHAKE = "vedette|proxy";

  /**
   * Commands that set the state of a shared connection and need no data. The proxy relies on their
   * success: after a rejected SELECT, its later commands would run in the wrong database.
   */
  private static final Set<String> CONNECTION_SETUP =
      Set.of(
          "select",
          "vedette|confirm",
          "client|confirm",
          "subscribe",
          "psubscribe",
          "ssubscribe",
          "unsubscribe",
          "punsubscribe",
          "sunsubscribe");

  private static final Set<String> WAITS =
      Set.of("vedette|block", "vedette|await", "vedette|wait", "vedette|waitaof");

  private ProxyDuringScript() {}

  /** Whether an internal command makes a proxy's client wait for a result in a later push frame. */
  static boolean startsWait(CommandSpec spec) {
    return spec.isInternal() && WAITS.contains(spec.name());
  }

  /** Whether a command belongs to a proxy's connection setup, which runs during a script. */
  static boolean isConnectionSetup(Session session, CommandSpec spec) {
    return spec.name().equals(HANDSHAKE)
        || session.proxy() != null && CONNECTION_SETUP.contains(spec.name());
  }

  /**
   * Tells a proxy that a script is busy and that the commands pipelined after it will not run, so
   * that the proxy can reject them.
   *
   * @param unsent the connection's replies that stay buffered until the script ends
   */
  static void reportBusy(Session connection, ReplyBuffer unsent, Refusal busy) {
    connection.proxy().onBusy();
    ReplyBuffer frame = new ReplyBuffer();
    frame.pushFrame(3);
    frame.bulk(ProxyCommands.BUSY_PUSH);
    frame.integer(completeReplies(unsent.toByteArray()));
    frame.error(busy);
    connection.socket().send(frame.bytes(), 0, frame.size());
  }

  /** Counts neither push frames nor the unfinished reply of an EXEC that contains the script. */
  private static int completeReplies(byte[] bytes) {
    ReplyScanner scanner = new ReplyScanner();
    int replies = 0;
    try {
      for (int at = 0, end; at < bytes.length; at = end) {
        end = scanner.scan(bytes, at, bytes.length);
        if (end == ReplyScanner.INCOMPLETE) {
          break;
        }
        replies += bytes[at] == '>' ? 0 : 1;
      }
    } catch (ProtocolException e) {
      throw new IllegalStateException("the reply buffer does not contain RESP", e);
    }
    return replies;
  }
}
