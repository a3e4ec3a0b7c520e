package io.phenixdb.tests.program;

import io.phenixdb.tests.script.Databases;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Arrays;

/**
 * Makes PostgreSQL scan its tables shard by shard. A physical order cannot do that for the rows
 * that a statement writes and its triggers scan. So a policy that every row meets leads all scans
 * through an index over the shard of the key.
 */
final class ShardOrder {
  /** Most keys of programs are at most so far from 0. */
  private static final int REACH = 200;

  /** The whole row in the index gives each version an entry, so ties are in the order of writes. */
  private static final String PREPARATION =
      """
      DO $$ DECLARE
        place text := $e$coalesce(('%s'::int[])[id + %s], 0)$e$;
        each record;
      BEGIN
        FOR each IN SELECT relname, relkind FROM pg_class
            WHERE relnamespace = 'public'::regnamespace AND relname ~ '^(t\\d|low|high|heir)$' LOOP
          EXECUTE format('ALTER TABLE %%I ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY; '
            'CREATE POLICY ordered ON %%1$I USING (%%s >= 0)', each.relname, place);
          IF each.relkind = 'r' THEN
            EXECUTE format('CREATE INDEX ON %%I ((%%s), (%%1$I IS NULL))', each.relname, place);
          END IF;
        END LOOP;
      END $$;
      ALTER ROLE CURRENT_USER NOSUPERUSER;
      SET LOCAL enable_seqscan = off; SET LOCAL enable_indexscan = on
      """;

  private ShardOrder() {}

  /** The statements that have this effect until they are rolled back. */
  static String preparation() throws Exception {
    int[] places = new int[2 * REACH + 1];
    try (Databases database = Databases.open(Databases.Way.SHARDED, "order");
        Connection connection = database.connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (id int PRIMARY KEY)");
      statement.execute("INSERT INTO t SELECT generate_series(-%s, %1$s)".formatted(REACH));
      try (ResultSet rows = statement.executeQuery("SELECT id, SHARD_OF(t) FROM t")) {
        while (rows.next()) {
          places[rows.getInt(1) + REACH] = rows.getInt(2);
        }
      }
    }
    return PREPARATION.formatted(
        Arrays.toString(places).replace('[', '{').replace(']', '}'), REACH + 1);
  }
}
