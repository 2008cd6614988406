package io.vedette.runtime.json;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A component of a {@link Document}.
 *
 * @param name the component's name without the prefix {@code is}
 */
public record DocumentField(String name, Method accessor) {
  private static final Pattern PREFIX = Pattern.compile("^is([A-Z])");
  private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

  private static final ClassValue<List<DocumentField>> BY_TYPE =
      new ClassValue<>() {
        @Override
        protected List<DocumentField> computeValue(Class<?> type) {
          return Stream.of(type.getRecordComponents()).map(DocumentField::ofComponent).toList();
        }
      };

  public static List<DocumentField> of(Class<?> document) {
    return BY_TYPE.get(document);
  }

  private static DocumentField ofComponent(RecordComponent component) {
    component.getAccessor().setAccessible(true);
    return new DocumentField(
        PREFIX
            .matcher(component.getName())
            .replaceFirst(it -> it.group(1).toLowerCase(Locale.ROOT)),
        component.getAccessor());
  }

  /** Returns the form of a name that RESP uses, such as {@code silent-ms} for {@code silentMs}. */
  public static String hyphenate(String name) {
    return CAPITAL.matcher(name).replaceAll("-$0").toLowerCase(Locale.ROOT);
  }

  /** Returns null for an empty optional, and the hyphenated name for an enum constant. */
  Object valueIn(Document document) {
    try {
      return switch (accessor.invoke(document)) {
        case Optional<?> optional -> optional.orElse(null);
        case Enum<?> constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
        case Object value -> value;
      };
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + accessor, e);
    }
  }
}
