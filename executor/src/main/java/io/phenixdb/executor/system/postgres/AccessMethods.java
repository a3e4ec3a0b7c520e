package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Kinds of tables and indexes, and how the latter compare values, with their OIDs. Stateless. */
final class AccessMethods {
  private static final long BTREE = 403;
  private static final Map<String, Long> STANDARD =
      new TreeMap<>(
          Map.of(
              "btree", BTREE, "hash", 405L, "gist", 783L, "gin", 2742L, "brin", 3580L, "spgist",
              4000L, "bloom", 16_100L));

  /** Operator classes that are not the default of their type. */
  private static final Map<String, PostgresType> RARER_CLASSES =
      new TreeMap<>(
          Map.of(
              "text_pattern_ops",
              PostgresType.TEXT,
              "varchar_ops",
              PostgresType.TEXT,
              "varchar_pattern_ops",
              PostgresType.TEXT,
              "bpchar_pattern_ops",
              PostgresType.BPCHAR,
              "jsonb_path_ops",
              PostgresType.JSONB,
              "gin_trgm_ops",
              PostgresType.TEXT,
              "gist_trgm_ops",
              PostgresType.TEXT));

  /** The classes of the methods that do not have one for each type as btree and hash do. */
  private static final Map<String, List<String>> OF_METHODS =
      Map.of(
          "gin",
              List.of("array_ops", "jsonb_ops", "jsonb_path_ops", "tsvector_ops", "gin_trgm_ops"),
          "gist",
              List.of(
                  "range_ops",
                  "multirange_ops",
                  "tsvector_ops",
                  "box_ops",
                  "point_ops",
                  "gist_trgm_ops"));

  private static final long FIRST_OF_VECTORS = 16_101;

  /** Operator classes by name, each with its type. */
  private static final Map<String, PostgresType> CLASSES = new LinkedHashMap<>();

  /** By the names of a method and a class. */
  private static final Map<String, Long> CLASS_OIDS = new HashMap<>();

  static {
    for (PostgresType type : PostgresType.values()) {
      switch (type) {
        case VARCHAR, CHAR, PG_NODE_TREE, UNKNOWN, ACLITEM, RECORD, VOID, TRIGGER, BIT, TID -> {}
        case VECTOR, HALFVEC, SPARSEVEC -> {
          for (String distance : new String[] {"l2", "ip", "cosine", "l1"}) {
            CLASSES.put(type.typeName() + "_" + distance + "_ops", type);
          }
        }
        default -> CLASSES.put(type.typeName() + "_ops", type);
      }
    }
    for (String distance : new String[] {"poincare", "angular"}) {
      CLASSES.put("vector_" + distance + "_ops", PostgresType.VECTOR);
    }
    CLASSES.put("bit_hamming_ops", PostgresType.BIT);
    CLASSES.put("bit_jaccard_ops", PostgresType.BIT);
    CLASSES.putAll(RARER_CLASSES);
    CLASSES.put("range_ops", PostgresType.UNKNOWN);
    CLASSES.put("multirange_ops", PostgresType.UNKNOWN);
    CLASSES.put("enum_ops", PostgresType.UNKNOWN);
    CLASSES.put("array_ops", PostgresType.UNKNOWN);
    for (String name : CLASSES.keySet()) {
      for (String method : STANDARD.keySet()) {
        if (method.equals("btree") || has(method, name)) {
          CLASS_OIDS.put(
              method + " " + name, ObjectIds.BuiltIn.OPERATOR_CLASSES.at(CLASS_OIDS.size()));
        }
      }
    }
  }

  private AccessMethods() {}

  private static long oid(VectorIndexDefinition.Method method) {
    return FIRST_OF_VECTORS + method.ordinal();
  }

  /** The method of an index. */
  static long oid(TableIndex index) {
    String name = DefinitionTexts.method(index);
    return Arrays.stream(VectorIndexDefinition.Method.values())
        .filter(method -> method.name().equalsIgnoreCase(name))
        .map(AccessMethods::oid)
        .findFirst()
        .orElse(STANDARD.getOrDefault(name, BTREE));
  }

