package io.phenixdb.sqltests.random;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One query, planned once in each way and asked again whenever the rows are others. Confined to one
 * thread.
 */
final class RandomTest implements AutoCloseable {
  private static final String WITHOUT_REWRITES = "without rewrites";

  /**
   * H2 says so when it cannot convert a number to the type of the indexed column that the number is
   * compared with; they are just not equal. An overflow in a computation is 22003.
   */
  private static final String H2_NO_SUCH_KEY = "22004";

  private final RandomQuery query;
  private final Connection connection;
  private final PreparedQuestion oracle;
  private final Map<String, PreparedQuestion> variants = new LinkedHashMap<>();

  /** Whether the oracle has taken too long once: the next rows would keep it as long. */
  private boolean tooSlow;

  /**
   * Prepares the query everywhere.
   *
   * @param parameters whether to ask it with parameters too
   */
  RandomTest(RandomQuery query, RandomDatabases databases, boolean parameters) {
    this.query = query;
    this.connection = databases.indexed();
    boolean partitioned = query.oracle() == RandomQuery.Oracle.PARTITIONS;
    this.oracle =
        new PreparedQuestion(
            partitioned ? connection : databases.other(), query.other(), List.of());
    if (!partitioned) {
      variant("without indexes", databases.plain(), query.sql(), List.of());
      variant(WITHOUT_REWRITES, databases.unwritten(), query.sql(), List.of());
    }
    variant("on four shards", databases.sharded(), query.sql(), List.of());
    RandomQuery.WithParameters parametrized = query.withParameters();
    if (parameters && !parametrized.values().isEmpty()) {
      String name = "with parameters " + parametrized.values() + " in " + parametrized.sql();
      variant(name, connection, parametrized.sql(), parametrized.values());
    }
  }

  private void variant(String name, Connection database, String sql, List<Integer> parameters) {
    variants.put(name, new PreparedQuestion(database, sql, parameters));
  }

  /** An answer that is not the one of an oracle. */
  record Difference(String oracle, String description) {
    /** Whether both are wrong rows, or the same error, by the same oracle. */
    boolean isLike(Difference other) {
      return oracle.equals(other.oracle) && kind().equals(other.kind());
    }

    private String kind() {
      return description.startsWith("error")
          ? description.substring(0, Math.min(60, description.length()))
          : "rows";
    }
  }

  /**
   * What came of one set of rows.
   *
   * @param compared answers that were compared with the query's own
   * @param refused whether the main oracle had no answer
   */
  record Result(int compared, boolean refused, List<Difference> differences) {
    Result {
      differences = List.copyOf(differences);
    }
  }

  RandomQuery query() {
    return query;
  }

  Result run() {
    if (tooSlow) {
      return new Result(0, true, List.of());
    }
    Answer found = found();
    List<Difference> differences = new ArrayList<>();
    int compared = 0;
    Answer expected = oracle.answer();
    if (expected.isTimeout()) {
      tooSlow = true;
      return new Result(0, true, List.of());
    }
    boolean refused = found.isTooLong() || isOwnFault(expected);
    if (!refused) {
      compared++;
      add(differences, query.oracle().title(), found.differenceFrom(expected));
    } else if (found.isInternalError()) {
      add(differences, "internal error", found.error());
    }
    for (Map.Entry<String, PreparedQuestion> variant : variants.entrySet()) {
      Answer answer = variant.getValue().answer();
      // Not every query can be decorrelated as it stands.
      boolean unplanned = variant.getKey().equals(WITHOUT_REWRITES) && answer.isInternalError();
      // A busy machine is no wrong answer; the query itself may not take too long, though.
      boolean late = answer.isTimeout() && !found.isTimeout();
      if (!unplanned && !late && !found.isTooLong()) {
        compared++;
        add(differences, variant.getKey(), found.differenceFrom(answer));
      }
    }
    return new Result(compared, refused, differences);
  }

  /** Whether the main oracle has no answer to a query that may have one. */
  private boolean isOwnFault(Answer expected) {
    String error = expected.error();
    return error != null
        && (!expected.isDataError()
            || (query.oracle() == RandomQuery.Oracle.H2 && error.startsWith(H2_NO_SUCH_KEY)));
  }

  private Answer found() {
    try (Statement statement = connection.createStatement()) {
      return Answer.of(() -> statement.executeQuery(query.sql()));
    } catch (SQLException e) {
      return Answer.failed(e);
    }
  }

  private static void add(
      List<Difference> differences, String oracle, @Nullable String description) {
    if (description != null) {
      differences.add(new Difference(oracle, description));
    }
  }

  @Override
  public void close() {
    oracle.close();
    variants.values().forEach(PreparedQuestion::close);
  }
}
