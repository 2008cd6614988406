package io.vedette.node.process;

import io.vedette.node.machine.HeapBudget;
import io.vedette.runtime.config.CommandLine;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigLine;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Prints the JVM options that size a server or node for its memory limit and {@code maxmemory}. The
 * launcher runs it before the process itself, because a JVM cannot change its maximum heap size.
 */
public final class HeapOptions {
  private static final long MIB = 1 << 20;
  private static final Directive<Long> MAXMEMORY =
      Directive.memory("maxmemory", 0, 0, Long.MAX_VALUE);

  private HeapOptions() {}

  /** Takes the memory limit (0 for none), followed by the process's configuration arguments. */
  public static void main(String[] args) {
    long limitBytes = jvmSizeBytes(args[0]);
    long maxMemoryBytes = maxMemoryBytes(List.of(args).subList(1, args.length), System.in);
    long capacityBytes = HeapCapacity.within(limitBytes).dataBytes();
    if (limitBytes > 0 && maxMemoryBytes > capacityBytes) {
      System.err.println(
          "vedette: the memory limit of "
              + limitBytes / MIB
              + " MB leaves room for only "
              + capacityBytes / MIB
              + " MB of data; raise the limit or lower maxmemory");
    }
    System.out.println(String.join(" ", options(limitBytes, maxMemoryBytes)));
  }

  /** Returns the options; 0 stands for no limit and for no {@code maxmemory}. */
  static List<String> options(long limitBytes, long maxMemoryBytes) {
    List<String> options = new ArrayList<>();
    if (limitBytes == 0 && maxMemoryBytes == 0) {
      return options;
    }
    long heapBytes = Long.MAX_VALUE;

    if (limitBytes > 0) {
      heapBytes = HeapCapacity.within(limitBytes).heapBytes();
      options.add(option("-D" + MemoryBudgets.LIMIT_PROPERTY + "=", limitBytes));
    }
    if (maxMemoryBytes > 0) {
      long plannedBytes = HeapCapacity.forData(maxMemoryBytes).heapBytes();
      options.add(option("-D" + HeapCapacity.PROPERTY + "=", plannedBytes));
      heapBytes = Math.min(heapBytes, plannedBytes + HeapCapacity.RESERVE_BYTES);
    }
    options.add(option("-Xmx", heapBytes));

    options.add("-XX:ZUncommitDelay=1");
    options.add("-D" + HeapBudget.PROPERTY + "=true");
    return options;
  }

  /** Avoids the + operator, whose first use costs a new JVM about as much as its own startup. */
  private static String option(String prefix, long bytes) {
    return prefix.concat(Long.toString(bytes));
  }

  /** Returns 0 for an invalid configuration, which the process itself then reports. */
  static long maxMemoryBytes(List<String> arguments, InputStream standardInput) {
    CommandLine line = CommandLine.parse(arguments);
    if (line.file().isPresent() && !Files.isRegularFile(line.file().get())) {
      // A pipe can be read only once, and the process needs its contents.
      line = new CommandLine(Optional.empty(), line.standardInput(), line.directives());
    }
    long bytes = 0;
    try {
      for (ConfigLine directive : line.read(standardInput)) {
        if (directive.words().size() == 2 && directive.name().equals(MAXMEMORY.name())) {
          bytes = MAXMEMORY.parse(directive.arguments(), bytes);
        }
      }
    } catch (ConfigException | InvalidValueException _) {
      return 0;
    }
    return bytes;
  }

  /** Parses a size as JVM options write it: bytes, or a number followed by k, m, g or t. */
  static long jvmSizeBytes(String size) {
    int last = size.length() - 1;
    int unit = "kmgt".indexOf(Character.toLowerCase(size.charAt(last))) + 1;
    return Long.parseLong(unit == 0 ? size : size.substring(0, last)) << 10 * unit;
  }
}
