package io.phenixdb.benchmarks.adaptive;

import io.phenixdb.benchmarks.adaptive.Walks.Walk;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.sql.DataSource;

/**
 * How often the next click is among five suggested links, when fifty users share ten pooled
 * connections. The alternative is a count of clicks that the application keeps.
 */
public final class NextClickBenchmark implements Benchmark {
  private static final int USERS = 50;
  private static final int CONNECTIONS = 10;

  @Override
  public String name() {
    return "next-click";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws IOException, SQLException {
    Walks walks = Walks.of(bench);
    try (Site site = new Site(walks, "PROBABILITY")) {
      return new Visits(walks, site).through(site.pool(CONNECTIONS));
    }
  }

  /** A user on the way. */
  private static final class User {
    private final int walk;
    private int step;

    User(int walk) {
      this.walk = walk;
    }
  }

  /** One replay of all walks. */
  private static final class Visits {
    private final Walks walks;
    private final Site site;
    private final List<User> users = new ArrayList<>();
    private final Map<List<Integer>, Integer> counts = new HashMap<>();
    private int begun;
    private int judged;
    private int untrained;
    private int counted;
    private int learned;

    Visits(Walks walks, Site site) {
      this.walks = walks;
      this.site = site;
    }

    /** Ten users at a time, chosen at random, each take a connection for one page. */
    List<Measurement> through(DataSource pool) throws SQLException {
      Random random = new Random(1);
      for (admit(); !users.isEmpty(); admit()) {
        Collections.shuffle(users, random);
        List<Connection> taken = new ArrayList<>();
        for (User user : users.subList(0, Math.min(CONNECTIONS, users.size()))) {
          taken.add(pool.getConnection());
          showPage(taken.getLast(), user);
        }
        for (Connection connection : taken) {
          connection.close();
        }
        users.removeIf(user -> user.step == walks.walks().get(user.walk).pages().length);
      }
      String name = "next click among five";
      return List.of(
          Measurement.single(name, "no learning", percent(untrained), "%"),
          Measurement.single(name, "plain counts", percent(counted), "%"),
          Measurement.single(name, "PhenixDB", percent(learned), "%")
              .withGoal(Goal.atLeast(percent(counted) - 1)));
    }

    private double percent(int right) {
      return 100.0 * right / judged;
    }

    private void admit() {
      while (users.size() < USERS && begun < walks.walks().size()) {
        site.reach(walks.walks().get(begun));
        users.add(new User(begun++));
        if (begun % Site.WALKS_PER_TURN == 0) {
          site.learn();
        }
      }
    }

    private void showPage(Connection connection, User user) throws SQLException {
      Walk walk = walks.walks().get(user.walk);
      int page = walk.pages()[user.step];
      var _ = Site.query(connection, Site.CONTEXT, "visit " + user.walk);
      if (walk.clicks().get(user.step)) {
        int from = walk.pages()[user.step - 1];
        if (walks.isJudged(user.walk)) {
          judged++;
          learned += Site.query(connection, Site.SUGGESTIONS, from).contains(page) ? 1 : 0;
          counted += isSuggested(from, page, counts) ? 1 : 0;
          untrained += isSuggested(from, page, Map.of()) ? 1 : 0;
        }
        counts.merge(List.of(from, page), 1, Integer::sum);
      }
      var _ = Site.query(connection, Site.PAGE, page);
      connection.commit();
      user.step++;
    }

    private boolean isSuggested(int from, int page, Map<List<Integer>, Integer> clicks) {
      return Arrays.stream(walks.links()[from])
          .boxed()
          .sorted(Comparator.comparing(to -> -clicks.getOrDefault(List.of(from, to), 0)))
          .limit(5)
          .anyMatch(to -> to == page);
    }
  }
}
