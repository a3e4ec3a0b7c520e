package io.phenixdb.storage.database.learning;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.learned.EdgeCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Runs the learner's transactions on one edge table. They never wait for another transaction. */
record LearnerWrites(
    EdgeLearner.Transactions transactions, PropertyGraphDefinition graph, int edgeTable) {
  private static final int ITEMS_AT_ONCE = 2048;

  /** One transaction, with the graph as it sees it. */
  record Turn(Transaction transaction, PropertyGraphDefinition graph, int edgeTable) {
    EdgeCounts counts() {
      return new EdgeCounts(transaction, graph, edgeTable);
    }

    LearnedEdges learned(long atMillis) {
      return transaction.read(graph).learnedEdges(edgeTable, atMillis);
    }
  }

  /** Reads in one transaction, unless the graph has been replaced. */
  void read(Consumer<Turn> work) {
    run(true, work);
  }

  /**
   * Writes some items. A transaction that meets a conflict or a constraint is split, so that one
   * item holds back no other.
   *
   * @return the items that could not be written
   */
  <T> List<T> write(List<T> items, BiConsumer<Turn, List<T>> work) {
    if (items.isEmpty()) {
      return List.of();
    }
    if (items.size() <= ITEMS_AT_ONCE) {
      try {
        run(false, turn -> work.accept(turn, items));
        return List.of();
      } catch (DatabaseException e) {
        if (!e.code().startsWith("40")
            && !e.code().startsWith("23")
            && !e.code().startsWith("22")) {
          throw e;
        } else if (items.size() == 1) {
          return items;
        }
      }
    }
    int half = items.size() / 2;
    List<T> failed = new ArrayList<>(write(items.subList(0, half), work));
    failed.addAll(write(items.subList(half, items.size()), work));
    return failed;
  }

  private void run(boolean readOnly, Consumer<Turn> work) {
    try (Transaction transaction = transactions.begin(readOnly)) {
      transaction.setCaller(
          new Object(),
          _ -> {
            throw busy();
          },
          false);
      transaction.catalog().graphs().values().stream()
          .filter(current -> current.id() == graph.id())
          .forEach(current -> work.accept(new Turn(transaction, current, edgeTable)));
      transaction.commit();
    }
  }

  /** The error that gives a transaction up because another one has a lock. */
  static DatabaseException busy() {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE, "another transaction has the edge");
  }
}
