package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the commands of one event loop's clients until the proxy has its first topology. A held
 * command stays in its client's input, so it is authorized again when it starts. Each connection
 * waits only once, or the timeouts of a pipeline would add up.
 */
public final class TopologyGate {
  private static final String NO_TOPOLOGY =
      "LOADING The proxy has not received the topology from the sentinels yet.";
  private static final byte[] RESUMED = {'+', '\r', '\n'};

  private final ProxyCore core;

  /** Each held client waits for the muted reply to a placeholder. */
  private final Map<ProxySession, PendingCommand> placeholders = new LinkedHashMap<>();

  TopologyGate(ProxyCore core) {
    this.core = core;
  }

  /** Holds the client's next command, or refuses it and returns false if the wait has timed out. */
  public boolean holdOrRefuse(ProxySession session) {
    if (session.hasAwaitedTopology) {
      session.transaction.refuse(NO_TOPOLOGY);
      return false;
    }
    session.hasAwaitedTopology = true;
    PendingCommand placeholder = session.begin(Kind.READ, 0);
    placeholder.slot().setMuted(true);
    placeholders.put(session, placeholder);
    core.after(core.bufferLimit().timeoutMs(), () -> release(session));
    return true;
  }

  void open() {
    List.copyOf(placeholders.keySet()).forEach(this::release);
  }

  private void release(ProxySession session) {
    PendingCommand placeholder = placeholders.remove(session);
    if (placeholder == null) {
      return;
    }
    if (session.state() == SessionState.DISCONNECTED) {
      // Only open connections are checked for an outdated password when the ACL users arrive.
      session.closeAfterReplies();
    }
    placeholder.answer(RESUMED);
  }
}
