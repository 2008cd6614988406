package io.vedette.lua.proof;

/** What is known about a command's name or argument before the script runs. */
public sealed interface Operand extends AbstractValue {
  Operand KEY = new DeclaredKey();
  Operand UNKNOWN = new Unknown();

  /** One of the keys that the current call has declared. */
  record DeclaredKey() implements Operand {}

  /** A string or whole number in the source. */
  record Literal(String text) implements Operand {}

  /** The value that the client has passed as {@code ARGV[position]}. */
  record ClientArgument(int position) implements Operand {}

  /** Any data, or a table or function that has {@linkplain ValueFlow#escape escaped}. */
  record Unknown() implements Operand {}
}
