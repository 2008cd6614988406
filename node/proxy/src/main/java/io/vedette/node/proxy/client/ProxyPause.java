package io.vedette.node.proxy.client;

/** The state of CLIENT PAUSE for all event loops of a proxy. Thread-safe. */
final class ProxyPause {
  private volatile long untilMs = Long.MIN_VALUE;
  private volatile boolean holdsAll;

  /** Handles CLIENT PAUSE, which can neither shorten nor weaken a running pause. */
  synchronized void begin(LocalCall call, long nowMs) {
    boolean writesOnly = call.arguments() == 4 && call.is(3, "WRITE");
    if (call.arguments() > 4) {
      throw call.request().subcommandSyntax();
    } else if (call.arguments() == 4 && !writesOnly && !call.is(3, "ALL")) {
      call.error("ERR CLIENT PAUSE mode must be WRITE or ALL");
    } else if (!call.isInteger(2)) {
      call.error("ERR timeout is not an integer or out of range");
    } else if (call.integer(2) < 0) {
      call.error("ERR timeout is negative");
    } else {
      holdsAll = !writesOnly || holdsAll && isActive(nowMs);
      untilMs = Math.max(untilMs, nowMs + Math.min(call.integer(2), Long.MAX_VALUE / 2));
      call.out().ok();
    }
  }

  synchronized void end() {
    untilMs = Long.MIN_VALUE;
  }

  boolean isActive(long nowMs) {
    return nowMs < untilMs;
  }

  boolean holds(boolean isWrite, long nowMs) {
    return isActive(nowMs) && (isWrite || holdsAll);
  }
}
