package io.phenixdb.sqltests.anchored;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.sqltests.reference.Outcome;
import io.phenixdb.storage.column.batch.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Generated queries with an anchored end give the right answers, and 99 % of them read at most ten
 * times the elements that a traversal from their best end meets, plus one batch. Reads are the rows
 * and edges that EXPLAIN ANALYZE reports. The system property {@code phenix.test.seed} gives other
 * queries.
 */
@Tag("long")
class AnchoredQueriesTest {
  private static final int QUERIES = 200 * Integer.getInteger("phenix.test.scale", 1);
  private static final Pattern READ = Pattern.compile("(?:HOT|WARM|COLD|edges): (\\d+) ");

  @Test
  void anchoredQueriesReadLittleMoreThanATraversalFromTheirBestEnd() {
    long firstSeed = Long.getLong("phenix.test.seed", 0);
    AnchoredGraph graph = new AnchoredGraph(20_000);
    List<String> costly = new ArrayList<>();
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      graph.statements().forEach(statement -> rows(session, statement));
      for (long seed = firstSeed; seed < firstSeed + QUERIES; seed++) {
        AnchoredQuery query = new AnchoredQuery(new SplittableRandom(seed), graph);
        rows(session, query.isUnderPolicy() ? "SET ROLE reader" : "RESET ROLE");
        String sql = query.sql();
        String name = "seed " + seed + (query.isUnderPolicy() ? " under the policy: " : ": ") + sql;
        assertEquals(
            query.answer(), Long.parseLong(rows(session, sql).getFirst().getFirst()), name);
        long reads = reads(session, sql);
        if (reads > 10 * query.elementsMet() + Batch.TARGET_ROWS) {
          costly.add(reads + " for " + query.elementsMet() + ", " + name);
        }
      }
    }
    System.out.println(costly.size() + " of " + QUERIES + " queries read too much: " + costly);
    assertTrue(costly.size() <= QUERIES / 100, String.join("\n", costly));
  }

  private static List<List<String>> rows(Session session, String sql) {
    Outcome outcome = Outcome.of(() -> session.prepare(sql).execute(List.of(), 0, 0));
    assertEquals("", outcome.error(), sql);
    return outcome.rows();
  }

  private static long reads(Session session, String sql) {
    long reads = 0;
    for (List<String> line : rows(session, "EXPLAIN ANALYZE " + sql)) {
      for (Matcher count = READ.matcher(line.getFirst()); count.find(); ) {
        reads += Long.parseLong(count.group(1));
      }
    }
    assertTrue(reads > 0, sql);
    return reads;
  }
}
