package io.vedette.drill.load;

/** How a drill client learns that a write has been replicated. */
public enum ConfirmationMode {
  /** Writes are not confirmed. */
  NOT,
  /** The client sends {@code WAIT 1} after each write. */
  BY_WAIT,
  /** The database acknowledges only confirmed writes. */
  BY_DATABASE
}
