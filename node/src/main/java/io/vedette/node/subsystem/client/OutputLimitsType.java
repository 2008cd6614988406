package io.vedette.node.subsystem.client;

import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.store.client.OutputBufferLimit;
import io.vedette.store.client.OutputLimits;
import java.util.List;
import java.util.Locale;

/**
 * {@code client-output-buffer-limit <class> <hard> <soft> <soft seconds> ...}; classes that a line
 * does not name keep their limits.
 */
final class OutputLimitsType implements DirectiveType<OutputLimits> {
  private static final int ARGUMENTS_PER_CLASS = 4;
  private static final Directive<Long> SIZE = Directive.memory("size", 0, 0, Long.MAX_VALUE);

  @Override
  public OutputLimits parse(List<String> arguments, OutputLimits current)
      throws InvalidValueException {
    if (arguments.equals(List.of(""))) {
      return current;
    }
    if (arguments.size() % ARGUMENTS_PER_CLASS != 0) {
      throw new InvalidValueException("Wrong number of arguments in buffer limit configuration.");
    }
    OutputLimits limits = current;
    for (int i = 0; i < arguments.size(); i += ARGUMENTS_PER_CLASS) {
      String kind = arguments.get(i).toLowerCase(Locale.ROOT);
      OutputBufferLimit limit = limit(kind, arguments.subList(i + 1, i + ARGUMENTS_PER_CLASS));
      limits =
          switch (kind) {
            case "normal" -> new OutputLimits(limit, limits.replica(), limits.pubsub());
            case "pubsub" -> new OutputLimits(limits.normal(), limits.replica(), limit);
            default -> new OutputLimits(limits.normal(), limit, limits.pubsub());
          };
    }
    return limits;
  }

  private static OutputBufferLimit limit(String kind, List<String> words)
      throws InvalidValueException {
    if (!List.of("normal", "slave", "replica", "pubsub").contains(kind)) {
      throw new InvalidValueException(
          "Invalid client class specified in buffer limit configuration.");
    }
    try {
      long seconds = Long.parseLong(words.get(2));
      if (seconds >= 0) {
        return new OutputBufferLimit(bytes(words.get(0)), bytes(words.get(1)), seconds * 1000);
      }
    } catch (NumberFormatException | InvalidValueException e) {
      // Reported below, with Redis's error text.
    }
    throw new InvalidValueException(
        "Error in hard, soft or soft_seconds setting in buffer limit configuration.");
  }

  private static long bytes(String word) throws InvalidValueException {
    return SIZE.parse(List.of(word), 0L);
  }

  @Override
  public List<String> format(OutputLimits value) {
    return linesForFile(value).stream().flatMap(List::stream).toList();
  }

  /** Redis 6 accepts only one class per line. */
  @Override
  public List<List<String>> linesForFile(OutputLimits value) {
    return List.of(
        words("normal", value.normal()),
        words("slave", value.replica()),
        words("pubsub", value.pubsub()));
  }

  private static List<String> words(String kind, OutputBufferLimit limit) {
    return List.of(
        kind,
        Long.toString(limit.hardBytes()),
        Long.toString(limit.softBytes()),
        Long.toString(limit.softMs() / 1000));
  }

  @Override
  public boolean allowsMultipleArguments() {
    return true;
  }

  @Override
  public boolean allowsNoArguments() {
    return true;
  }
}
