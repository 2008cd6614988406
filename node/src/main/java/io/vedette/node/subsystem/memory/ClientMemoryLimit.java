package io.vedette.node.subsystem.memory;

import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import java.util.List;

/**
 * The value of {@code maxmemory-clients}: the memory that all clients together may use, in bytes or
 * as a percentage of {@code maxmemory}.
 *
 * @param amount bytes, or percent
 */
record ClientMemoryLimit(long amount, boolean percent) {
  static final ClientMemoryLimit NONE = new ClientMemoryLimit(0, false);
  private static final int ALL_PERCENT = 100;

  /** In bytes; 0: there is no limit. */
  long bytes(long maxMemory) {
    return percent ? maxMemory / ALL_PERCENT * amount : amount;
  }

  /** Parses a size such as {@code 1g} or a percentage such as {@code 5%}. */
  static final class Type implements DirectiveType<ClientMemoryLimit> {
    private static final Directive<Long> BYTES =
        Directive.memory("maxmemory-clients", 0, 0, Long.MAX_VALUE);
    private static final Directive<Integer> PERCENT =
        Directive.integer("maxmemory-clients", 0, 0, ALL_PERCENT);

    @Override
    public ClientMemoryLimit parse(List<String> arguments, ClientMemoryLimit current)
        throws InvalidValueException {
      String text = arguments.getFirst();
      try {
        return text.endsWith("%")
            ? new ClientMemoryLimit(
                PERCENT.parse(List.of(text.substring(0, text.length() - 1)), 0), true)
            : new ClientMemoryLimit(BYTES.parse(arguments, 0L), false);
      } catch (InvalidValueException e) {
        throw new InvalidValueException("argument must be a memory or percent value");
      }
    }

    @Override
    public List<String> format(ClientMemoryLimit value) {
      return List.of(value.amount + (value.percent ? "%" : ""));
    }
  }
}
