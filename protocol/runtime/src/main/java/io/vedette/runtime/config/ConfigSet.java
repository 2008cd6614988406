package io.vedette.runtime.config;

import io.vedette.runtime.glob.Glob;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Holds the current values of a process's configuration directives.
 *
 * <p>Any thread may read. Changes are atomic and mutually exclusive. Listeners run on the thread
 * that makes the change, after all of the new values are visible.
 */
public final class ConfigSet {
  /** Applies changed values to the running process. */
  @FunctionalInterface
  public interface Applier {
    /**
     * Called when the new values are visible.
     *
     * @throws InvalidValueException if they cannot be applied; the old values then stay in effect
     */
    void apply() throws InvalidValueException;
  }

  /** Decides whether this process accepts a request for a value. */
  @FunctionalInterface
  public interface RequestCheck<T> {
    void require(T value) throws InvalidValueException;
  }

  private record Application(List<Directive<?>> directives, Applier applier) {
    boolean isAffectedBy(
        ConfigSet set, Map<Directive<?>, Object> before, Set<Directive<?>> explicitDirectives) {
      return directives.stream()
          .anyMatch(d ->
              d.isReread() && explicitDirectives.contains(d)
                  || !set.get(d).equals(before.getOrDefault(d, set.defaultOf(d))));
    }
  }

  /** The settings of modules: {@code module.name}, or a prefix of Redis 8's bundled modules. */
  private static final Pattern MODULE_SETTING =
      Pattern.compile("([\\w-]+\\.|(search|ts|bf|cf|json)-).+");

  private final Directives directives;

  /** The value of each changed directive before its first change; empty if it was not set. */
  private final Map<Directive<?>, Optional<Object>> configured = new HashMap<>();

  private final List<Application> applications = new ArrayList<>();
  private final Map<Directive<?>, RequestCheck<?>> requestChecks = new HashMap<>();
  private final List<Listener<?>> listeners = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private volatile Map<Directive<?>, Object> values = Map.of();

  /** The defaults that replace the directives' own in this process. */
  private volatile Map<Directive<?>, Object> defaults = Map.of();

  /** Creates a set in which every directive has its default value. */
  public ConfigSet(Directives directives) {
    this.directives = directives;
  }

  public Directives directives() {
    return directives;
  }

  @SuppressWarnings("unchecked") // Safe: the map only pairs a Directive<T> with a T.
  public <T> T get(Directive<T> directive) {
    Object value = values.get(directive);
    return (T) (value == null ? defaultOf(directive) : value);
  }

  private Object defaultOf(Directive<?> directive) {
    return defaults.getOrDefault(directive, directive.defaultValue());
  }

  /** Changes the value that applies while the directive is not set. Runs no {@link Applier}. */
  public synchronized <T> void setDefault(Directive<T> directive, T value) {
    Map<Directive<?>, Object> before = valuesAndDefaults();
    Map<Directive<?>, Object> next = new HashMap<>(defaults);
    next.put(directive, value);
    defaults = Map.copyOf(next);
    notifyListeners(before);
  }

  /** Whether the directive was set explicitly, even if to its default value. */
  public boolean isExplicitlySet(Directive<?> directive) {
    return values.containsKey(directive);
  }

  /** Whether the value would stay the same, now and later, if the directive were not set. */
  public boolean isDefault(Directive<?> directive) {
    return defaults.containsKey(directive)
        ? !isExplicitlySet(directive)
        : directive.defaultValue().equals(get(directive));
  }

  /** Registers a listener for future changes. It is not called with the current value. */
  public synchronized <T> void onChange(Directive<T> directive, Consumer<T> listener) {
    listeners.add(new Listener<>(directive, listener));
  }

  /** Registers an applier for these directives. If it fails, so does CONFIG SET. */
  public synchronized void onApply(List<Directive<?>> watchedDirectives, Applier applier) {
    applications.add(new Application(watchedDirectives, applier));
  }

  /** Sets a check for each CONFIG SET of this directive. {@link #adopt} skips it. */
  public synchronized <T> void onRequest(Directive<T> directive, RequestCheck<T> check) {
    requestChecks.put(directive, check);
  }

  /**
   * Loads the lines of a file or command line. Later lines override earlier ones.
   *
   * @throws ConfigException listing all unknown or malformed lines; nothing is changed
   */
  public synchronized void load(List<ConfigLine> lines) throws ConfigException {
    Map<Directive<?>, Object> next = new HashMap<>(values);
    List<ConfigException> refused = new ArrayList<>();
    boolean loadsModules =
        lines.stream().anyMatch(line -> line.problem() == null && line.name().equals("loadmodule"));
    for (ConfigLine line : lines) {
      if (loadsModules && line.problem() == null && MODULE_SETTING.matcher(line.name()).matches()) {
        warnings.add("Ignoring " + line.name() + ": modules are not supported");
        continue;
      }
      try {
        take(next, line);
      } catch (InvalidValueException e) {
        refused.add(line.refused(e.getMessage()));
      }
    }
    if (!refused.isEmpty()) {
      throw ConfigException.of(refused);
    }
    publish(next);
  }

