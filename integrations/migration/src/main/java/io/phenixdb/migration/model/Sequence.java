package io.phenixdb.migration.model;

/**
 * A sequence, or the counter of an identity column.
 *
 * @param source what the source calls it: the sequence, or the table with the counter
 * @param target an expression that gives the name of the target's sequence
 */
public record Sequence(TableName source, String target) {

  /** The state of a sequence. Its next value is {@code value} unless that was already used. */
  public record State(long value, boolean used) {}

  public static Sequence ofColumn(TableName source, TableName target, String column) {
    return new Sequence(
        source,
        "pg_get_serial_sequence(%s, %s)"
            .formatted(SqlText.literal(target.sql()), SqlText.literal(column)));
  }
}
