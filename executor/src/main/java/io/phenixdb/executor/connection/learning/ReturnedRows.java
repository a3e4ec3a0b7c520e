package io.phenixdb.executor.connection.learning;

import io.phenixdb.planner.plan.command.TracedQuery;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The vertices that one execution of a {@link TracedPlan} returns. Confined to the session. */
public final class ReturnedRows {
  /** A query that returns more rows loads data, and shows no interest in any one of them. */
  private static final int MAX_ROWS = 256;

  /** A longer key is not remembered, which bounds the memory of contexts. */
  private static final int MAX_KEY_BYTES = 512;

  private final TracedPlan plan;
  private final BiConsumer<PropertyGraphDefinition, List<Vertex>> learner;
  private final List<List<Vertex>> bySource = new ArrayList<>();
  private long rows;
  private boolean ended;

  ReturnedRows(TracedPlan plan, BiConsumer<PropertyGraphDefinition, List<Vertex>> learner) {
    this.plan = plan;
    this.learner = learner;
    plan.sources().forEach(_ -> bySource.add(new ArrayList<>()));
  }

  /** Notes the vertices of some rows, and returns the columns that the client has asked for. */
  public Batch take(Batch traced) {
    rows += traced.size();
    for (int i = 0; !ended && rows <= MAX_ROWS && i < bySource.size(); i++) {
      TracedQuery.Source source = plan.sources().get(i);
      for (int row = 0; row < traced.size(); row++) {
        if (key(traced, source.key(), row) instanceof Batch key) {
          bySource.get(i).add(new Vertex(source.vertexTable(), key));
        }
      }
    }
    ColumnVector[] columns = new ColumnVector[plan.width()];
    Arrays.setAll(columns, traced::column);
    return Batch.of(traced.size(), columns);
  }

  /** A copy, which does not keep the batch alive. */
  private static @Nullable Batch key(Batch rows, List<Integer> positions, int row) {
    ColumnVector[] key = new ColumnVector[positions.size()];
    for (int i = 0; i < key.length; i++) {
      ColumnVector column = rows.column(positions.get(i));
      if (column.isNull(row)
          || (column instanceof BytesColumn bytes && bytes.length(row) > MAX_KEY_BYTES)) {
        return null;
      }
      ColumnBuilder copy = new ColumnBuilder(column.type(), 1);
      copy.appendFrom(column, row);
      key[i] = copy.build();
    }
    return Batch.of(1, key);
  }

  /** Learns from the rows so far, and from no later ones. The statement still has its snapshot. */
  public void end() {
    if (ended) {
      return;
    }
    ended = true;
    List<TracedQuery.Source> sources = plan.sources();
    for (int i = 0; rows <= MAX_ROWS && i < sources.size(); i++) {
      List<Vertex> vertices = bySource.get(i);
      for (int later = i + 1; later < sources.size(); later++) {
        if (sources.get(later).graph().id() == sources.get(i).graph().id()) {
          vertices.addAll(bySource.get(later));
          bySource.get(later).clear();
        }
      }
      if (!vertices.isEmpty()) {
        learner.accept(sources.get(i).graph(), vertices);
      }
    }
  }
}
