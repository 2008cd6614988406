package io.vedette.runtime.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The non-numeric directive types: yes/no, enumerations, strings and lists of strings. */
final class TextTypes {
  private TextTypes() {}

  enum YesNo implements DirectiveType<Boolean> {
    INSTANCE;

    @Override
    public Boolean parse(List<String> arguments, Boolean current) throws InvalidValueException {
      return switch (arguments.getFirst().toLowerCase(Locale.ROOT)) {
        case "yes" -> true;
        case "no" -> false;
        default -> throw new InvalidValueException("argument must be 'yes' or 'no'");
      };
    }

    @Override
    public List<String> format(Boolean value) {
      return List.of(value ? "yes" : "no");
    }
  }

  /** An enumeration. Error messages list the names in the map's order. */
  record Choice<T>(Map<String, T> values) implements DirectiveType<T> {
    @Override
    public T parse(List<String> arguments, T current) throws InvalidValueException {
      T value = values.get(arguments.getFirst().toLowerCase(Locale.ROOT));
      if (value == null) {
        throw new InvalidValueException(
            "argument(s) must be one of the following: " + String.join(", ", values.keySet()));
      }
      return value;
    }

    @Override
    public List<String> format(T value) {
      return values.entrySet().stream()
          .filter(entry -> entry.getValue().equals(value))
          .map(Map.Entry::getKey)
          .limit(1)
          .collect(Collectors.toList());
    }
  }

  /** A UTF-8 string. */
  enum Text implements DirectiveType<String> {
    INSTANCE;

    @Override
    public String parse(List<String> arguments, String current) {
      return ByteStrings.decode(arguments.getFirst());
    }

    @Override
    public List<String> format(String value) {
      return List.of(ByteStrings.encode(value));
    }
  }

  /** A binary string with one char per byte, used for passwords. */
  enum Bytes implements DirectiveType<String> {
    INSTANCE;

    @Override
    public String parse(List<String> arguments, String current) {
      return arguments.getFirst();
    }

    @Override
    public List<String> format(String value) {
      return List.of(value);
    }
  }

  /** A list of strings. A single empty string means an empty list. */
  enum Texts implements DirectiveType<List<String>> {
    INSTANCE;

    @Override
    public List<String> parse(List<String> arguments, List<String> current) {
      return arguments.equals(List.of(""))
          ? List.of()
          : arguments.stream().map(ByteStrings::decode).toList();
    }

    @Override
    public List<String> format(List<String> value) {
      return value.isEmpty() ? List.of("") : value.stream().map(ByteStrings::encode).toList();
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
}
