package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The functions that read and write the values of types: clients tell arrays from others by their
 * names. Stateless.
 */
final class TypeFunctions {
  private static final String ARRAY = "array_";

  private static final Map<String, Long> BY_NAME = new HashMap<>();
  private static final Map<Long, String> BY_OID = new HashMap<>();

  static {
    NamedIds ids = new NamedIds();
    for (PostgresType type : PostgresType.values()) {
      addAll(prefix(type), ids);
    }
    for (String prefix : new String[] {ARRAY, "enum_", "domain_"}) {
      addAll(prefix, ids);
    }
  }

  private TypeFunctions() {}

  private static void addAll(String prefix, NamedIds ids) {
    for (Use use : Use.values()) {
      String name = prefix + use.suffix;
      long oid = ids.of(ObjectIds.FIRST_OWN, name);
      BY_NAME.put(name, oid);
      BY_OID.put(oid, name);
    }
  }

  /** What a function does with values. */
  enum Use {
    INPUT("in"),
    OUTPUT("out"),
    RECEIVE("recv"),
    SEND("send");

    private final String suffix;

    Use(String suffix) {
      this.suffix = suffix;
    }
  }

  /** Newer types have an underscore before the last word. */
  private static String prefix(PostgresType type) {
    return switch (type) {
      case DATE,
          TIME,
          TIMESTAMP,
          TIMESTAMPTZ,
          INTERVAL,
          NUMERIC,
          BIT,
          UUID,
          JSON,
          JSONB,
          PG_NODE_TREE,
          RECORD,
          VOID,
          TRIGGER,
          VECTOR,
          HALFVEC ->
          type.typeName() + "_";
      default -> type.typeName();
    };
  }

  static long of(PostgresType type, Use use) {
    return BY_NAME.getOrDefault(prefix(type) + use.suffix, 0L);
  }

  static long ofArrays(Use use) {
    return BY_NAME.getOrDefault(ARRAY + use.suffix, 0L);
  }

  static long ofEnumerations(Use use) {
    return BY_NAME.getOrDefault("enum_" + use.suffix, 0L);
  }

  static long ofDomains(Use use) {
    return BY_NAME.getOrDefault("domain_" + use.suffix, 0L);
  }

  /** All of them by OID. */
  static Map<Long, String> all() {
    return BY_OID;
  }

  static @Nullable Long oid(String name) {
    return BY_NAME.get(name);
  }

  static @Nullable String name(long oid) {
    return BY_OID.get(oid);
  }
}
