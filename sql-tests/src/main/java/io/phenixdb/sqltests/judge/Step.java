package io.phenixdb.sqltests.judge;

import io.phenixdb.sqltests.generator.Sql;
import java.util.List;

/** A statement of a trial. */
sealed interface Step {
  Sql sql();

  /** A statement that must only not fail with an internal error. */
  record Command(Sql sql) implements Step {}

  /** A query that runs in several ways. */
  record Query(Sql sql, List<Way> ways) implements Step {}

  /** A modification that runs in several ways and is rolled back. A kept one then runs again. */
  record Change(Sql sql, List<Way> ways, boolean kept) implements Step {}
}
