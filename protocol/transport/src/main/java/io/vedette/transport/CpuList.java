package io.vedette.transport;

import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import java.util.BitSet;
import java.util.List;

/**
 * A set of CPUs in the syntax of Redis's {@code server_cpulist}: numbers and ranges with an
 * optional step, such as {@code 0,4-7,8-15:2}. An empty list allows any CPU.
 *
 * @param text the list as configured
 * @param numbers the CPU numbers; must not be modified
 */
public record CpuList(String text, BitSet numbers) {
  /** The maximum number of CPUs, as in glibc's {@code cpu_set_t}. */
  static final int MAX = 1024;

  /** No restriction on the CPUs. */
  public static final CpuList ANY = new CpuList("", new BitSet());

  static final DirectiveType<CpuList> TYPE = new Type();

  /** The CPUs for the event loops. Rejected if the process may use none of them. */
  public static final Directive<CpuList> SERVER_CPULIST =
      Directive.of("server_cpulist", TYPE, ANY).immutable().unless(CpuAffinity::rejectionReason);

  public boolean isAny() {
    return numbers.isEmpty();
  }

  public static CpuList parse(String text) throws InvalidValueException {
    if (text.isEmpty()) {
      return ANY;
    }
    BitSet numbers = new BitSet();
    for (String part : text.split(",", -1)) {
      String[] range = part.split("[-:]", -1);
      boolean isRange = part.matches("\\d{1,4}-\\d{1,4}(:\\d{1,4})?");
      if (!isRange && !part.matches("\\d{1,4}")) {
        throw invalid();
      }
      int from = Integer.parseInt(range[0]);
      int to = isRange ? Integer.parseInt(range[1]) : from;
      int step = range.length > 2 ? Integer.parseInt(range[2]) : 1;
      if (to < from || to >= MAX || step == 0) {
        throw invalid();
      }
      for (int i = from; i <= to; i += step) {
        numbers.set(i);
      }
    }
    return new CpuList(text, numbers);
  }

  private static InvalidValueException invalid() {
    return new InvalidValueException(
        "must be a CPU list such as 0,4-7,8-15:2, with numbers below " + MAX);
  }

  private static final class Type implements DirectiveType<CpuList> {
    @Override
    public CpuList parse(List<String> arguments, CpuList current) throws InvalidValueException {
      return CpuList.parse(arguments.getFirst());
    }

    @Override
    public List<String> format(CpuList value) {
      return List.of(value.text);
    }
  }
}
