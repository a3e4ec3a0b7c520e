package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.transaction.BranchOperations.Actions;
import io.phenixdb.storage.transaction.BranchOperations.Release;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** The referential actions and constraint checks at the end of a statement on several shards. */
record StatementChecks(Branches branches) {
  /** Completes a statement that began at some positions of the branches, by their shards. */
  void complete(int[] start) {
    applyActions(start.clone(), _ -> Transaction.LATEST);
    for (Branch branch : branches.begun()) {
      if (hasWork(branch, start)) {
        branches.on(branch.shard()).operations().checkRows(start[branch.shard()]);
      }
    }
  }

  void checkForeignKeys(int[] from, int[] to, Transaction.Due due) {
    for (Branch branch : branches.begun()) {
      int shard = branch.shard();
      if (branch.status().constrained() && from[shard] < to[shard]) {
        branches.on(shard).transaction().checkForeignKeys(from[shard], to[shard], due);
      }
    }
  }

  private static boolean hasWork(Branch branch, int[] done) {
    Branch.Status status = branch.status();
    return status.constrained() && status.position() > done[branch.shard()];
  }

  private record Part(Branch branch, Release release) {}

  /**
   * An action may end rows on any shard, so it repeats until no branch has new operations.
   *
   * @param end gives the position on a shard at which to stop
   */
  void applyActions(int[] done, IntUnaryOperator end) {
    if (!branches.settings().foreignKeys()) {
      return;
    }
    for (List<Part> parts = nextRelease(done, end);
        !parts.isEmpty();
        parts = nextRelease(done, end)) {
      TableDefinition parent =
          requireNonNull(branches.catalog().table(parts.getFirst().release().tableId()));
      int foreignKeys = KeyReference.to(branches.catalog(), parent).size();
      for (int key = 0; key < foreignKeys; key++) {
        applyActions(parts, key);
      }
    }
  }

  /**
   * An action may give rows the old key of another parent, so all referring rows are found first.
   */
  private static void applyActions(List<Part> parts, int foreignKey) {
    List<Actions> found =
        parts.stream()
            .map(part -> part.branch().operations().actions(part.release().position(), foreignKey))
            .filter(Actions::find)
            .toList();
    found.forEach(Actions::run);
  }

  /** The next release of any branch. For an update, also its parts on the other shards. */
  private List<Part> nextRelease(int[] done, IntUnaryOperator end) {
    List<Part> parts = new ArrayList<>();
    for (Branch branch : branches.begun()) {
      if (hasWork(branch, done)
          && branches.on(branch.shard()).operations().nextRelease(done[branch.shard()])
              instanceof Release next
          && next.position() < end.applyAsInt(branch.shard())
          && (parts.isEmpty() || isOneUpdate(parts.getFirst().release(), next))) {
        parts.add(new Part(branch, next));
        done[branch.shard()] = next.position() + 1;
      }
    }
    return parts;
  }

  private boolean isOneUpdate(Release first, Release other) {
    return first.update()
        && other.update()
        && first.tableId() == other.tableId()
        && branches.catalog().sharding().isPartitioned(first.tableId());
  }
}
