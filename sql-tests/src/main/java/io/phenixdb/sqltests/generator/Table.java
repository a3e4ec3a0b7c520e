package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A table, a view or a named query, as a FROM clause sees it.
 *
 * @param fields begin with {@code id} in a base table
 */
record Table(String name, List<Field> fields, Set<Trait> traits) {
  /**
   * A column.
   *
   * @param link the key that its values come from, such as {@code t0.id}; empty for none
   */
  record Field(String name, Type type, String link, boolean unique) {
    Field(String name, Type type) {
      this(name, type, "", false);
    }

    boolean refersTo(Table table) {
      return !unique && link.startsWith(table.name + ".");
    }
  }

  /** What a table has besides its fields. */
  enum Trait {
    /** It is a base table. */
    STORED,
    PARTITIONS,
    /** A column {@code e} of two dimensions. */
    VECTORS,
    /** The columns {@code title} and {@code body}, each with a full-text index. */
    DOCUMENTS,
    /** A row policy, and a column {@code secret} that is a number only in the visible rows. */
    POLICY,
    HISTORY,
    TRIGGER
  }

  /** Rows whose columns are named {@code c0}, {@code c1} and so on. */
  static Table of(String name, List<Type> types) {
    return new Table(
        name,
        IntStream.range(0, types.size()).mapToObj(i -> new Field("c" + i, types.get(i))).toList(),
        Set.of());
  }

  /** The columns whose values come from a key of another table. */
  List<Field> references() {
    return fields.stream().filter(field -> !field.unique() && !field.link().isEmpty()).toList();
  }

  boolean has(Trait trait) {
    return traits.contains(trait);
  }

  Table without(Trait trait) {
    return new Table(
        name, fields, traits.stream().filter(each -> each != trait).collect(Collectors.toSet()));
  }

  /** The columns under an alias. */
  List<Column> columns(String alias) {
    List<Column> columns = new ArrayList<>();
    for (Field field : fields) {
      Sql sql = Sql.of(alias + "." + field.name());
      columns.add(
          new Column(
              sql,
              field.type(),
              field.link(),
              field.unique() ? Column.Role.KEY : Column.Role.PLAIN));
    }
    if (has(Trait.POLICY)) {
      columns.add(
          new Column(Sql.of("CAST({}.secret AS INT)", alias), Type.INT, "", Column.Role.SECRET));
    }
    return columns;
  }
}
