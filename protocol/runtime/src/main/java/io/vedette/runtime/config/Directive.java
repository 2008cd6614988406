package io.vedette.runtime.config;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Defines a configuration directive: its name, type and default, and whether {@code CONFIG SET} may
 * change it. Immutable; the instance is the key for {@link ConfigSet#get}.
 *
 * @param <T> the value type, which must be immutable
 */
public final class Directive<T> {
  private enum Trait {
    IMMUTABLE,
    GUARDED,
    REREAD,
    ONLY_IN_FILES,
    UNLISTED,
    LENIENT,
    HIDDEN
  }

  private final String name;
  private final List<String> aliases;
  private final DirectiveType<T> type;
  private final T defaultValue;
  private final Set<Trait> traits;
  private final String noOpReason;
  private final Function<T, String> rejectionReason;

  private Directive(
      String name,
      List<String> aliases,
      DirectiveType<T> type,
      T defaultValue,
      Set<Trait> traits,
      String noOpReason,
      Function<T, String> rejectionReason) {
    this.name = name;
    this.aliases = aliases;
    this.type = type;
    this.defaultValue = defaultValue;
    this.traits = traits;
    this.noOpReason = noOpReason;
    this.rejectionReason = rejectionReason;
  }

  /** A directive with a custom type. */
  public static <T> Directive<T> of(String name, DirectiveType<T> type, T defaultValue) {
    return new Directive<>(name, List.of(), type, defaultValue, Set.of(), null, value -> null);
  }

  /** {@code yes} or {@code no}. */
  public static Directive<Boolean> yesNo(String name, boolean defaultValue) {
    return of(name, TextTypes.YesNo.INSTANCE, defaultValue);
  }

  /** An integer from {@code min} to {@code max}, inclusive. */
  public static Directive<Integer> integer(String name, int defaultValue, int min, int max) {
    return of(name, new NumberType<>(false, min, max, n -> (int) n), defaultValue);
  }

  /** A long integer from {@code min} to {@code max}, inclusive. */
  public static Directive<Long> number(String name, long defaultValue, long min, long max) {
    return of(name, new NumberType<>(false, min, max, Long::valueOf), defaultValue);
  }

  /** A size in bytes, written with or without a unit. */
  public static Directive<Long> memory(String name, long defaultValue, long min, long max) {
    return of(name, new NumberType<>(true, min, max, Long::valueOf), defaultValue);
  }

  /** One of the constants of an enum, written in lower case. */
  public static <E extends Enum<E>> Directive<E> choice(String name, E defaultValue) {
    Map<String, E> words = new LinkedHashMap<>();
    for (E constant : defaultValue.getDeclaringClass().getEnumConstants()) {
      words.put(constant.name().toLowerCase(Locale.ROOT).replace('_', '-'), constant);
    }
    return of(name, new TextTypes.Choice<>(words), defaultValue);
  }

  /** A string, which may be empty. */
  public static Directive<String> text(String name, String defaultValue) {
    return of(name, TextTypes.Text.INSTANCE, defaultValue);
  }

  /** A binary password, stored with one char per byte to match what AUTH receives. */
  public static Directive<String> password(String name) {
    return of(name, TextTypes.Bytes.INSTANCE, "");
  }

  /** A list of strings on one line. A single empty string means an empty list. */
  public static Directive<List<String>> texts(String name, String... defaultValue) {
    return of(name, TextTypes.Texts.INSTANCE, List.of(defaultValue));
  }

  /** Returns a copy that can be set only at startup. */
  public Directive<T> immutable() {
    return with(Trait.IMMUTABLE);
  }

  /** Returns a copy that clients can set only if {@code enable-protected-configs} allows it. */
  public Directive<T> guarded() {
    return with(Trait.GUARDED);
  }

  /**
   * Returns a copy that CONFIG SET applies even if the value is unchanged, for example to reload a
   * file.
   */
  public Directive<T> reread() {
    return with(Trait.REREAD);
  }

  /** Returns a copy that is hidden from CONFIG GET and SET and ignored by CONFIG REWRITE. */
  public Directive<T> onlyInFiles() {
    return with(Trait.ONLY_IN_FILES);
  }

  /** Returns a copy that is hidden from CONFIG GET and SET but written by CONFIG REWRITE. */
  public Directive<T> hidden() {
    return with(Trait.HIDDEN);
  }

  /** Returns a copy that CONFIG GET finds only by its exact name, not by a pattern. */
  public Directive<T> unlisted() {
    return with(Trait.UNLISTED);
  }

  /**
   * Returns a directive whose invalid values in a file are skipped with a warning, because earlier
   * releases started with them. CONFIG SET still rejects them.
   */
  public Directive<T> lenientInFiles() {
    return with(Trait.LENIENT);
  }

  boolean isLenientInFiles() {
    return traits.contains(Trait.LENIENT);
  }

  DirectiveType<T> type() {
    return type;
  }

  boolean isUnlisted() {
    return traits.contains(Trait.UNLISTED);
  }

  private Directive<T> with(Trait trait) {
    Set<Trait> more = EnumSet.of(trait);
    more.addAll(traits);
    return new Directive<>(name, aliases, type, defaultValue, more, noOpReason, rejectionReason);
  }

  /** Returns a copy with aliases, which CONFIG GET also lists. */
  public Directive<T> alias(String... names) {
    return new Directive<>(
        name, Arrays.asList(names), type, defaultValue, traits, noOpReason, rejectionReason);
  }

  /** Returns a copy with a validator, which returns an error message, or null to accept. */
  public Directive<T> unless(Function<T, String> reason) {
    return new Directive<>(name, aliases, type, defaultValue, traits, noOpReason, reason);
  }

  /**
   * Returns a copy that is accepted but has no effect.
   *
   * @param reason why no effect is needed; logged at startup if the directive is set
   */
  public Directive<T> noOp(String reason) {
    return new Directive<>(name, aliases, type, defaultValue, traits, reason, rejectionReason);
  }

  public String name() {
    return name;
  }

  public List<String> aliases() {
    return aliases;
  }

  public T defaultValue() {
    return defaultValue;
  }

  public boolean isImmutable() {
    return traits.contains(Trait.IMMUTABLE);
  }

  /** Whether {@code enable-protected-configs} restricts changes to this directive. */
  public boolean isGuarded() {
    return traits.contains(Trait.GUARDED);
  }

  boolean isReread() {
    return traits.contains(Trait.REREAD);
  }

  /** Whether the directive is hidden from CONFIG GET and SET. */
  boolean isHidden() {
    return traits.contains(Trait.HIDDEN) || isOnlyInFiles();
  }

  boolean isOnlyInFiles() {
    return traits.contains(Trait.ONLY_IN_FILES);
  }

  /** Returns why the directive has no effect; null if it has one. */
  public String noOpReason() {
    return noOpReason;
  }

  boolean allowsMultipleArguments() {
    return type.allowsMultipleArguments();
  }

  /**
   * Parses a new value, which may build on {@code current}.
   *
   * @throws InvalidValueException with Redis's message if the arguments are invalid
   */
  public T parse(List<String> arguments, T current) throws InvalidValueException {
    checkNumber(arguments);
    return requireAccepted(type.parse(arguments, current));
  }

  private T valueIn(Map<String, String> settings, T fallback) {
    String text = settings.get(name());
    try {
      return text == null ? fallback : parse(List.of(text), fallback);
    } catch (InvalidValueException e) {
      return fallback;
    }
  }

  /** Returns the database-wide value, or else the configured one, or else the default. */
  public T effectiveValue(Map<String, String> databaseWide, Map<String, String> configured) {
    return valueIn(databaseWide, valueIn(configured, defaultValue()));
  }

  /**
   * Returns the value after another line of a file or command line.
   *
   * @throws InvalidValueException with Redis's message if the line is invalid
   */
  T parseLine(List<String> arguments, T current) throws InvalidValueException {
    checkNumber(arguments);
    return requireAccepted(type.parseLine(arguments, current));
  }

  private void checkNumber(List<String> arguments) throws InvalidValueException {
    if (arguments.isEmpty() && !type.allowsNoArguments()
        || arguments.size() > 1 && !type.allowsMultipleArguments()) {
      throw new InvalidValueException("wrong number of arguments");
    }
  }

  private T requireAccepted(T value) throws InvalidValueException {
    String reason = rejectionReason.apply(value);
    if (reason != null) {
      throw new InvalidValueException(reason);
    }
    return value;
  }

  List<String> format(T value) {
    return type.format(value);
  }

  List<List<String>> linesForFile(T value) {
    return type.linesForFile(value);
  }

  @Override
  public String toString() {
    return name;
  }
}
