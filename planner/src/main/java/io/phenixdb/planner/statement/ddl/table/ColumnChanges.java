package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.SequenceDefinition;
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
    return declared(column, column.id(), column.name(), nullable);
  }

  /** The column by another name. */
  public static ColumnDefinition named(ColumnDefinition column, String name) {
    return declared(column, column.id(), name, column.nullable());
  }

  /** The column under another id: one with values of its own. */
  public static ColumnDefinition numbered(ColumnDefinition column, int id) {
    return declared(column, id, column.name(), column.nullable()).withInitial(null);
  }

  /** The column with another type; it is of no domain then. */
  public static ColumnDefinition typed(ColumnDefinition column, DataType type) {
    return column.withType(type).withDomain(0);
  }

  /** The column with another default, or none. */
  public static ColumnDefinition defaulted(ColumnDefinition column, @Nullable String defaultSql) {
    return filled(column, defaultSql, column.identity(), column.sequenceId());
  }

  /** The column as an identity over a sequence. */
  public static ColumnDefinition identified(
      ColumnDefinition column, IdentityKind kind, long sequenceId) {
    return filled(column, column.defaultSql(), kind, sequenceId);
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

  private static ColumnDefinition declared(
      ColumnDefinition column, int id, String name, boolean nullable) {
    return new ColumnDefinition(
        id,
        name,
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
        column.declaredType(),
        column.declaresPrecision());
  }

  private static ColumnDefinition filled(
      ColumnDefinition column, @Nullable String defaultSql, IdentityKind kind, long sequenceId) {
    return new ColumnDefinition(
        column.id(),
        column.name(),
        column.type(),
        column.nullable(),
        defaultSql,
        kind,
        sequenceId,
        column.comment(),
        column.generationSql(),
        column.domainId(),
        column.initial(),
        column.collation(),
        column.declaredType(),
        column.declaresPrecision());
  }

  /** The default of a column in another table. That of a serial column shares its sequence. */
  static @Nullable String sharedDefault(ColumnDefinition column, Catalog catalog) {
    return column.identity() == IdentityKind.SERIAL
            && catalog.sequence(column.sequenceId()) instanceof SequenceDefinition sequence
        ? "NEXTVAL(" + ObjectText.literal(ObjectText.name(sequence.name())) + ")"
        : column.defaultSql();
  }
}
