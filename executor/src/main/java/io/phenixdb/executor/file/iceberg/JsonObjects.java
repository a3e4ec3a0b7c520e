package io.phenixdb.executor.file.iceberg;

import java.util.LinkedHashMap;
import java.util.Map;

/** Makes JSON objects whose members stay in order. Stateless. */
final class JsonObjects {
  private JsonObjects() {}

  /**
   * An object.
   *
   * @param members name, value, name, value and so on
   */
  static Map<String, Object> of(Object... members) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < members.length; i += 2) {
      object.put((String) members[i], members[i + 1]);
    }
    return object;
  }
}
