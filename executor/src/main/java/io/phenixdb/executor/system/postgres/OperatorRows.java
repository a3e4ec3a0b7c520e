package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Rows about operators and casts between built-in types. Stateless. */
final class OperatorRows {
  /** PostgreSQL's own casts have OIDs from here on: dumps leave them out. */
  private static final long FIRST_CAST = 10_035;

  private static final List<String> COMPARISONS = List.of("=", "<>", "<", "<=", ">", ">=");

  /** Operators, each with its kinds: left type, right type, result. */
  private static final String OPERATORS =
      """
      + int2 int2 int2, int4 int4 int4, int8 int8 int8, float4 float4 float4,
        float8 float8 float8, numeric numeric numeric, date int4 date,
        date interval timestamp, timestamp interval timestamp,
        timestamptz interval timestamptz, interval interval interval
      - int2 int2 int2, int4 int4 int4, int8 int8 int8, float4 float4 float4,
        float8 float8 float8, numeric numeric numeric, date int4 date, date date int4,
        date interval timestamp, timestamp interval timestamp, timestamp timestamp interval,
        timestamptz interval timestamptz, timestamptz timestamptz interval,
        interval interval interval
      * int2 int2 int2, int4 int4 int4, int8 int8 int8, float4 float4 float4,
        float8 float8 float8, numeric numeric numeric, interval float8 interval
      / int2 int2 int2, int4 int4 int4, int8 int8 int8, float4 float4 float4,
        float8 float8 float8, numeric numeric numeric, interval float8 interval
      % int2 int2 int2, int4 int4 int4, int8 int8 int8, numeric numeric numeric
      || text text text, bytea bytea bytea, jsonb jsonb jsonb
      ~~ text text bool
      !~~ text text bool
      ~~* text text bool
      !~~* text text bool
      ~ text text bool
      !~ text text bool
      ~* text text bool
      !~* text text bool
      ^@ text text bool
      -> json text json, json int4 json, jsonb text jsonb, jsonb int4 jsonb
      ->> json text text, json int4 text, jsonb text text, jsonb int4 text
      @> jsonb jsonb bool
      <@ jsonb jsonb bool
      ? jsonb text bool
      <-> vector vector float8, halfvec halfvec float8
      <#> vector vector float8, halfvec halfvec float8
      <=> vector vector float8, halfvec halfvec float8
      <+> vector vector float8, halfvec halfvec float8
      <~> bit bit float8
      <%> bit bit float8
      """;

  /** Types, each with its implicit, assignment and explicit casts. */
  private static final String CASTS =
      """
      int8: float4 float8 numeric oid; int2 int4;
      int2: int8 int4 float4 float8 numeric oid; ;
      int4: int8 float4 float8 numeric oid; int2; bool
      float4: float8; int8 int2 int4 numeric;
      float8: ; int8 int2 int4 float4 numeric;
      numeric: float4 float8; int8 int2 int4;
      bool: ; text bpchar varchar; int4
      text: bpchar varchar name; ;
      varchar: text bpchar name; ;
      bpchar: text varchar name; ;
      name: text; bpchar varchar;
      date: timestamp timestamptz; ;
      time: interval; ;
      timestamp: timestamptz; date time;
      timestamptz: ; date time timestamp;
      interval: ; time;
      json: ; jsonb;
      jsonb: ; json; bool int8 int2 int4 float4 float8 numeric
      oid: int4 regclass regtype regproc regnamespace regrole; int8;
      vector: ; halfvec;
      halfvec: vector; ;
      """;

  /** The columns and values of each operator, by OID. */
  private static final Map<Long, Object[]> ALL = new LinkedHashMap<>();

  private OperatorRows() {}

  static void operators(CatalogRows rows) {
    ALL.values().forEach(rows::add);
  }

  static boolean isOperator(long oid) {
    return ALL.containsKey(oid);
  }

  static {
    NamedIds ids = new NamedIds();
    for (PostgresType type : PostgresType.values()) {
      if (isCompared(type)) {
        for (String name : COMPARISONS) {
          operator(ids, name, type, type, PostgresType.BOOL);
        }
      }
    }
    for (String line : OPERATORS.replace(",\n", ",").lines().toList()) {
      String[] parts = line.split(" ", 2);
      for (String kind : parts[1].split(",")) {
        String[] types = kind.strip().split(" ");
        operator(ids, parts[0], type(types[0]), type(types[1]), type(types[2]));
      }
    }
  }

  private static boolean isCompared(PostgresType type) {
    return switch (type) {
      case CHAR, UNKNOWN, ACLITEM, RECORD, VOID, TRIGGER, PG_NODE_TREE, JSON, XID, XID8, VARCHAR ->
          false;
      case INT2VECTOR, OIDVECTOR, LINE, LSEG, BOX, PATH, CIRCLE -> false;
      default -> !type.isReference();
    };
  }

  private static PostgresType type(String name) {
    return Objects.requireNonNull(PostgresType.named(name), name);
  }

  private static void operator(
      NamedIds ids, String name, PostgresType left, PostgresType right, PostgresType result) {
    long oid = ids.of(ObjectIds.BuiltIn.OPERATORS, name + " " + left + " " + right);
    ALL.put(
        oid,
        row(
            "oid",
            oid,
            "oprname",
            name,
            "oprnamespace",
            11,
            "oprowner",
            10,
            "oprkind",
            'b',
            "oprcanmerge",
            name.equals("="),
            "oprcanhash",
            name.equals("="),
            "oprleft",
            left.oid(),
            "oprright",
            right.oid(),
            "oprresult",
            result.oid()));
  }

  private static Object[] row(Object... namesAndValues) {
    return namesAndValues;
  }

  static void casts(CatalogRows rows) {
    long oid = FIRST_CAST;
    for (String line : CASTS.lines().toList()) {
      String[] parts = line.split(":");
      String[] targets = parts[1].split(";");
      for (int i = 0; i < targets.length; i++) {
        for (String target : targets[i].strip().split(" ")) {
          if (!target.isEmpty()) {
            rows.add(
                "oid", oid++,
                "castsource", type(parts[0]).oid(),
                "casttarget", type(target).oid(),
                "castcontext", "iae".charAt(i),
                "castmethod", 'f');
          }
        }
      }
    }
  }
}
