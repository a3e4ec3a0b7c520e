package io.phenixdb.documents;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Runs the calls of a store on connections, each in the caller's transaction or in its own. */
public interface Connections {
  /** What a call does with a connection, which it does not close. */
  @FunctionalInterface
  interface Work<T> {
    T run(Connection connection) throws SQLException;
  }

  /** What a call changes with a connection, which it neither commits nor closes. */
  @FunctionalInterface
  interface Change {
    void run(Connection connection) throws SQLException;
  }

  /** The connections of a data source. Those of Spring's proxy join its transactions. */
  static Connections of(DataSource source) {
    return SpringConnections.isProxy(source)
        ? new SpringConnections(source)
        : new SourceConnections(source);
  }

  <T> T read(Work<T> work) throws SQLException;

  /** Makes a change, which is committed on return unless it is part of the caller's transaction. */
  void write(Change change) throws SQLException;
}
