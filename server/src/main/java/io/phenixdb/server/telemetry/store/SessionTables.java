package io.phenixdb.server.telemetry.store;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.parser.grammar.ParserFactory;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The tables in the current schema of a session. It creates tables and columns, and remembers for
 * one request which of them could not be created. Confined to the session.
 */
final class SessionTables implements Destination {
  private final Database database;
  private final Session session;
  private final String schema;
  private final Map<String, DatabaseException> deniedTables = new HashMap<>();
  private final Map<List<String>, DatabaseException> deniedColumns = new HashMap<>();

  SessionTables(Database database, Session session) {
    this.database = database;
    this.session = session;
    this.schema = session.schema();
  }

  @Override
  public @Nullable TableDefinition table(String name) {
    requireName(name);
    TableDefinition found = find(name);
    if (found != null) {
      requireInsertPrivilege(found);
    } else if (deniedTables.get(name) instanceof DatabaseException reason) {
      throw reason;
    }
    return found;
  }

  private @Nullable TableDefinition find(String name) {
    return database.engine().catalog().table(qualified(name));
  }

  QualifiedName qualified(String table) {
    return new QualifiedName(schema, table);
  }

  /** Comes first, so that other refusals tell a role nothing about a table it may not write. */
  private void requireInsertPrivilege(TableDefinition table) {
    session.prepare(Statements.emptyInsert(table.name())).close();
  }

  /** Whether a table has been changed or dropped since its rows were read. */
  boolean hasChanged(TableRows rows) {
    TableDefinition current = find(rows.name());
    return current == null || !current.equals(rows.definition());
  }

  @Override
  public void requireCreatable(String table, String column) {
    requireName(column);
    if (deniedColumns.get(List.of(table, column)) instanceof DatabaseException reason) {
      throw reason;
    }
  }

  private static void requireName(String name) {
    if (name.length() > ParserFactory.MAX_IDENTIFIER_LENGTH) {
      throw new DatabaseException(
          SqlState.INVALID_NAME,
          "the name \"%.40s...\" has %s characters, and the limit is %s"
              .formatted(name, name.length(), ParserFactory.MAX_IDENTIFIER_LENGTH));
    }
  }

  @Override
  public ValueConversion conversion() {
    return database.values();
  }

  /**
   * Tries to create what some rows need, each statement in a transaction of its own.
   *
   * @return false if nothing was missing
   */
  boolean createMissing(TableRows rows) {
    List<TableShape.Column> missing =
        rows.filledColumns().stream()
            .filter(column -> !column.exists())
            .map(ColumnValues::column)
            .toList();
    if (missing.isEmpty()) {
      return false;
    }
    if (rows.definition() == null) {
      createTable(rows, missing);
    } else {
      addColumns(rows.name(), missing);
    }
    return true;
  }

  /** If the columns fail together, the next round adds them one by one and finds the bad one. */
  private void createTable(TableRows rows, List<TableShape.Column> columns) {
    QualifiedName name = qualified(rows.name());
    if (define(Statements.createTable(name, rows.shape(), columns)) == null) {
      return;
    }
    DatabaseException failure = define(Statements.createTable(name, rows.shape(), List.of()));
    if (failure != null && (failure.state() != SqlState.DUPLICATE_TABLE || isNoTable(name))) {
      deniedTables.put(rows.name(), failure);
    }
  }

  /** A table that another request has just created may not have reached this node yet. */
  private boolean isNoTable(QualifiedName name) {
    Catalog catalog = database.engine().catalog();
    return catalog.view(name) != null
        || catalog.sequence(name) != null
        || catalog.type(name) != null
        || catalog.graph(name) != null
        || catalog.index(name) != null
        || catalog.vectorIndex(name) != null
        || catalog.textIndex(name) != null
        || catalog.tables().values().stream()
            .filter(table -> table.name().schema().equals(schema))
            .anyMatch(table -> catalog.hasIndex(table, name.name()));
  }

  private void addColumns(String table, List<TableShape.Column> columns) {
    if (columns.size() > 1 && define(Statements.addColumns(qualified(table), columns)) == null) {
      return;
    }
    for (TableShape.Column column : columns) {
      if (define(Statements.addColumns(qualified(table), List.of(column)))
              instanceof DatabaseException failure
          && failure.state() != SqlState.UNDEFINED_TABLE) {
        deniedColumns.put(
            List.of(table, column.name()),
            new DatabaseException(
                failure.state(),
                "column \"%s\" cannot be added to \"%s\": %s"
                    .formatted(column.name(), table, failure.getMessage()),
                failure));
      }
    }
  }

  /** Runs a statement, and returns why it was refused, or null. */
  private @Nullable DatabaseException define(String sql) {
    try (PreparedStatement statement = session.prepareOnce(sql);
        Result _ = statement.execute(List.of(), 0, 0)) {
      return null;
    } catch (DatabaseException failure) {
      return Failures.ofPoints(failure);
    }
  }

  /** On a follower, a query waits until the changes that the session has forwarded are applied. */
  void awaitChanges() {
    define("SELECT 1");
  }
}
