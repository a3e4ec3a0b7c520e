package io.phenixdb.jdbc.program;

import io.phenixdb.jdbc.spi.Execution;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A text that the driver runs as one or more statements. Confined to its statement's thread. */
public interface Program {
  int parameterCount();

  /**
   * Runs it with the parameters that are set, by their indexes from 1. The rows of the results are
   * in memory.
   */
  List<Execution> run(Steps steps, Map<Integer, @Nullable Object> values) throws SQLException;
}
