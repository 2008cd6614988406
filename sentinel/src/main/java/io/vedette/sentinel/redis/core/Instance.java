package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;

/** A monitored process: a server or another sentinel. */
abstract class Instance {
  final Endpoint endpoint;
  InstanceLink link;
  private long downSinceMs = -1;
  long helloSentMs;

  Instance(Endpoint endpoint, InstanceLink link) {
    this.endpoint = endpoint;
    this.link = link;
  }

  /** Whether the instance is subjectively down (SDOWN). */
  boolean isDown() {
    return downSinceMs >= 0;
  }

  long downSinceMs() {
    return downSinceMs;
  }

  void markDown(long nowMs) {
    downSinceMs = nowMs;
  }

  void markUp() {
    downSinceMs = -1;
  }

  /** Returns the run id (40 hex digits); empty until it is known. */
  abstract String runId();
}
