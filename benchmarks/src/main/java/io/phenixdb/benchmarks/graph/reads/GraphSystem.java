package io.phenixdb.benchmarks.graph.reads;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** A database that runs a {@link Workload}. Confined to one thread. */
interface GraphSystem extends AutoCloseable {

  /** A prepared query. It lives as long as its system. */
  @FunctionalInterface
  interface Prepared {
    /** The rows, each as the texts of its values. */
    List<String> rows(Map<String, Object> parameters) throws SQLException;
  }

  String name();

  /** Creates the tables, and fills them from the files of {@link CsvTables}. */
  void load(Workload workload, Path folder) throws SQLException, IOException;

  Prepared prepare(Workload.Query query) throws SQLException;

  @Override
  void close() throws SQLException;
}
