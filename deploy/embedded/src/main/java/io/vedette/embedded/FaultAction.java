package io.vedette.embedded;

import java.util.Locale;

/** The actions of {@code vedette fault}, each with its path on the fault port of {@code demo}. */
enum FaultAction {
  CRASH,
  ISOLATE,
  DELAY,
  DROP_NEXT_REPLY,
  HEAL,
  RESTART,
  AWAIT_READY;

  String path() {
    return "/" + this;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
