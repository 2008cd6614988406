package io.vedette.node.engine.admission;

import io.vedette.store.command.Session;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** Logs a suspected cross-protocol scripting attack, at most once a minute. */
public final class CrossProtocolWarning {
  private static final long QUIET_NS = TimeUnit.MINUTES.toNanos(1);

  private boolean raised;
  private long raisedAtNs;

  public void raise(Session session, long nowNs) {
    if (raised && nowNs - raisedAtNs < QUIET_NS) {
      return;
    }
    raised = true;
    raisedAtNs = nowNs;
    LoggerFactory.getLogger("Server")
        .warn(
            "Possible SECURITY ATTACK detected. {} sent a POST or Host: command. This"
                + " may be a cross-protocol scripting attack from a web page. Connection"
                + " aborted.",
            session.remoteAddress());
  }
}