  static void methods(CatalogRows rows) {
    rows.add("oid", 2, "amname", "heap", "amtype", 't');
    STANDARD.forEach((name, oid) -> rows.add("oid", oid, "amname", name, "amtype", 'i'));
    for (VectorIndexDefinition.Method method : VectorIndexDefinition.Method.values()) {
      rows.add("oid", oid(method), "amname", method.name().toLowerCase(Locale.ROOT), "amtype", 'i');
    }
  }

  /** Whether the indexes of a method can do something; null for an unknown method or property. */
  static @Nullable Boolean has(long method, String property) {
    String able =
        switch (property.toLowerCase(Locale.ROOT)) {
          case "can_order", "can_unique" -> "btree";
          case "can_multi_col" -> "btree gist gin brin bloom";
          case "can_exclude" -> "btree hash gist spgist";
          case "can_include" -> "btree gist spgist";
          default -> null;
        };
    boolean known =
        STANDARD.containsValue(method)
            || Arrays.stream(VectorIndexDefinition.Method.values())
                .anyMatch(each -> oid(each) == method);
    return able == null || !known
        ? null
        : Stream.of(able.split(" ")).anyMatch(name -> Objects.equals(STANDARD.get(name), method));
  }

  static void classes(CatalogRows rows) {
    CLASSES.forEach((name, type) -> {
      if (isOfVectors(type)) {
        add(rows, "btree", oid(VectorIndexDefinition.Method.HNSW), name, name.endsWith("_l2_ops"));
        return;
      }
      STANDARD.forEach((method, oid) -> {
        if (has(method, name)) {
          add(rows, method, oid, name, !RARER_CLASSES.containsKey(name));
        }
      });
    });
  }

  static boolean isClass(long oid) {
    return CLASS_OIDS.containsValue(oid);
  }

  private static boolean isOfVectors(PostgresType type) {
    return type == PostgresType.VECTOR
        || type == PostgresType.HALFVEC
        || type == PostgresType.SPARSEVEC;
  }

  /** Whether a method lists a class. Those of btree stand in for the ones that it lacks. */
  private static boolean has(String method, String name) {
    return switch (method) {
      case "btree" -> !name.matches("jsonb_path_ops|\\w+_trgm_ops");
      case "hash" -> has("btree", name);
      default -> OF_METHODS.getOrDefault(method, List.of()).contains(name);
    };
  }

  private static void add(
      CatalogRows rows, String method, long methodOid, String name, boolean isDefault) {
    PostgresType type = Objects.requireNonNull(CLASSES.get(name));
    rows.add(
        "oid",
        classOid(method, name),
        "opcmethod",
        methodOid,
        "opcname",
        name,
        "opcnamespace",
        11,
        "opcowner",
        10,
        "opcintype",
        type == PostgresType.UNKNOWN ? 0 : type.oid(),
        "opcdefault",
        isDefault);
  }

  private static long classOid(String method, String name) {
    String listing = has(method, name) ? method : "btree";
    return CLASS_OIDS.getOrDefault(listing + " " + name, 0L);
  }

  /** How an index compares the values of one of its columns. */
  static long operatorClass(TableIndex index, int key) {
    if (index.vector() != null) {
      return classOid("btree", DefinitionTexts.operatorClass(index));
    }
    String method = DefinitionTexts.method(index);
    if (index.options().key(key).operatorClass() instanceof String written
        && CLASSES.containsKey(written)) {
      return classOid(method, written);
    }
    return defaultClass(method, index.keys().get(key).type());
  }

  static long defaultClass(String method, DataType values) {
    PostgresType type = PostgresType.of(values);
    return classOid(
        method,
        switch (type) {
          case null -> values.component() == null ? "enum_ops" : "array_ops";
          case VARCHAR -> "text_ops";
          default ->
              type.category() != 'R'
                  ? type.typeName() + "_ops"
                  : type.typeName().endsWith("multirange") ? "multirange_ops" : "range_ops";
        });
  }
}
