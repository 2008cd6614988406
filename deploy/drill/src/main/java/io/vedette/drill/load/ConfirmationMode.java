package io.vedette.drill.load;

/** How a drill client learns that a write has been replicated. */
public enum ConfirmationMode {
  /** It does not. */
  NOT,
  /** It says {@code WAIT 1} behind each. */
  BY_WAIT,
  /** The database acknowledges no other writes. */
  BY_DATABASE
}
