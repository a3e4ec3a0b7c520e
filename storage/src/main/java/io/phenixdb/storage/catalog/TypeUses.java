package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.codec.InitialValue;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** Keeps columns in step with the types that users have defined. Stateless. */
final class TypeUses {
  private TypeUses() {}

  /**
   * The table with its enumerations and composite types as they are now; 42704 when a type is not
   * there any more. The planner keeps the row types of tables up to date.
   */
  static TableDefinition current(
      TableDefinition table, Map<Long, TypeDefinition> types, LongPredicate isTable) {
    if (table.columns().stream()
        .allMatch(column -> column.domainId() == 0 && definedId(column.type()) == 0)) {
      return table;
    }
    List<ColumnDefinition> columns =
        table.columns().stream()
            .map(column -> {
              if (column.domainId() != 0) {
                find(column.domainId(), types, column);
              }
              long used = definedId(column.type());
              if (used == 0) {
                return column;
              }
              DataType current =
                  !types.containsKey(used) && isTable.test(used)
                      ? withCurrentFields(column.type(), types)
                      : column.type().with(find(used, types, column).type());
              return column
                  .withType(current)
                  .withInitial(InitialValue.withCodes(column.initial(), current));
            })
            .toList();
    return table.withColumns(columns);
  }

  private static DataType withCurrentFields(DataType type, Map<Long, TypeDefinition> types) {
    return type.parts()
        .flatMap(part -> Stream.ofNullable(types.get(part.definedId())))
        .map(TypeDefinition::type)
        .reduce(type, DataType::with);
  }

  /** The id of the defined type that a type is, or is an array of; else 0. */
  private static long definedId(DataType type) {
    return type.component() == null ? type.definedId() : definedId(type.component());
  }

  private static TypeDefinition find(
      long id, Map<Long, TypeDefinition> types, ColumnDefinition column) {
    if (types.get(id) instanceof TypeDefinition type) {
      return type;
    }
    throw new DatabaseException(
        SqlState.UNDEFINED_OBJECT, "the type of column " + column.name() + " does not exist");
  }

  static void requireUnused(
      long typeId, Collection<TableDefinition> tables, Collection<TypeDefinition> types) {
    for (TableDefinition table : tables) {
      for (ColumnDefinition column : table.columns()) {
        if (column.uses(typeId)) {
          throw needed("column " + column.name() + " of table " + table.name());
        }
      }
    }
    for (TypeDefinition type : types) {
      if (type.uses(typeId)) {
        throw needed((type.isDomain() ? "domain " : "type ") + type.name());
      }
    }
  }

  private static DatabaseException needed(String by) {
    return new DatabaseException(
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        "the type cannot be dropped: " + by + " needs it; drop that first");
  }
}
