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

/** What changes for a column when it gets another type, or is copied to another table. */
public final class ColumnChanges {
  private static final List<TypeKind> INTEGERS =
      List.of(TypeKind.TINYINT, TypeKind.SMALLINT, TypeKind.INTEGER, TypeKind.BIGINT);

  private ColumnChanges() {}

  /** The column with another type; it is of no domain then. */
  public static ColumnDefinition typed(ColumnDefinition column, DataType type) {
    return column.withType(type).withDomain(0);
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

  /** The default of a column in another table. That of a serial column shares its sequence. */
  static @Nullable String sharedDefault(ColumnDefinition column, Catalog catalog) {
    return column.identity() == IdentityKind.SERIAL
            && catalog.sequence(column.sequenceId()) instanceof SequenceDefinition sequence
        ? "NEXTVAL(" + ObjectText.literal(ObjectText.name(sequence.name())) + ")"
        : column.defaultSql();
  }
}
