package io.phenixdb.torture.schema;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Random statements, each applied to the database and to the model. Confined to one thread. */
final class SchemaSteps {
  private static final int MAX_COLUMNS = 7;
  private static final int MAX_ROWS = 12;

  private final Random random;
  private final Subject database;
  private final TableModel model;
  private final Deque<ColumnType> unusedTypes = new ArrayDeque<>();
  private int counter;

  SchemaSteps(Random random, Subject database, TableModel model) {
    this.random = random;
    this.database = database;
    this.model = model;
  }

  void create() throws SQLException {
    database.run("CREATE TYPE stage AS ENUM ('open', 'closed', 'lost')");
    database.run("CREATE DOMAIN staged AS stage");
    database.run("CREATE DOMAIN positive AS INT CHECK (VALUE > 0)");
    database.run(
        "CREATE FUNCTION count_edit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.edits := OLD.edits + 1; RETURN NEW; END $$");
    boolean partitioned = random.nextBoolean();
    database.run(
        "CREATE TABLE t (id INT PRIMARY KEY, edits INT DEFAULT 0)"
            + (partitioned ? " PARTITION BY RANGE (id)" : ""));
    if (partitioned) {
      database.run("CREATE TABLE early PARTITION OF t FOR VALUES FROM (0) TO (20)");
      database.run("CREATE TABLE late PARTITION OF t DEFAULT");
    }
    insert();
  }

  /** Takes one step and returns its kind. */
  String step() throws SQLException {
    int choice = random.nextInt(20);
    if (model.columns.isEmpty() || (choice < 4 && model.columns.size() < MAX_COLUMNS)) {
      return addColumn();
    }
    TableModel.Column column = model.columns.get(random.nextInt(model.columns.size()));
    return switch (choice) {
      case 0, 1, 4 -> dropColumn(column);
      case 2, 5, 6 -> insert();
      case 3, 7, 8 -> update(column);
      case 9, 10 -> rename(column);
      case 11 -> renameType();
      case 12, 13 -> retype(column);
      case 14 -> setDefault(column);
      case 15 -> setNotNull(column);
      case 16, 17, 18 -> addDependent(column);
      default -> random.nextBoolean() ? switchVersioning() : rolledBack(column);
    };
  }

  private String alter(String action) {
    return "ALTER TABLE " + model.table + " " + action;
  }

  private String newName(String stem) {
    counter++;
    return random.nextInt(4) == 0 ? "\"" + stem + ". '" + counter + "\"" : stem + counter;
  }

  private @Nullable String valueOrNull(ColumnType type) {
    return random.nextInt(4) == 0 ? null : type.anyValue(random);
  }

  private String addColumn() throws SQLException {
    if (unusedTypes.isEmpty()) {
      List<ColumnType> all = new ArrayList<>(ColumnType.ALL);
      Collections.shuffle(all, random);
      unusedTypes.addAll(all);
    }
    String name = newName("c");
    TableModel.Column column = new TableModel.Column(counter, name, unusedTypes.pop());
    column.defaultValue = valueOrNull(column.type);
    column.notNull = column.defaultValue != null && random.nextInt(3) == 0;
    database.run(
        alter("ADD COLUMN " + name + " " + model.sql(column.type))
            + (column.defaultValue == null
                ? ""
                : " DEFAULT " + model.literal(column.type, column.defaultValue))
            + (column.notNull ? " NOT NULL" : ""));
    model.edits.keySet().forEach(id -> column.set(id, column.defaultValue));
    model.columns.add(column);
    return "add column";
  }

  private String dropColumn(TableModel.Column column) throws SQLException {
    if (column.viewed || column.triggered) {
      database.refuse(alter("DROP COLUMN " + column.name), "2BP01");
    }
    database.run(alter("DROP COLUMN " + column.name + " CASCADE"));
    model.columns.remove(column);
    return "drop column";
  }

