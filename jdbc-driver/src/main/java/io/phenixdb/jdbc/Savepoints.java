package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** The savepoints of a connection. Confined to its thread. */
final class Savepoints {
  private static final String INVALID = "3B001";

  private final PhenixConnection connection;
  private int count;

  /**
   * The numbers in the names of unnamed savepoints that were not released. A free number is used
   * again, so that the database finds the plans of the same few statements.
   */
  private final BitSet numbers = new BitSet();

  Savepoints(PhenixConnection connection) {
    this.connection = connection;
  }

  /** Sets a savepoint. One without a name has an id. */
  Savepoint set(@Nullable String name) throws SQLException {
    if (name != null && name.isBlank()) {
      throw SqlErrors.of("42602", "a savepoint needs a name");
    }
    connection.requireTransaction("a savepoint");
    Handle savepoint = new Handle(this, ++count, name, numbers.nextClearBit(1));
    connection.run("SAVEPOINT " + savepoint.quoted());
    numbers.set(savepoint.number, name == null);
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
    if (handle.name == null) {
      numbers.clear(handle.number);
    }
  }

  private Handle own(Savepoint savepoint) throws SQLException {
    if (!(savepoint instanceof Handle handle) || !handle.owner.equals(this)) {
      throw SqlErrors.of(INVALID, "the savepoint is another connection's");
    }
    handle.requireValid();
    return handle;
  }

  private static final class Handle implements Savepoint {
    private final Savepoints owner;
    private final int id;
    private final @Nullable String name;
    private final int number;
    private boolean invalid;

    Handle(Savepoints owner, int id, @Nullable String name, int number) {
      this.owner = owner;
      this.number = number;
      this.id = id;
      this.name = name;
    }

    String quoted() {
      return '"' + (name == null ? "jdbc_savepoint_" + number : name.replace("\"", "\"\"")) + '"';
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
