package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.runtime.protocol.NotSent;
import org.jspecify.annotations.Nullable;

/**
 * A sequence generator; also the source of identity columns. Values are handed out outside of
 * transactions: a rollback leaves a gap.
 *
 * @param ownerTableId the table whose identity column it feeds, or 0
 * @param type SMALLINT, INTEGER or BIGINT; null if it follows from the bounds
 */
public record SequenceDefinition(
    long id,
    QualifiedName name,
    long start,
    long increment,
    long minValue,
    long maxValue,
    boolean cycle,
    long ownerTableId,
    @NotSent @Nullable TypeKind type)
    implements SchemaMember {
  /** The same under another name. */
  public SequenceDefinition named(QualifiedName other) {
    return new SequenceDefinition(
        id, other, start, increment, minValue, maxValue, cycle, ownerTableId, type);
  }

  /** Whether another definition gives the same value after each one. */
  public boolean countsLike(SequenceDefinition other) {
    return increment == other.increment
        && minValue == other.minValue
        && maxValue == other.maxValue
        && cycle == other.cycle;
  }

  /** Its type, or without one the smallest that has one of the bounds at its end. */
  public TypeKind kind() {
    if (type != null) {
      return type;
    }
    return minValue == Short.MIN_VALUE || maxValue == Short.MAX_VALUE
        ? TypeKind.SMALLINT
        : minValue == Integer.MIN_VALUE || maxValue == Integer.MAX_VALUE
            ? TypeKind.INTEGER
            : TypeKind.BIGINT;
  }
}
