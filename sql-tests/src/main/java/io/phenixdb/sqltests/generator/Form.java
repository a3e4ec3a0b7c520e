package io.phenixdb.sqltests.generator;

import static io.phenixdb.sqltests.generator.Type.BIGINT;
import static io.phenixdb.sqltests.generator.Type.BOOLEAN;
import static io.phenixdb.sqltests.generator.Type.CHAR;
import static io.phenixdb.sqltests.generator.Type.CITEXT;
import static io.phenixdb.sqltests.generator.Type.DATE;
import static io.phenixdb.sqltests.generator.Type.DECIMAL;
import static io.phenixdb.sqltests.generator.Type.DOUBLE;
import static io.phenixdb.sqltests.generator.Type.INET;
import static io.phenixdb.sqltests.generator.Type.INT;
import static io.phenixdb.sqltests.generator.Type.INTERVAL;
import static io.phenixdb.sqltests.generator.Type.INTS;
import static io.phenixdb.sqltests.generator.Type.JSONB;
import static io.phenixdb.sqltests.generator.Type.NUMERIC;
import static io.phenixdb.sqltests.generator.Type.RANGE;
import static io.phenixdb.sqltests.generator.Type.REAL;
import static io.phenixdb.sqltests.generator.Type.SMALLINT;
import static io.phenixdb.sqltests.generator.Type.TEXT;
import static io.phenixdb.sqltests.generator.Type.TEXTS;
import static io.phenixdb.sqltests.generator.Type.TIME;
import static io.phenixdb.sqltests.generator.Type.TIMESTAMP;
import static io.phenixdb.sqltests.generator.Type.VARCHAR;

import java.util.List;

/**
 * An immutable function or operator that fails for none of the generated values. These are the ones
 * that rules and indexes know, or that tell equal values apart. The expression tests cover the
 * rest.
 */
record Form(Type result, String template, List<Type> operands) {
  static final List<Form> ALL =
      List.of(
          of(INT, "({} + {})", INT, INT),
          of(INT, "({} - {})", INT, INT),
          of(INT, "({} * 2)", INT),
          of(INT, "({} % 3)", INT),
          of(INT, "({} / 2)", INT),
          of(INT, "(- {})", INT),
          of(INT, "abs({})", INT),
          of(INT, "java_half({})", INT),
          of(INT, "CAST({} AS INT)", SMALLINT),
          of(INT, "CAST({} AS INT)", BOOLEAN),
          of(INT, "CAST({} AS INT)", DECIMAL),
          of(INT, "length({})", TEXT),
          of(INT, "length({})", CHAR),
          of(INT, "octet_length({})", VARCHAR),
          of(INT, "cardinality({})", INTS),
          of(INT, "({})[1]", INTS),
          of(INT, "lower({})", RANGE),
          of(INT, "scale({})", NUMERIC),
          of(INT, "(ascii(CAST({} AS TEXT)) / 32)", CITEXT),
          of(INT, "CAST(EXTRACT(MONTH FROM {}) AS INT)", DATE),
          of(INT, "CAST(EXTRACT(DAY FROM {}) AS INT)", INTERVAL),
          of(BIGINT, "CAST({} AS BIGINT)", INT),
          of(BIGINT, "({} + {})", BIGINT, INT),
          of(DECIMAL, "CAST({} AS NUMERIC(8, 2))", INT),
          of(DECIMAL, "CAST({} + {} AS NUMERIC(8, 2))", DECIMAL, DECIMAL),
          of(DECIMAL, "CAST(CAST({} AS NUMERIC(8, 1)) AS NUMERIC(8, 2))", DECIMAL),
          of(NUMERIC, "CAST({} AS NUMERIC)", INT),
          of(NUMERIC, "CAST({} AS NUMERIC)", DECIMAL),
          of(NUMERIC, "({} + {})", NUMERIC, NUMERIC),
          of(NUMERIC, "({} * {})", NUMERIC, INT),
          of(DOUBLE, "CAST({} AS DOUBLE PRECISION)", INT),
          of(DOUBLE, "CAST({} AS DOUBLE PRECISION)", REAL),
          of(DOUBLE, "({} + {})", DOUBLE, DOUBLE),
          of(DOUBLE, "(- {})", DOUBLE),
          of(TEXT, "lower({})", TEXT),
          of(TEXT, "upper({})", VARCHAR),
          of(TEXT, "java_mark({})", TEXT),
          of(TEXT, "({} || {})", TEXT, TEXT),
          of(TEXT, "({} || '.')", CHAR),
          of(TEXT, "left({}, 1)", TEXT),
          of(TEXT, "CAST({} AS TEXT)", INT),
          of(TEXT, "CAST({} AS TEXT)", CHAR),
          of(TEXT, "CAST({} AS TEXT)", CITEXT),
          of(TEXT, "CAST({} AS TEXT)", NUMERIC),
          of(TEXT, "({} ->> 'k')", JSONB),
          of(CHAR, "CAST({} AS CHAR(4))", VARCHAR),
          of(VARCHAR, "CAST({} AS VARCHAR(6))", CHAR),
          of(VARCHAR, "CAST(CAST({} AS VARCHAR(1)) AS VARCHAR(6))", TEXT),
          of(DATE, "({} + {})", DATE, INT),
          of(DATE, "CAST({} AS DATE)", TIMESTAMP),
          of(TIMESTAMP, "CAST({} AS TIMESTAMP)", DATE),
          of(TIMESTAMP, "({} + {})", TIMESTAMP, INTERVAL),
          of(TIMESTAMP, "date_trunc('month', {})", TIMESTAMP),
          of(TIME, "CAST({} AS TIME)", TIMESTAMP),
          of(INTERVAL, "({} + {})", INTERVAL, INTERVAL),
          of(INTS, "ARRAY[{}, {}]", INT, INT),
          of(JSONB, "({} -> 'k')", JSONB),
          of(BOOLEAN, "({} LIKE 'a%')", TEXT),
          of(BOOLEAN, "({} LIKE 'ab%')", VARCHAR),
          of(BOOLEAN, "({} LIKE '%b')", CHAR),
          of(BOOLEAN, "({} ILIKE '%b%')", TEXT),
          of(BOOLEAN, "({} = ANY (CAST({} AS INT[])))", INT, INTS),
          of(BOOLEAN, "({} <> ALL (CAST({} AS INT[])))", INT, INTS),
          of(BOOLEAN, "({} @> {})", INTS, INTS),
          of(BOOLEAN, "({} && {})", INTS, INTS),
          of(BOOLEAN, "({} <@ {})", TEXTS, TEXTS),
          of(BOOLEAN, "({} && {})", TEXTS, TEXTS),
          of(BOOLEAN, "({} @> {})", JSONB, JSONB),
          of(BOOLEAN, "({} && {})", RANGE, RANGE),
          // PostgreSQL folds an empty range that contains NULL to FALSE.
          of(BOOLEAN, "({} @> COALESCE({}, 3))", RANGE, INT),
          of(BOOLEAN, "({} <<= {})", INET, INET));

  private static Form of(Type result, String template, Type... operands) {
    return new Form(result, template, List.of(operands));
  }

  Sql applied(List<Sql> values) {
    return Sql.of(template, values.toArray());
  }
}
