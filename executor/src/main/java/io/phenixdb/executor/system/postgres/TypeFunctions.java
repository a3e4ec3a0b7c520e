package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.PseudoType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The functions that read and write the values of types: clients tell arrays from others by their
 * names. Stateless.
 */
final class TypeFunctions {
  private static final String ARRAY = "array_";
  static final long CSTRING_ARRAY = 1263;

  private static final List<Long> TYPE_AND_MODIFIER =
      List.of(PostgresType.OID.oid(), PostgresType.INT4.oid());
  private static final Map<String, Long> BY_NAME = new HashMap<>();
  private static final Map<Long, Signature> BY_OID = new HashMap<>();

  static {
    NamedIds ids = new NamedIds();
    for (PostgresType type : PostgresType.values()) {
      addAll(prefix(type), type.oid(), details(type), ids);
      if (type != PostgresType.RECORD && !details(type).isEmpty()) {
        long cstring = PseudoType.CSTRING.oid();
        long int4 = PostgresType.INT4.oid();
        add(new Signature(modifierFunction(type, Use.INPUT), List.of(CSTRING_ARRAY), int4), ids);
        add(new Signature(modifierFunction(type, Use.OUTPUT), List.of(int4), cstring), ids);
      }
    }
    addAll(ARRAY, PseudoType.ANYARRAY.oid(), TYPE_AND_MODIFIER, ids);
    addAll("enum_", PseudoType.ANYENUM.oid(), List.of(PostgresType.OID.oid()), ids);
    addAll("domain_", PseudoType.ANY.oid(), TYPE_AND_MODIFIER, ids);
    for (PseudoType type : PseudoType.values()) {
      for (Use use : List.of(Use.INPUT, Use.OUTPUT)) {
        add(signature(type.typeName() + "_", use, type.oid(), List.of()), ids);
      }
    }
  }

  /** A function's name, and the OIDs of its types. */
  private record Signature(String name, List<Long> arguments, long result) {}

  private TypeFunctions() {}

  private static void addAll(String prefix, long type, List<Long> details, NamedIds ids) {
    for (Use use : Use.values()) {
      add(signature(prefix, use, type, details), ids);
    }
  }

  private static void add(Signature function, NamedIds ids) {
    long oid = ids.of(ObjectIds.BuiltIn.TYPE_FUNCTIONS, function.name());
    BY_NAME.put(function.name(), oid);
    BY_OID.put(oid, function);
  }

  private static Signature signature(String prefix, Use use, long type, List<Long> details) {
    String name = prefix + use.suffix;
    return switch (use) {
      case INPUT -> new Signature(name, arguments(PseudoType.CSTRING, details), type);
      case RECEIVE -> new Signature(name, arguments(PseudoType.INTERNAL, details), type);
      case OUTPUT -> new Signature(name, List.of(type), PseudoType.CSTRING.oid());
      case SEND -> new Signature(name, List.of(type), PostgresType.BYTEA.oid());
    };
  }

  private static List<Long> arguments(PseudoType source, List<Long> details) {
    return Stream.concat(Stream.of(source.oid()), details.stream()).toList();
  }

  /** The types of the arguments that follow the source of a value that is read. */
  private static List<Long> details(PostgresType type) {
    return switch (type) {
      case BPCHAR,
          VARCHAR,
          TIME,
          TIMETZ,
          TIMESTAMP,
          TIMESTAMPTZ,
          INTERVAL,
          BIT,
          VARBIT,
          NUMERIC,
          RECORD,
          VECTOR,
          HALFVEC,
          SPARSEVEC ->
          TYPE_AND_MODIFIER;
      default -> List.of();
    };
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

  private static String modifierFunction(PostgresType type, Use use) {
    return type.typeName() + (Extension.of(type) == null ? "typmod" : "_typmod_") + use.suffix;
  }

  /** The function that reads or writes the modifier of a built-in type, or 0. */
  static long ofModifier(long typeOid, Use use) {
    return PostgresType.of(typeOid) instanceof PostgresType type
        ? BY_NAME.getOrDefault(modifierFunction(type, use), 0L)
        : 0;
  }

  static long of(PseudoType type, Use use) {
    return BY_NAME.getOrDefault(type.typeName() + "_" + use.suffix, 0L);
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

  /** Adds their rows of pg_proc. */
  static void addTo(CatalogRows rows) {
    BY_OID.forEach((oid, function) ->
        new BuiltInFunctions.Signature(
                function.name(),
                'f',
                function.arguments(),
                false,
                function.result(),
                false,
                true,
                'i')
            .addTo(rows, oid));
  }

  static @Nullable Long oid(String name) {
    return BY_NAME.get(name);
  }

  static @Nullable String name(long oid) {
    return BY_OID.get(oid) instanceof Signature function ? function.name() : null;
  }
}
