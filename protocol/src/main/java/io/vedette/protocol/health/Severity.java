package io.vedette.protocol.health;

import java.util.Locale;

/** How urgent a problem is. */
public enum Severity {
  /** Clients cannot write, or data is at risk. */
  CRITICAL,
  WARNING;

  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