  private String insert() throws SQLException {
    if (model.edits.size() == MAX_ROWS) {
      int oldest = model.edits.pollFirstEntry().getKey();
      database.run("DELETE FROM " + model.table + " WHERE " + model.id + " = " + oldest);
      model.columns.forEach(column -> column.set(oldest, null));
    }
    int id = ++counter;
    StringJoiner values = new StringJoiner(", ", " VALUES (", ")").add(id + ", DEFAULT");
    for (TableModel.Column column : model.columns) {
      boolean given = random.nextBoolean() || (column.notNull && column.defaultValue == null);
      String value =
          !given
              ? column.defaultValue
              : column.notNull ? column.type.anyValue(random) : valueOrNull(column.type);
      values.add(given ? model.literal(column.type, value) : "DEFAULT");
      column.set(id, value);
    }
    database.run("INSERT INTO " + model.table + values);
    model.edits.put(id, 0);
    return "insert";
  }

  private String update(TableModel.Column column) throws SQLException {
    int id = List.copyOf(model.edits.keySet()).get(random.nextInt(model.edits.size()));
    Function<@Nullable String, String> update =
        value ->
            "UPDATE "
                + model.table
                + " SET "
                + column.name
                + " = "
                + model.literal(column.type, value)
                + " WHERE "
                + model.id
                + " = "
                + id;
    if (column.checked) {
      database.refuse(update.apply(column.type.banned()), "23514");
    }
    if (column.notNull) {
      database.refuse(update.apply(null), "23502");
    }
    String value = column.type.anyValue(random);
    database.run(update.apply(value));
    column.set(id, value);
    if (column.triggered
        && (!column.type.isComparable() || value.equals(column.type.values().getFirst()))) {
      model.edits.merge(id, 1, Integer::sum);
    }
    return "update";
  }

  private String rename(TableModel.Column column) throws SQLException {
    String name = newName("r");
    switch (random.nextInt(4)) {
      case 0 -> {
        database.run(alter("RENAME TO " + name));
        model.table = name;
      }
      case 1 -> {
        database.run(alter("RENAME COLUMN " + model.id + " TO " + name));
        model.id = name;
      }
      default -> {
        database.run(alter("RENAME COLUMN " + column.name + " TO " + name));
        column.name = name;
      }
    }
    return "rename";
  }

  private String renameType() throws SQLException {
    String alter = "ALTER TYPE " + model.enumeration;
    int position = random.nextInt(model.labels.size());
    String label = "'" + model.labels.get(position) + "'";
    switch (random.nextInt(4)) {
      case 0 -> {
        model.enumeration = newName("stage");
        database.run(alter + " RENAME TO " + model.enumeration);
      }
      case 1 -> database.run(alter + " ADD VALUE 'added" + ++counter + "' BEFORE " + label);
      default -> {
        model.labels.set(position, "label" + ++counter);
        database.run(alter + " RENAME VALUE " + label + " TO '" + model.labels.get(position) + "'");
      }
    }
    return "alter type";
  }

  private String retype(TableModel.Column column) throws SQLException {
    String retype = alter("ALTER COLUMN " + column.name + " TYPE ");
    ColumnType type = column.type;
    boolean widens = type.wider() != null && random.nextBoolean();
    if (widens && !(column.partiallyIndexed && type.family() == ColumnType.Family.ROUNDED)) {
      column.type = type.widened();
      database.run(retype + column.type.sql());
      return "widen";
    }
    // Either to text, or through text back to the same type.
    boolean toText = random.nextBoolean() || type.isDomain();
    String text = "CAST(" + column.name + " AS VARCHAR)";
    String sql =
        toText
            ? retype + "TEXT USING " + text
            : retype + model.sql(type) + " USING CAST(" + text + " AS " + model.sql(type) + ")";
    if (model.versioned) {
      database.refuse(sql, "0A000");
      return "refused conversion";
    }
    if (toText && !type.isComparable() && column.defaultValue != null) {
      // Its literal need not be the text that a cast writes.
      database.run(alter("ALTER COLUMN " + column.name + " DROP DEFAULT"));
      column.defaultValue = null;
    }
    database.run(sql);
    if (toText) {
      column.values.replaceAll((id, value) -> model.text(type, value));
      column.defaultValue =
          column.defaultValue == null ? null : model.text(type, column.defaultValue);
      List<String> texts = type.values().stream().map(value -> model.text(type, value)).toList();
      column.type =
          new ColumnType(
              "TEXT",
              type.isComparable() ? ColumnType.Family.SCALAR : ColumnType.Family.OPAQUE,
              texts,
              null);
    }
    return "convert";
  }

