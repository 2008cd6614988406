package io.vedette.runtime.json;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A record that is written as a JSON object or a RESP map, with one {@link DocumentField} per
 * component. Programs parse these names, so do not rename a component.
 */
public interface Document {
  /** Returns the values by field name, in the order of the components. */
  default Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    DocumentField.of(getClass()).forEach(field -> fields.put(field.name(), field.valueIn(this)));
    return fields;
  }
}
