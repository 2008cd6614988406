package io.vedette.node.subsystem.confirm;

/** The values of {@code exactly-once}: whether proxies number their writes. */
enum ExactlyOnceMode {
  YES,
  NO,
  /** Proxies number the writes of clients whose confirmation policy is not {@code no}. */
  AUTO
}
