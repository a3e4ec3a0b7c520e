package io.phenixdb.executor.system.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NamedOidsTest {
  @Test
  void objectsWithOneHashGetDistinctOidsInAnyOrder() {
    Map<Long, NamedObject> seen = new HashMap<>();
    NamedObject first = null;
    NamedObject second = null;
    for (int id = 1; first == null; id++) {
      second = new NamedObject(NamedObject.Kind.CHECK, id, "positive");
      first = seen.put(second.hash(0), second);
    }
    NamedOids oids = NamedOids.EMPTY.with(first, true).with(second, true);
    assertEquals(oids, NamedOids.EMPTY.with(second, true).with(first, true));
    assertEquals(List.of(first), oids.find(oids.oid(first)).toList());
    assertEquals(List.of(second), oids.find(oids.oid(second)).toList());
    assertEquals(NamedOids.EMPTY, oids.with(first, false).with(second, false));
  }
}
