package io.vedette.runtime.config;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The immutable set of directives that one kind of process supports. */
public final class Directives {
  private final List<Directive<?>> all;
  private final Map<String, Directive<?>> byName = new LinkedHashMap<>();

  /** Names that CONFIG GET patterns do not match. */
  private final Map<String, Directive<?>> unlisted = new HashMap<>();

  /** Directives that CONFIG GET and SET do not accept. */
  private final Map<String, Directive<?>> inFiles = new HashMap<>();

  private final Map<Directive<?>, Fallback> fallbacks = new HashMap<>();

  private Directives(List<Directive<?>> all) {
    this.all = List.copyOf(all);
    for (Directive<?> directive : all) {
      Map<String, Directive<?>> names =
          directive.isHidden() ? inFiles : directive.isUnlisted() ? unlisted : byName;
      add(names, directive.name(), directive);
      directive.aliases().forEach(alias -> add(names, alias, directive));
    }
  }

  /** Throws IllegalArgumentException if two directives share a name. */
  public static Directives of(Directive<?>... directives) {
    return new Directives(List.of(directives));
  }

  /** Throws IllegalArgumentException if two directives share a name. */
  public static Directives of(List<Directive<?>> directives) {
    return new Directives(directives);
  }

  /**
   * Returns a copy with additional aliases, which CONFIG GET patterns do not match.
   *
   * @param names maps each alias to a directive name
   */
  public Directives withAliases(Map<String, String> names) {
    Directives more = copy();
    names.forEach((name, own) -> add(more.unlisted, name, byName.get(own)));
    return more;
  }

  /** Returns a copy with fallbacks, by directive name. Unknown names are skipped. */
  public Directives withFallbacks(Map<String, Fallback> added) {
    Directives more = copy();
    all.stream()
        .filter(directive -> added.containsKey(directive.name()))
        .forEach(directive -> more.fallbacks.put(directive, added.get(directive.name())));
    return more;
  }

  private Directives copy() {
    Directives copy = new Directives(all);
    copy.unlisted.putAll(unlisted);
    copy.fallbacks.putAll(fallbacks);
    return copy;
  }

  /** Returns null if the directive has no fallback. */
  Fallback fallbackOf(Directive<?> directive) {
    return directive.isLenientInFiles() ? Fallback.IGNORE : fallbacks.get(directive);
  }

  private static void add(Map<String, Directive<?>> names, String name, Directive<?> directive) {
    if (names.put(name, directive) != null) {
      throw new IllegalArgumentException("duplicate directive: " + name);
    }
  }

  /** Returns the directives in declaration order. */
  public List<Directive<?>> all() {
    return all;
  }

  /** Returns the listed directives by name and alias. */
  Map<String, Directive<?>> byName() {
    return byName;
  }

  /** Looks up a lowercase name from a configuration file; null if it is unknown. */
  public Directive<?> inFile(String name) {
    return inFiles.getOrDefault(name, find(name));
  }

  /** The directive of this name or alias, in lower case; null if there is none. */
  public Directive<?> find(String name) {
    return byName.getOrDefault(name, unlisted.get(name));
  }
}