  private String setDefault(TableModel.Column column) throws SQLException {
    column.defaultValue = valueOrNull(column.type);
    String action =
        column.defaultValue == null
            ? " DROP DEFAULT"
            : " SET DEFAULT " + model.literal(column.type, column.defaultValue);
    database.run(alter("ALTER COLUMN " + column.name + action));
    return "set default";
  }

  private String setNotNull(TableModel.Column column) throws SQLException {
    String sql =
        alter("ALTER COLUMN " + column.name + (column.notNull ? " DROP" : " SET") + " NOT NULL");
    if (column.values.size() < model.edits.size()) {
      database.refuse(sql, "23502");
    } else {
      database.run(sql);
      column.notNull = !column.notNull;
    }
    return "not null";
  }

  /** Objects that name the column and, where it can be compared, its type's first value. */
  private String addDependent(TableModel.Column column) throws SQLException {
    boolean comparable = column.type.isComparable();
    String isFirst =
        column.name
            + (comparable
                ? " = " + model.literal(column.type, column.type.values().getFirst())
                : " IS NOT NULL");
    int choice = random.nextInt(5);
    if (choice == 0 && !column.triggered) {
      database.run(
          "CREATE TRIGGER trigger_%s BEFORE UPDATE OF %s ON %s FOR EACH ROW WHEN (NEW.%s) EXECUTE FUNCTION count_edit()"
              .formatted(column.number, column.name, model.table, isFirst));
      column.triggered = true;
    } else if (choice == 1 && comparable && !column.checked) {
      database.run(
          alter(
              "ADD CHECK ("
                  + column.name
                  + " <> "
                  + model.literal(column.type, column.type.banned())
                  + ")"));
      column.checked = true;
    } else if (choice == 2 && comparable) {
      database.run("CREATE INDEX ON " + model.table + " (" + column.name + ")");
    } else if (choice == 3 && !column.partiallyIndexed) {
      database.run(
          "CREATE UNIQUE INDEX ON " + model.table + " (" + model.id + ") WHERE " + isFirst);
      column.partiallyIndexed = true;
    } else {
      database.run(
          "CREATE OR REPLACE VIEW view_%s AS SELECT %s AS k, %s AS v FROM %s%s"
              .formatted(
                  column.number,
                  model.id,
                  column.name,
                  model.table,
                  comparable ? " WHERE " + isFirst : ""));
      column.viewed = true;
    }
    return "dependent object";
  }

  private String switchVersioning() throws SQLException {
    database.run(alter((model.versioned ? "DROP" : "ADD") + " SYSTEM VERSIONING"));
    model.versioned = !model.versioned;
    return "versioning";
  }

  private String rolledBack(TableModel.Column column) throws SQLException {
    database.run("BEGIN");
    database.run(
        "DELETE FROM " + model.table + " WHERE " + model.id + " = " + model.edits.firstKey());
    database.run(alter("RENAME COLUMN " + column.name + " TO gone"));
    database.run(
        alter(
            "ADD COLUMN added "
                + model.enumeration
                + " DEFAULT '"
                + model.labels.getFirst()
                + "'"));
    database.run(alter("DROP COLUMN gone CASCADE"));
    database.run("ROLLBACK");
    return "rollback";
  }
}
