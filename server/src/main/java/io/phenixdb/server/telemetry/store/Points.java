package io.phenixdb.server.telemetry.store;

import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The content of a request: rows for its tables, and the parts that were refused. Tables are
 * written in the order of their first use. Confined to one thread.
 */
public final class Points {
  private static final int TABLE_BYTES = 1024;

  private final Destination destination;
  private final MemoryBudget budget;
  private final Map<String, TableRows> tables = new LinkedHashMap<>();
  private final Map<String, DatabaseException> closedTables = new HashMap<>();
  private final Refusals refusals = new Refusals();
  private final Set<String> omissions = new LinkedHashSet<>();

  /** Reads a request. It is called again when tables have changed, and reads the same values. */
  @FunctionalInterface
  public interface Reader {
    /** Adds every part of the request as rows, or refuses it. */
    void read(Points points);
  }

  Points(Destination destination, MemoryBudget budget) {
    this.destination = destination;
    this.budget = budget;
  }

  /**
   * The rows for a table.
   *
   * @param shape what the table is created with if it does not exist
   * @throws DatabaseException if the table cannot take them
   */
  public TableRows table(String name, TableShape shape) {
    if (closedTables.get(name) instanceof DatabaseException reason) {
      throw reason;
    }
    try {
      return tables.computeIfAbsent(
          name,
          _ -> {
            budget.charge(TABLE_BYTES);
            return new TableRows(destination, budget, name, shape);
          });
    } catch (DatabaseException reason) {
      closedTables.put(name, reason);
      throw reason;
    }
  }

  /**
   * Notes that a part of the request is not stored. Rows that it has already added are skipped.
   *
   * @throws DatabaseException if the reason concerns the whole request
   */
  public void refuse(int part, DatabaseException reason) {
    budget.require();
    refusals.add(part, Failures.ofPoints(reason));
  }

  /**
   * Notes a kind of attachment, such as "exemplars", that is left out of points that are stored.
   */
  public void omit(String what) {
    omissions.add(what);
  }

  /** Counts memory that the reader keeps, and raises 54000 if the request needs too much. */
  public void charge(long bytes) {
    budget.charge(bytes);
  }

  /** The tables that have rows. */
  List<TableRows> tables() {
    List<TableRows> filled = new ArrayList<>(tables.values());
    filled.removeIf(table -> table.size() == 0);
    return filled;
  }

  Refusals refusals() {
    return refusals;
  }

  List<String> omissions() {
    return List.copyOf(omissions);
  }
}
