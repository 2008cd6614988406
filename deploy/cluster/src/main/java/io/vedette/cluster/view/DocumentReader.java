package io.vedette.cluster.view;

import io.vedette.client.Reply;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.Verification;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.runtime.json.Document;
import io.vedette.runtime.json.DocumentField;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads a {@link Document} from a sentinel's reply. The sentinel may run another release, so
 * unknown fields are ignored, and a missing one is empty, 0 or false.
 */
final class DocumentReader {
  private static final Map<Type, Function<String, Object>> SCALARS =
      Map.ofEntries(
          Map.entry(String.class, text -> text),
          Map.entry(boolean.class, "1"::equals),
          Map.entry(int.class, text -> (int) number(text)),
          Map.entry(Integer.class, Integer::valueOf),
          Map.entry(long.class, DocumentReader::number),
          Map.entry(Long.class, Long::valueOf),
          Map.entry(FeatureLevel.class, text -> new FeatureLevel((int) number(text))),
          Map.entry(Endpoint.class, Endpoint::parse),
          Map.entry(ProblemCode.class, ProblemCode::parse),
          Map.entry(
              Verification.Outcome.class,
              it -> Verification.Outcome.valueOf(it.toUpperCase(Locale.ROOT).replace('-', '_'))),
          Map.entry(
              SlotMove.Phase.class, it -> SlotMove.Phase.valueOf(it.toUpperCase(Locale.ROOT))));

  private DocumentReader() {}

  static <T> T read(Reply reply, Class<T> document) {
    Map<String, Reply> sent = reply.fields();
    List<DocumentField> fields = DocumentField.of(document);
    Object[] values = new Object[fields.size()];
    Class<?>[] types = new Class<?>[fields.size()];
    for (int i = 0; i < values.length; i++) {
      DocumentField field = fields.get(i);
      Reply value = sent.getOrDefault(DocumentField.hyphenate(field.name()), new Reply.Nil());
      values[i] = value(value, field.accessor().getGenericReturnType());
      types[i] = field.accessor().getReturnType();
    }
    try {
      return document.getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create a " + document.getName(), e);
    }
  }

  private static Object value(Reply reply, Type type) {
    if (!(type instanceof ParameterizedType container)) {
      return SCALARS.containsKey(type)
          ? SCALARS.get(type).apply(reply.text())
          : read(reply, (Class<?>) type);
    }
    Type element = List.of(container.getActualTypeArguments()).getLast();
    if (container.getRawType() == Optional.class) {
      return reply instanceof Reply.Nil ? Optional.empty() : Optional.of(value(reply, element));
    }
    if (container.getRawType() == Map.class) {
      Map<String, Object> map = new TreeMap<>();
      reply.fields().forEach((name, value) -> map.put(name, value(value, element)));
      return map;
    }
    return reply.items().stream().map(item -> value(item, element)).toList();
  }

  private static long number(String text) {
    return text.isEmpty() ? 0 : Long.parseLong(text);
  }
}
