package io.vedette.lua.compile;

import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The objects that a chunk's class holds in static fields, so that the JIT treats them as
 * constants.
 */
final class Constants {
  /** A static field, its type, and what it holds. */
  record Field(String name, ClassDesc type, Object value) {}

  private final Map<Object, Field> fields = new HashMap<>();
  private final List<Field> inOrder = new ArrayList<>();

  /** Adds a field with an explicit name. */
  Field add(String name, ClassDesc type, Object value) {
    Field field = new Field(name, type, value);
    inOrder.add(field);
    return field;
  }

  /** Returns the field for a string or boxed number. Equal values share one field. */
  Field of(Object value, ClassDesc type) {
    Field field = fields.get(value);
    if (field == null) {
      field = add("k" + inOrder.size(), type, value);
      fields.put(value, field);
    }
    return field;
  }

  List<Field> fields() {
    return inOrder;
  }

  Object[] values() {
    return inOrder.stream().map(Field::value).toArray();
  }
}
