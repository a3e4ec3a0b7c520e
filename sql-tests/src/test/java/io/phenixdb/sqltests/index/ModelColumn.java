package io.phenixdb.sqltests.index;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A column of the model's tables.
 *
 * @param stored literals that rows hold
 * @param others more literals that queries compare with, also of other types
 */
record ModelColumn(String name, String type, List<String> stored, List<String> others) {
  static final List<ModelColumn> ALL =
      List.of(
          of("a", "INT", "0|1|2|3|191|192|-1|NULL", "4|-7|1.5|3000000000"),
          of("b", "SMALLINT", "-32768|-256|-255|0|255|256|7|8|9|32767|NULL", "70000|7.0|8.5"),
          of(
              "big",
              "BIGINT",
              "-9223372036854775807|-72057594037927937|0|72057594037927936|9223372036854775807|NULL",
              "1|-1|1e3"),
          of(
              "d",
              "DOUBLE PRECISION",
              "concat('NaN')::float8|concat('-Infinity')::float8|concat('-0')::float8|0|1e-300|-2.5|2.5|1e300|NULL",
              "1|2.50|concat('Infinity')::float8"),
          of(
              "n",
              "DECIMAL(8,2)",
              "-999999.99|-0.01|0|0.01|1.5|2|999999.99|NULL",
              "1.505|1.495|1|10000000"),
          of(
              "w",
              "DECIMAL(30,3)",
              "-123456789012345678901234.5|-1|0|0.001|9223372036854775.808|123456789012345678901234.5|NULL",
              "5|0.0005"),
          of(
              "s",
              "VARCHAR",
              "''|'a'|'a '|'ab'|'a_c'|'a%'|'abcdefgh'|'abcdefghi'|'abcdefghijklmnopq'|'abcdefghijklmnopr'|'é'|'€'|chr(1)|NULL",
              "'abc'|'b'|'abcdefg'"),
          of(
              "c",
              "CHAR(4)",
              "''|'a'|'ab'|'a b'|'abcd'|concat('a', chr(9))|NULL",
              "'a '|'abcde'|'b'"),
          of(
              "ts",
              "TIMESTAMP",
              "TIMESTAMP '1969-12-31 23:59:59'|TIMESTAMP '2024-01-01 00:00:00'|TIMESTAMP '2024-01-01 12:00:00.5'|NULL",
              "DATE '2024-01-01'|DATE '2024-01-02'"),
          of(
              "born",
              "DATE",
              "DATE '0001-01-01'|DATE '1970-01-01'|DATE '2024-01-01'|DATE '2024-01-02'|NULL",
              "TIMESTAMP '2024-01-01 12:00:00'|TIMESTAMP '2024-01-02 00:00:00'"),
          of(
              "u",
              "UUID",
              "'00000000-0000-0000-0000-000000000000'::uuid|'00000000-0000-0001-fefd-000000000001'::uuid|'ffffffff-ffff-ffff-ffff-ffffffffffff'::uuid|NULL",
              "'80000000-0000-0000-0000-000000000000'::uuid"),
          of("bin", "VARBINARY", "X''|X'00'|X'0000'|X'01'|X'FD'|X'FE'|X'FF'|X'FF00'|NULL", "X'02'"),
          of("flag", "BOOLEAN", "TRUE|FALSE|NULL", "TRUE"),
          of("e", "mood", "'sad'::mood|'ok'::mood|'glad'::mood|NULL", "'ok'"),
          of(
              "list",
              "INT[]",
              "'{}'::int[]|'{1}'::int[]|'{1,2}'::int[]|'{1,NULL}'::int[]|'{2,1,1}'::int[]|'{3}'::int[]|NULL",
              "'{0}'::int[]|'{2}'::int[]"),
          of(
              "doc",
              "JSONB",
              """
              '{}'::jsonb|'[]'::jsonb|'"a"'::jsonb|'["a",1,[2]]'::jsonb|'{"a":1.0}'::jsonb|'{"a":[1,2],"b":null}'::jsonb|\
              '{"a":{"b":"x"},"c":[{"d":true}]}'::jsonb|'{"b":"x","a":2}'::jsonb|NULL\
              """,
              """
              '{"a":1}'::jsonb|'{"a":[2]}'::jsonb|'{"c":[{}]}'::jsonb|'[1]'::jsonb|'1'::jsonb|'{"b":"x"}'::jsonb\
              """));

  private static ModelColumn of(String name, String type, String stored, String others) {
    return new ModelColumn(name, type, List.of(stored.split("\\|")), List.of(others.split("\\|")));
  }

  static ModelColumn named(String name) {
    return ALL.stream().filter(column -> column.name.equals(name)).findFirst().orElseThrow();
  }

  /** Any literal to compare with. */
  String literal(RandomGenerator random) {
    List<String> from = random.nextInt(4) == 0 ? others : stored;
    String literal = from.get(random.nextInt(from.size()));
    return literal.equals("NULL") ? "CAST(NULL AS " + type + ")" : literal;
  }

  /** An expression that picks a stored value by a number {@code i}. */
  String valueOfRow(RandomGenerator random) {
    StringBuilder sql = new StringBuilder("CASE (CAST(i AS BIGINT) * ");
    sql.append(random.nextInt(1_000, 100_000)).append(" % 10007) % ").append(stored.size());
    for (int i = 0; i < stored.size(); i++) {
      sql.append(" WHEN " + i + " THEN CAST(" + stored.get(i) + " AS " + type + ")");
    }
    return sql.append(" END").toString();
  }
}
