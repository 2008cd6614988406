package io.vedette.node.engine.admission;

import io.vedette.runtime.process.LogRateLimiter;
import io.vedette.store.command.Session;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** Logs a suspected cross-protocol scripting attack, at most once a minute. */
public final class CrossProtocolWarning {
  private final LogRateLimiter logLimiter = LogRateLimiter.oncePerMinute();

  public void raise(Session session, long nowNs) {
    String line =
        "Possible SECURITY ATTACK detected. "
            + session.remoteAddress()
            + " sent a POST or Host: command. This may be a cross-protocol scripting attack from"
            + " a web page. Connection aborted.";
    logLimiter
        .filter("attack", line, TimeUnit.NANOSECONDS.toMillis(nowNs))
        .ifPresent(LoggerFactory.getLogger("Server")::warn);
  }
}
