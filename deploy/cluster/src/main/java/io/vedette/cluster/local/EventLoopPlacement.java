package io.vedette.cluster.local;

import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.transport.CpuList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;

/**
 * Chooses the CPU affinity for the event loops of a local cluster's nodes and proxy. On a machine
 * with two CPUs they share one and leave the other to the clients, so a command that passes through
 * three processes never has to wake an idle CPU. With more CPUs, sharing is unnecessary.
 */
final class EventLoopPlacement {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final String ALLOWED = "Cpus_allowed_list:";

  private EventLoopPlacement() {}

  /** Returns the affinity setting for this machine; empty if none is needed. */
  static Optional<Setting> ofMachine() {
    try {
      return Files.readAllLines(STATUS).stream()
          .filter(line -> line.startsWith(ALLOWED))
          .findFirst()
          .flatMap(line -> of(line.substring(ALLOWED.length()).strip()));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Returns the affinity setting for a list of allowed CPUs. */
  static Optional<Setting> of(String allowed) {
    try {
      BitSet numbers = CpuList.parse(allowed).numbers();
      String first = Integer.toString(numbers.nextSetBit(0));
      return numbers.cardinality() == 2
          ? Optional.of(new Setting(CpuList.SERVER_CPULIST.name(), first))
          : Optional.empty();
    } catch (InvalidValueException _) {
      return Optional.empty();
    }
  }
}