  private void take(Map<Directive<?>, Object> next, ConfigLine line) throws InvalidValueException {
    if (line.problem() != null) {
      throw new InvalidValueException(line.problem());
    }
    Directive<?> directive = directives.inFile(line.name());
    if (directive == null) {
      throw new InvalidValueException("Bad directive or wrong number of arguments");
    }
    // A single argument may hold several words, as in --save '900 1'.
    List<String> arguments =
        line.arguments().size() == 1
            ? words(directive, line.arguments().getFirst())
            : line.arguments();
    try {
      parseLineInto(next, directive, arguments);
    } catch (InvalidValueException e) {
      Fallback fallback = directives.fallbackOf(directive);
      if (fallback == null || arguments.isEmpty() && !directive.isLenientInFiles()) {
        throw e;
      }
      List<String> replacement = fallback.replace(directive, arguments);
      String rejected = "'" + String.join(" ", line.words()) + "': " + e.getMessage();
      if (replacement.isEmpty()) {
        warnings.add("Ignoring " + rejected);
      } else {
        parseLineInto(next, directive, replacement);
        warnings.add("Using '" + String.join(" ", replacement) + "' for " + rejected);
      }
    }
  }

  /** Returns a message for each line that was skipped or needed a {@link Fallback}. */
  public synchronized List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Returns the no-op directives that were set, grouped by why they have no effect. */
  public Map<String, List<String>> idle() {
    Map<String, List<String>> idle = new LinkedHashMap<>();
    for (Directive<?> directive : directives.all()) {
      if (directive.noOpReason() != null && isExplicitlySet(directive)) {
        idle.computeIfAbsent(directive.noOpReason(), reason -> new ArrayList<>())
            .add(directive.name());
      }
    }
    return idle;
  }

  /** Sets a value internally, as after REPLICAOF. Also accepts immutable directives. */
  public synchronized <T> void put(Directive<T> directive, T value) {
    Map<Directive<?>, Object> next = new HashMap<>(values);
    next.put(directive, value);
    publish(next);
  }

  /**
   * Implements CONFIG SET atomically.
   *
   * @param namesAndValues case-insensitive names, each followed by its value; one char per byte
   * @param mayChangeGuarded whether {@linkplain Directive#guarded guarded} directives may be set
   * @throws InvalidValueException with Redis's message, without {@code ERR}; nothing is changed
   */
  public synchronized void change(List<String> namesAndValues, boolean mayChangeGuarded)
      throws InvalidValueException {
    change(namesAndValues, mayChangeGuarded, requestChecks);
  }

  /** Like {@link #change}, for a value that other processes have accepted and already use. */
  public synchronized void adopt(String name, String value) throws InvalidValueException {
    change(List.of(name, value), false, Map.of());
  }

  /** Throws if {@link #change} would refuse this value of a known directive before applying it. */
  public synchronized void check(String name, String value) throws InvalidValueException {
    Directive<?> directive = directives.find(name);
    parseRequest(new HashMap<>(values), directive, name, words(directive, value), requestChecks);
  }

  @SuppressWarnings("unchecked") // Safe: the maps only pair a Directive<T> with a T or its check.
  private void parseRequest(
      Map<Directive<?>, Object> next,
      Directive<?> directive,
      String givenName,
      List<String> words,
      Map<Directive<?>, RequestCheck<?>> checks)
      throws InvalidValueException {
    try {
      parseInto(next, directive, words);
      if (checks.containsKey(directive)) {
        ((RequestCheck<Object>) checks.get(directive)).require(next.get(directive));
      }
    } catch (InvalidValueException e) {
      throw failed(givenName, e.getMessage());
    }
  }

  private void change(
      List<String> namesAndValues,
      boolean mayChangeGuarded,
      Map<Directive<?>, RequestCheck<?>> checks)
      throws InvalidValueException {
    if (namesAndValues.size() % 2 != 0) {
      throw new InvalidValueException("syntax error");
    }
    Map<Directive<?>, List<String>> wanted = new LinkedHashMap<>();
    Map<Directive<?>, String> givenNames = new HashMap<>();
    for (int i = 0; i < namesAndValues.size(); i += 2) {
      String name = namesAndValues.get(i);
      Directive<?> directive = directives.find(name.toLowerCase(Locale.ROOT));
      if (directive == null) {
        throw new InvalidValueException(
            "Unknown option or number of arguments for CONFIG SET - '" + name + "'");
      }
      if (directive.isImmutable()) {
        throw failed(name, "can't set immutable config");
      }
      if (directive.isGuarded() && !mayChangeGuarded) {
        throw failed(name, "can't set protected config");
      }
      if (wanted.put(directive, words(directive, namesAndValues.get(i + 1))) != null) {
        throw failed(name, "duplicate parameter");
      }
      givenNames.put(directive, name);
    }
    Map<Directive<?>, Object> next = new HashMap<>(values);
    for (Map.Entry<Directive<?>, List<String>> pair : wanted.entrySet()) {
      parseRequest(next, pair.getKey(), givenNames.get(pair.getKey()), pair.getValue(), checks);
    }
    apply(next, givenNames);
    wanted
        .keySet()
        .forEach(
            changed -> configured.putIfAbsent(changed, Optional.ofNullable(values.get(changed))));
    publish(next);
  }

