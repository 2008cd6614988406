package io.vedette.node.subsystem.confirm;

/** The values of {@code exactly-once}: whether proxies number their writes. */
enum ExactlyOnceMode {
  YES,
  NO,
  /** For the clients whose write confirmation policy is not {@code no}. */
  AUTO
}
