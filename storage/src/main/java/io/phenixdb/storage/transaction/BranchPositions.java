package io.phenixdb.storage.transaction;

import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The write positions of a transaction's branches, by their sum. Branches only grow between
 * rollbacks, so the sum is unique. Confined to the transaction's thread.
 */
final class BranchPositions {
  private final NavigableMap<Integer, int[]> bySum = new TreeMap<>();

  /** Notes the present positions of branches in the order of their shards, and returns the sum. */
  int mark(List<Branch> branches) {
    int[] positions = new int[branches.isEmpty() ? 0 : branches.getLast().shard() + 1];
    int sum = 0;
    for (Branch branch : branches) {
      positions[branch.shard()] = branch.status().position();
      sum += positions[branch.shard()];
    }
    bySum.put(sum, positions);
    return sum;
  }

  /** The position on each of some shards at a mark. */
  int[] at(int sum, int shards) {
    int[] positions = sum == 0 ? new int[0] : bySum.get(sum);
    if (positions == null) {
      throw new IllegalArgumentException("the transaction was never at position " + sum);
    }
    return Arrays.copyOf(positions, shards);
  }

  void forgetAfter(int sum) {
    bySum.tailMap(sum, false).clear();
  }

  void clear() {
    bySum.clear();
  }
}
