package io.vedette.node.proxy.client;

/** The values of {@code proxy-atomic-commands}. */
public enum AtomicCommandsMode {
  YES,
  NO,
  /** On from feature level 6, except in a standby and under {@code confirm-writes no}. */
  AUTO
}
