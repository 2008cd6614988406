package io.vedette.node.stats;

import java.util.Map;

/** The results of HOTKEYS, hottest first. A key's name has one char for each byte. */
public record HotKeys(Map<String, Long> byCpuMicros, Map<String, Long> byNetBytes) {
  public static final HotKeys NONE = new HotKeys(Map.of(), Map.of());
}