  /**
   * Undoes all {@linkplain #change changes} of a directive.
   *
   * @throws InvalidValueException if the configured value cannot be applied; nothing is changed
   */
  public synchronized void revert(String name) throws InvalidValueException {
    Directive<?> directive = directives.find(name);
    if (configured.containsKey(directive)) {
      Map<Directive<?>, Object> next = new HashMap<>(values);
      next.compute(directive, (_, _) -> configured.get(directive).orElse(null));
      apply(next, Map.of(directive, name));
      publish(next);
    }
  }

  private void apply(Map<Directive<?>, Object> next, Map<Directive<?>, String> givenNames)
      throws InvalidValueException {
    Map<Directive<?>, Object> before = values;
    values = Map.copyOf(next);
    List<Application> applied = new ArrayList<>();
    for (Application application : applications) {
      if (application.isAffectedBy(this, before, givenNames.keySet())) {
        try {
          application.applier.apply();
          applied.add(application);
        } catch (InvalidValueException e) {
          values = before;
          for (Application earlier : applied) {
            earlier.applier.apply();
          }
          throw failed(
              application.directives.stream()
                  .map(givenNames::get)
                  .filter(Objects::nonNull)
                  .findFirst()
                  .orElseThrow(),
              e.getMessage());
        }
      }
    }
    values = before;
  }

  /**
   * Implements CONFIG GET: returns the names and aliases that match a pattern, ignoring case, and
   * their values with one char per byte.
   */
  public Map<String, String> matching(List<String> patterns) {
    Map<String, String> found = new LinkedHashMap<>();
    Set<String> names = new LinkedHashSet<>();
    for (String pattern : patterns) {
      if (directives.find(pattern.toLowerCase(Locale.ROOT)) != null) {
        names.add(pattern.toLowerCase(Locale.ROOT));
      }
      byte[] bytes = latin1(pattern);
      for (String name : directives.byName().keySet()) {
        byte[] text = latin1(name);
        if (Glob.matches(bytes, 0, bytes.length, text, 0, text.length, true)) {
          names.add(name);
        }
      }
    }
    for (String name : names) {
      found.put(name, String.join(" ", format(directives.find(name))));
    }
    return found;
  }

  /** Returns the arguments of each file line needed to store the current value. */
  <T> List<List<String>> linesForFile(Directive<T> directive) {
    return directive.linesForFile(get(directive));
  }

  private <T> List<String> format(Directive<T> directive) {
    return directive.format(get(directive));
  }

  @SuppressWarnings("unchecked") // Safe: the map only pairs a Directive<T> with a T.
  private static <T> void parseInto(
      Map<Directive<?>, Object> values, Directive<T> directive, List<String> arguments)
      throws InvalidValueException {
    T current = (T) values.getOrDefault(directive, directive.defaultValue());
    values.put(directive, directive.parse(arguments, current));
  }

  @SuppressWarnings("unchecked") // Safe: the map only pairs a Directive<T> with a T.
  private static <T> void parseLineInto(
      Map<Directive<?>, Object> values, Directive<T> directive, List<String> arguments)
      throws InvalidValueException {
    T current = (T) values.getOrDefault(directive, directive.defaultValue());
    values.put(directive, directive.parseLine(arguments, current));
  }

  private void publish(Map<Directive<?>, Object> next) {
    // A listener may change a default before the later ones run.
    Map<Directive<?>, Object> before = valuesAndDefaults();
    values = Map.copyOf(next);
    notifyListeners(before);
  }

  private Map<Directive<?>, Object> valuesAndDefaults() {
    Map<Directive<?>, Object> all = new HashMap<>(defaults);
    all.putAll(values);
    return all;
  }

  private void notifyListeners(Map<Directive<?>, Object> before) {
    for (Listener<?> listener : listeners) {
      listener.notifyIfChanged(this, before);
    }
  }

  private static List<String> words(Directive<?> directive, String value) {
    return directive.allowsMultipleArguments() && !value.isBlank()
        ? List.of(value.strip().split(" +"))
        : List.of(value);
  }

  private static InvalidValueException failed(String name, String reason) {
    return new InvalidValueException(
        "CONFIG SET failed (possibly related to argument '" + name + "') - " + reason);
  }

  private static byte[] latin1(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private record Listener<T>(Directive<T> directive, Consumer<T> consumer) {
    void notifyIfChanged(ConfigSet set, Map<Directive<?>, Object> before) {
      Object old = before.getOrDefault(directive, directive.defaultValue());
      T current = set.get(directive);
      if (!current.equals(old)) {
        consumer.accept(current);
      }
    }
  }
}
