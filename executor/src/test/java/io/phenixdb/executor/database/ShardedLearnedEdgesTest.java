package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.run;

import io.phenixdb.executor.session.Session;
import org.junit.jupiter.api.Tag;

/** A graph learns the same from distributed tables as from others. */
@Tag("long")
class ShardedLearnedEdgesTest extends LearnedEdgesTest {
  @Override
  void prepare(Session first) {
    run(first, "ALTER DATABASE ADD SHARDS 4");
    run(first, "ALTER SYSTEM SET distribute_new_tables = on");
  }
}
