package io.phenixdb.migration.source;

import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.Table;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** A database that is migrated. It opens a connection for each call, and is thread-safe. */
public interface Source {

  /** The product and the database, without credentials. It is the same in each run. */
  String identity() throws SQLException;

  /** Reads the catalog. */
  Schema schema() throws SQLException;

  /**
   * Opens a consistent view of the tables.
   *
   * @param readers how many threads would like to read it
   * @param positioned whether the snapshot needs its position in the change log
   */
  Snapshot snapshot(List<Table> tables, int readers, boolean positioned) throws SQLException;

  /** The tables that a snapshot with a position has to lock until they are read. */
  default List<Table> withoutSnapshots(List<Table> tables) throws SQLException {
    return List.of();
  }

  /** The current states of sequences, in their order. */
  List<Sequence.State> states(List<Sequence> sequences) throws SQLException;

  /** Why the changes of these tables cannot be followed, or nothing if they can. */
  Optional<String> followObstacle(List<Table> tables) throws SQLException;

  /** Why a cutover is not possible although the tables can be followed, or nothing. */
  Optional<String> cutoverObstacle(List<Table> tables) throws SQLException;

  /** What a followed migration of these tables changes on the source, for the plan. */
  List<String> effects(List<Table> tables) throws SQLException;

  /** The change log for the migration with this name, if there is no obstacle. */
  ChangeLog changeLog(String migration, List<Table> tables);

  /** The way to write to the source after a cutover, if there is no obstacle. */
  Standby standby(String migration, List<Table> tables);
}
