package io.phenixdb.executor.database;

import io.phenixdb.executor.session.Session;
import org.junit.jupiter.api.Tag;

/** The same holds for distributed tables. */
@Tag("long")
class ShardedImplicitUseTest extends ImplicitUseTest {
  @Override
  void prepare(Session first) {
    script(first, "ALTER DATABASE ADD SHARDS 4; ALTER SYSTEM SET distribute_new_tables = on");
  }
}
