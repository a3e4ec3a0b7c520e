package io.phenixdb.migration.destination;

import static java.util.Objects.requireNonNull;

import io.phenixdb.migration.model.Cascade;
import io.phenixdb.migration.model.Change;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values of a foreign key that the source holds equal to a referenced one, such as {@code
 * Kim} for {@code kim}. Only values without an identical parent row can be among them, so those and
 * the recently written ones are kept, by the source's collation keys. Confined to one thread.
 */
final class Spellings {
  /** After this many written values, the tables are read again. */
  private static final int MOST_WRITTEN = 100_000;

  private final Cascade cascade;
  private final ChangeApplier.Collator collator;
  private final String orphans;
  private final int[] positions;
  private final Set<Row> unsorted = new HashSet<>();
  private final Map<List<String>, Set<Row>> byKey = new HashMap<>();
  private boolean loaded;
  private int written;

  /** The spellings in a child table, whose parent is null if the target does not have it. */
  Spellings(Cascade cascade, Table child, @Nullable Table parent, ChangeApplier.Collator collator) {
    this.cascade = cascade;
    this.collator = collator;
    this.positions = child.positions(cascade.childColumns());
    String identical =
        IntStream.range(0, positions.length)
            .mapToObj(i ->
                "p.%s::text = c.%s::text"
                    .formatted(
                        SqlText.identifier(cascade.parentColumns().get(i)),
                        SqlText.identifier(cascade.childColumns().get(i))))
            .collect(Collectors.joining(" AND "));
    this.orphans =
        "SELECT DISTINCT %s FROM %s c"
                .formatted(SqlText.identifiers(cascade.childColumns()), child.target().sql())
            + (parent == null
                ? ""
                : " WHERE NOT EXISTS (SELECT 1 FROM %s p WHERE %s)"
                    .formatted(parent.target().sql(), identical));
  }

  /** Takes note of a change of any table. */
  void observe(Change change) {
    if (!loaded) {
      return;
    }
    Row added =
        switch (change) {
          case Change.Insert insert -> insert.row();
          case Change.Update update -> update.after();
          case Change.Delete _, Change.Truncate _ -> null;
        };
    boolean leavesOrphans =
        switch (change) {
          case Change.Insert _ -> false;
          case Change.Update update -> !update.cascades();
          case Change.Delete delete -> !delete.cascades();
          case Change.Truncate _ -> true;
        };
    if (added != null && change.table().source().equals(cascade.child())) {
      unsorted.add(added.select(positions));
      written++;
    }
    if (written > MOST_WRITTEN
        || (leavesOrphans && change.table().source().equals(cascade.parent()))) {
      unsorted.clear();
      byKey.clear();
      written = 0;
      loaded = false;
    }
  }

  /** All spellings of a value, with itself. The session must have no changes in buffers. */
  List<Row> of(Row value, SqlConnection session) throws SQLException {
    if (!loaded) {
      Target.read(session, orphans, unsorted::add);
      loaded = true;
    }
    List<Row> values =
        Stream.concat(Stream.of(value), unsorted.stream())
            .filter(row -> !row.values().contains(null))
            .toList();
    List<List<String>> keys = keys(values);
    for (int i = 0; i < values.size(); i++) {
      byKey.computeIfAbsent(keys.get(i), _ -> new HashSet<>()).add(values.get(i));
    }
    unsorted.clear();
    written++;
    return List.copyOf(requireNonNull(byKey.get(keys.getFirst())));
  }

  private List<List<String>> keys(List<Row> values) throws SQLException {
    List<List<String>> columns = new ArrayList<>();
    for (String collation : cascade.collations()) {
      int position = columns.size();
      List<String> texts = values.stream().map(row -> row.text(position)).toList();
      columns.add(collation.isEmpty() ? texts : collator.keys(collation, texts));
    }
    return IntStream.range(0, values.size())
        .mapToObj(i -> columns.stream().map(column -> column.get(i)).toList())
        .toList();
  }
}
