package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.server.postgres.Clients.Client;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Random interleavings of serializable transactions have the results of a serial order. */
@Tag("long")
@Timeout(300)
class SerialSchedulesTest {
  private static final int SESSIONS = 4;
  private static final int STEPS = 3;
  private static final int SCHEDULES = 600;

  /** The values that a transaction has read. It writes only its own row, so nobody waits. */
  private static final class History {
    final Map<Integer, Boolean> sawWritten = new HashMap<>();
    int steps;
    boolean wrote;
    boolean failed;
  }

  @Test
  void committedTransactionsHaveASerialOrder() {
    try (Clients clients = new Clients()) {
      List<Client> sessions = Stream.generate(clients::connect).limit(SESSIONS).toList();
      sessions
          .getFirst()
          .run(
              "CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t SELECT generate_series(0, 3), 0");
      for (int seed = 1; seed <= SCHEDULES; seed++) {
        List<History> all = play(sessions, seed);
        assertTrue(
            all.stream().allMatch(one -> one.wrote || !one.failed),
            "a reader failed, seed " + seed);
        assertTrue(hasOrder(all, Set.of()), "seed " + seed);
      }
    }
  }

  private static List<History> play(List<Client> sessions, int seed) {
    Random random = new Random(seed);
    List<History> all = Stream.generate(History::new).limit(SESSIONS).toList();
    List<Integer> turns =
        new ArrayList<>(IntStream.range(0, SESSIONS * STEPS).mapToObj(i -> i % SESSIONS).toList());
    Collections.shuffle(turns, random);
    sessions.forEach(session -> session.run("BEGIN ISOLATION LEVEL SERIALIZABLE"));
    for (int id : turns) {
      History own = all.get(id);
      Client session = sessions.get(id);
      String answer;
      if (!own.wrote && random.nextInt(3) == 0) {
        own.wrote = true;
        answer = session.ask("UPDATE t SET n = " + seed + " WHERE id = " + id);
      } else {
        int other = (id + 1 + random.nextInt(SESSIONS - 1)) % SESSIONS;
        answer = session.ask("SELECT n FROM t WHERE id = " + other);
        own.sawWritten.put(other, answer.equals(Integer.toString(seed)));
      }
      own.failed |= answer.startsWith("error");
      if (++own.steps == STEPS) {
        own.failed |= session.ask("COMMIT").startsWith("error");
      }
    }
    return all;
  }

  private static boolean hasOrder(List<History> all, Set<Integer> done) {
    for (int id = 0; id < SESSIONS; id++) {
      Set<Integer> more = new HashSet<>(done);
      if (more.add(id) && mayFollow(all.get(id), all, done) && hasOrder(all, more)) {
        return true;
      }
    }
    return done.size() == SESSIONS;
  }

  private static boolean mayFollow(History next, List<History> all, Set<Integer> done) {
    return next.failed
        || next.sawWritten.entrySet().stream()
            .allMatch(read -> {
              History owner = all.get(read.getKey());
              return read.getValue()
                  == (done.contains(read.getKey()) && owner.wrote && !owner.failed);
            });
  }
}
