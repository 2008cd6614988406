package io.vedette.store.command;

/** Which replies a client gets, as chosen by CLIENT REPLY. */
public enum ReplyMode {
  ON,
  OFF,

  /** The last command was CLIENT REPLY SKIP, so the next one gets no reply. */
  SKIP_NEXT,

  /** The running command gets no reply. */
  SKIP
}
