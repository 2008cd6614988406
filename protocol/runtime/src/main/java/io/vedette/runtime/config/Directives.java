package io.vedette.runtime.config;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The immutable set of directives that one kind of process supports. */
public final class Directives {
  private final List<Directive<?>> all;
  private final Map<String, Directive<?>> byName = new LinkedHashMap<>();

  /** Names that no pattern finds. */
  private final Map<String, Directive<?>> unlisted = new HashMap<>();

  /** What only files say. */
  private final Map<String, Directive<?>> inFiles = new HashMap<>();

  private Directives(List<Directive<?>> all) {
    this.all = List.copyOf(all);
    for (Directive<?> directive : all) {
      Map<String, Directive<?>> names =
          directive.isHidden() ? inFiles : directive.isUnlisted() ? unlisted : byName;
      add(names, directive.name(), directive);
      directive.aliases().forEach(alias -> add(names, alias, directive));
    }
  }

  /** The given directives; throws IllegalArgumentException if two have one name. */
  public static Directives of(Directive<?>... directives) {
    return new Directives(List.of(directives));
  }

  /** The given directives; throws IllegalArgumentException if two have one name. */
  public static Directives of(List<Directive<?>> directives) {
    return new Directives(directives);
  }

  /**
   * The same, with other names too, which no pattern of CONFIG GET finds.
   *
   * @param names each with the name that it stands for
   */
  public Directives alsoNamed(Map<String, String> names) {
    Directives more = new Directives(all);
    names.forEach((name, own) -> add(more.unlisted, name, byName.get(own)));
    return more;
  }

  private static void add(Map<String, Directive<?>> names, String name, Directive<?> directive) {
    if (names.put(name, directive) != null) {
      throw new IllegalArgumentException("duplicate directive: " + name);
    }
  }

  /** In the order in which they were given. */
  public List<Directive<?>> all() {
    return all;
  }

  /** The names and aliases that are listed, with what they stand for. */
  Map<String, Directive<?>> byName() {
    return byName;
  }

  /** What this name, in lower case, means in a file; null if nothing. */
  public Directive<?> inFile(String name) {
    return inFiles.getOrDefault(name, find(name));
  }

  /** The directive of this name or alias, in lower case; null if there is none. */
  public Directive<?> find(String name) {
    return byName.getOrDefault(name, unlisted.get(name));
  }
}
