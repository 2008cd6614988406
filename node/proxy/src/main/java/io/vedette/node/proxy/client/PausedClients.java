package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import java.util.ArrayList;
import java.util.List;

/** Postpones the commands of one event loop's clients during CLIENT PAUSE. */
public final class PausedClients {
  /** The loop polls, because any other loop can end or extend the pause. */
  private static final long POLL_MS = 10;

  private static final byte[] RESUMED = {'+', '\r', '\n'};

  /** A paused client, which waits for the muted reply to a placeholder. */
  private record Paused(ProxySession session, PendingCommand placeholder, boolean isWrite) {}

  private final ProxyCore core;
  private final ProxyPause pause;
  private List<Paused> paused = new ArrayList<>();

  public PausedClients(ProxyCore core, ClientRegistry registry) {
    this.core = core;
    this.pause = registry.pause();
  }

  public boolean isActive() {
    return pause.isActive(core.nowMs());
  }

  /** Returns true if the next command must be started again once all earlier ones are answered. */
  public boolean tryPostpone(ProxySession session, boolean isWrite) {
    if (!pause.holds(isWrite, core.nowMs())) {
      return false;
    }
    if (!session.hasUnanswered()) {
      PendingCommand placeholder = session.begin(Kind.READ, 0);
      placeholder.slot().setMuted(true);
      add(new Paused(session, placeholder, isWrite));
    }
    return true;
  }

  private void add(Paused client) {
    if (paused.isEmpty()) {
      core.after(POLL_MS, this::poll);
    }
    paused.add(client);
  }

  private void poll() {
    List<Paused> polled = paused;
    paused = new ArrayList<>();
    for (Paused client : polled) {
      if (pause.holds(client.isWrite, core.nowMs()) && client.session.state().startsCommands()) {
        add(client);
      } else {
        // As in Redis, a client that leaves during the pause runs nothing.
        if (client.session.socket.hasClientClosed()) {
          client.session.closeAfterReplies();
        }
        client.placeholder.answer(RESUMED);
      }
    }
  }
}
