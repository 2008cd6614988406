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
  private final Function<T, String> objection;

  private Directive(
      String name,
      List<String> aliases,
      DirectiveType<T> type,
      T defaultValue,
      Set<Trait> traits,
      String noOpReason,
      Function<T, String> objection) {
    this.name = name;
    this.aliases = aliases;
    this.type = type;
    this.defaultValue = defaultValue;
    this.traits = traits;
    this.noOpReason = noOpReason;
    this.objection = objection;
  }

  /** A directive of a type of its own. */
  public static <T> Directive<T> of(String name, DirectiveType<T> type, T defaultValue) {
    return new Directive<>(name, List.of(), type, defaultValue, Set.of(), null, value -> null);
  }

  /** {@code yes} or {@code no}. */
  public static Directive<Boolean> yesNo(String name, boolean defaultValue) {
    return of(name, TextTypes.YesNo.INSTANCE, defaultValue);
  }

  /** A whole number from {@code min} to {@code max}. */
  public static Directive<Integer> integer(String name, int defaultValue, int min, int max) {
    return of(name, new NumberType<>(false, min, max, n -> (int) n), defaultValue);
  }

  /** A whole number from {@code min} to {@code max}. */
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

  /** A text; may be empty. */
  public static Directive<String> text(String name, String defaultValue) {
    return of(name, TextTypes.Text.INSTANCE, defaultValue);
  }

  /** A password: any bytes, kept one char a byte, so that it equals what AUTH receives. */
  public static Directive<String> password(String name) {
    return of(name, TextTypes.Bytes.INSTANCE, "");
  }

  /** Texts on one line, perhaps none; a single empty one means none, too. */
  public static Directive<List<String>> texts(String name, String... defaultValue) {
    return of(name, TextTypes.Texts.INSTANCE, List.of(defaultValue));
  }

  /** The same, settable at start only. */
  public Directive<T> immutable() {
    return with(Trait.IMMUTABLE);
  }

  /** The same, settable by a client only where {@code enable-protected-configs} allows it. */
  public Directive<T> guarded() {
    return with(Trait.GUARDED);
  }

  /**
   * The same for a value that stands for something that may be another by now, such as the name of
   * a file: CONFIG SET puts it into force even if it is the present one.
   */
  public Directive<T> reread() {
    return with(Trait.REREAD);
  }

  /** The same, unknown to CONFIG GET and SET, and left as it stands by CONFIG REWRITE. */
  public Directive<T> onlyInFiles() {
    return with(Trait.ONLY_IN_FILES);
  }

  /** The same, unknown to CONFIG GET and SET, but written by CONFIG REWRITE. */
  public Directive<T> hidden() {
    return with(Trait.HIDDEN);
  }

  /** The same, shown by CONFIG GET only to who asks by its very name. */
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

  boolean isUnlisted() {
    return traits.contains(Trait.UNLISTED);
  }

  private Directive<T> with(Trait trait) {
    Set<Trait> more = EnumSet.of(trait);
    more.addAll(traits);
    return new Directive<>(name, aliases, type, defaultValue, more, noOpReason, objection);
  }

  /** The same under further names, which CONFIG GET shows as well. */
  public Directive<T> alias(String... names) {
    return new Directive<>(
        name, Arrays.asList(names), type, defaultValue, traits, noOpReason, objection);
  }

  /** The same with a condition: the function answers why a value is refused, null if it is not. */
  public Directive<T> unless(Function<T, String> reason) {
    return new Directive<>(name, aliases, type, defaultValue, traits, noOpReason, reason);
  }

  /**
   * The same without effect, since nothing has to be done to obey it.
   *
   * @param reason why; the start tells it of those that a configuration sets
   */
  public Directive<T> noOp(String reason) {
    return new Directive<>(name, aliases, type, defaultValue, traits, reason, objection);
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

  /** Whether only a client that is allowed more than others may set it. */
  public boolean isGuarded() {
    return traits.contains(Trait.GUARDED);
  }

  boolean isReread() {
    return traits.contains(Trait.REREAD);
  }

  /** Whether CONFIG GET and SET do not know it. */
  boolean isHidden() {
    return traits.contains(Trait.HIDDEN) || isOnlyInFiles();
  }

  boolean isOnlyInFiles() {
    return traits.contains(Trait.ONLY_IN_FILES);
  }

  /** Why it needs no effect; null if it has one. */
  public String noOpReason() {
    return noOpReason;
  }

  boolean takesSeveral() {
    return type.takesSeveral();
  }

  /**
   * The value that the arguments mean after {@code current}.
   *
   * @throws InvalidValueException with Redis's text if they are no such value
   */
  public T parse(List<String> arguments, T current) throws InvalidValueException {
    checkNumber(arguments);
    return unobjected(type.parse(arguments, current));
  }

  /**
   * The value after a further line of a file or a command line.
   *
   * @throws InvalidValueException with Redis's text if the line means no such value
   */
  T parseLine(List<String> arguments, T current) throws InvalidValueException {
    checkNumber(arguments);
    return unobjected(type.parseLine(arguments, current));
  }

  private void checkNumber(List<String> arguments) throws InvalidValueException {
    if (arguments.isEmpty() && !type.takesNone() || arguments.size() > 1 && !type.takesSeveral()) {
      throw new InvalidValueException("wrong number of arguments");
    }
  }

  private T unobjected(T value) throws InvalidValueException {
    String reason = objection.apply(value);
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
