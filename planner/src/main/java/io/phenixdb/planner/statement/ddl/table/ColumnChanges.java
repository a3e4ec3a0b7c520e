package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Copies of a column definition with one property changed. */
public final class ColumnChanges {
  private static final List<TypeKind> INTEGERS =
      List.of(TypeKind.TINYINT, TypeKind.SMALLINT, TypeKind.INTEGER, TypeKind.BIGINT);

  private ColumnChanges() {}

  /** The column with or without NOT NULL. */
  public static ColumnDefinition nullable(ColumnDefinition column, boolean nullable) {
    return new ColumnDefinition(
        column.id(),
        column.name(),
        column.type(),
        nullable,
        column.defaultSql(),
        column.identity(),
        column.sequenceId(),
        column.comment(),
        column.generationSql(),
        column.domainId(),
        column.initial(),
        column.collation(),
        column.declaredType());
  }

  /** The column by another name. */
  public static ColumnDefinition named(ColumnDefinition column, String name) {
    return new ColumnDefinition(
        column.id(),
        name,
        column.type(),
        column.nullable(),
        column.defaultSql(),
        column.identity(),
        column.sequenceId(),
        column.comment(),
        column.generationSql(),
        column.domainId(),
        column.initial(),
        column.collation(),
        column.declaredType());
  }

  /** The column under another id: one with values of its own. */
  public static ColumnDefinition numbered(ColumnDefinition column, int id) {
    return new ColumnDefinition(
        id,
        column.name(),
        column.type(),
        column.nullable(),
        column.defaultSql(),
        column.identity(),
        column.sequenceId(),
        column.comment(),
        column.generationSql(),
        column.domainId(),
        null,
        column.collation(),
        column.declaredType());
  }

  /** The column with another type; it is of no domain then. */
  public static ColumnDefinition typed(ColumnDefinition column, DataType type) {
    return new ColumnDefinition(
        column.id(),
        column.name(),
        type,
        column.nullable(),
        column.defaultSql(),
        column.identity(),
        column.sequenceId(),
        column.comment(),
        column.generationSql(),
        0,
        column.initial(),
        column.collation(),
        column.declaredType());
  }

  /** The column with another default, or none. */
  public static ColumnDefinition defaulted(ColumnDefinition column, @Nullable String defaultSql) {
    return new ColumnDefinition(
        column.id(),
        column.name(),
        column.type(),
        column.nullable(),
        defaultSql,
        column.identity(),
        column.sequenceId(),
        column.comment(),
        column.generationSql(),
        column.domainId(),
        column.initial(),
        column.collation(),
        column.declaredType());
  }

  /** The column as an identity over a sequence. */
  public static ColumnDefinition identified(
      ColumnDefinition column, IdentityKind kind, long sequenceId) {
    return new ColumnDefinition(
        column.id(),
        column.name(),
        column.type(),
        column.nullable(),
        column.defaultSql(),
        kind,
        sequenceId,
        column.comment(),
        column.generationSql(),
        column.domainId(),
        column.initial(),
        column.collation(),
        column.declaredType());
  }

  /** The column with the expression that computes it, or none. */
  public static ColumnDefinition generated(
      ColumnDefinition column, @Nullable String generationSql) {
    return new ColumnDefinition(
        column.id(),
        column.name(),
        column.type(),
        column.nullable(),
        column.defaultSql(),
        column.identity(),
        column.sequenceId(),
        column.comment(),
        generationSql,
        column.domainId(),
        column.initial(),
        column.collation(),
        column.declaredType());
  }

  /**
   * Whether every value of a type is stored in the same form as one of the other type: longer
   * texts, larger integers, decimals with more digits before the point.
   */
  public static boolean widens(DataType from, DataType to) {
    if (from.layout() != to.layout()) {
      return false;
    }
    return switch (to.kind()) {
      case VARCHAR ->
          from.kind() == TypeKind.VARCHAR
              && (to.precision() == DataType.UNBOUNDED
                  || from.precision() != DataType.UNBOUNDED && to.precision() >= from.precision());
      case SMALLINT, INTEGER, BIGINT -> {
        int rank = INTEGERS.indexOf(from.kind());
        yield rank >= 0 && rank <= INTEGERS.indexOf(to.kind());
      }
      case DOUBLE -> from.kind() == TypeKind.REAL;
      case DECIMAL ->
          from.kind() == TypeKind.DECIMAL
              && from.scale() == to.scale()
              && to.precision() >= from.precision();
      default -> false;
    };
  }
}
