package io.vedette.node.subsystem.memory;

import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.memory.HeapCapacity;
import java.util.List;

/**
 * Parses {@code maxmemory}. The heap is sized at startup, so CONFIG SET cannot raise the limit
 * beyond its capacity.
 *
 * @param room the capacity of the heap
 */
record MaxMemoryType(HeapCapacity room) implements DirectiveType<Long> {
  private static final Directive<Long> BYTES = Directive.memory("maxmemory", 0, 0, Long.MAX_VALUE);

  @Override
  public Long parse(List<String> arguments, Long current) throws InvalidValueException {
    long bytes = parseLine(arguments, current);
    if (bytes > room.dataBytes()) {
      throw new InvalidValueException(
          "the heap was sized at startup and can hold at most "
              + room.dataBytes()
              + " bytes of data; set maxmemory in the configuration file and restart");
    }
    return bytes;
  }

  @Override
  public Long parseLine(List<String> arguments, Long current) throws InvalidValueException {
    return BYTES.parse(arguments, current);
  }

  @Override
  public List<String> format(Long value) {
    return List.of(Long.toString(value));
  }
}
