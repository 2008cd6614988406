package io.vedette.drill.load;

/** How a client knows that more than one process has its write. */
public enum ConfirmationMode {
  /** It does not. */
  NOT,
  /** It says {@code WAIT 1} behind each. */
  BY_WAIT,
  /** The database acknowledges no other writes. */
  BY_DATABASE
}
