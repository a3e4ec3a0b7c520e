package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.SQLException;
import java.sql.Savepoint;
import org.jspecify.annotations.Nullable;

/** The savepoints of a connection. Confined to its thread. */
final class Savepoints {
  private static final String INVALID = "3B001";

  private final PhenixConnection connection;
  private int count;

  Savepoints(PhenixConnection connection) {
    this.connection = connection;
  }

  /** Sets a savepoint. One without a name has an id. */
  Savepoint set(@Nullable String name) throws SQLException {
    if (name != null && name.isBlank()) {
      throw SqlErrors.of("42602", "a savepoint needs a name");
    }
    connection.requireTransaction("a savepoint");
    Handle savepoint = new Handle(++count, name);
    connection.run("SAVEPOINT " + savepoint.quoted());
    return savepoint;
  }

  void rollBackTo(Savepoint savepoint) throws SQLException {
    connection.requireTransaction("rollback to a savepoint");
    connection.run("ROLLBACK TO SAVEPOINT " + own(savepoint).quoted());
  }

  /** A later use fails in the driver and so aborts no transaction. */
  void release(Savepoint savepoint) throws SQLException {
    connection.requireTransaction("release of a savepoint");
    Handle handle = own(savepoint);
    connection.run("RELEASE SAVEPOINT " + handle.quoted());
    handle.invalid = true;
  }

  private static Handle own(Savepoint savepoint) throws SQLException {
    if (!(savepoint instanceof Handle handle)) {
      throw SqlErrors.of(INVALID, "the savepoint is another driver's");
    }
    handle.requireValid();
    return handle;
  }

  private static final class Handle implements Savepoint {
    private final int id;
    private final @Nullable String name;
    private boolean invalid;

    Handle(int id, @Nullable String name) {
      this.id = id;
      this.name = name;
    }

    String quoted() {
      return '"' + (name == null ? "jdbc_savepoint_" + id : name.replace("\"", "\"\"")) + '"';
    }

    void requireValid() throws SQLException {
      if (invalid) {
        throw SqlErrors.of(INVALID, "savepoint " + quoted() + " was released");
      }
    }

    @Override
    public int getSavepointId() throws SQLException {
      requireValid();
      if (name != null) {
        throw SqlErrors.of(INVALID, "savepoint '" + name + "' has a name, no id");
      }
      return id;
    }

    @Override
    public String getSavepointName() throws SQLException {
      requireValid();
      if (name == null) {
        throw SqlErrors.of(INVALID, "savepoint " + id + " has an id, no name");
      }
      return name;
    }
  }
}
