package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/**
 * The user's options for a migration.
 *
 * @param asText columns, as {@code table.column}, that store the source's text of their values
 * @param excluded tables and other objects to leave out, by the names that the plan shows
 * @param jobs connections that read the source at the same time
 * @param chunkRows the approximate number of rows that one transaction of the copy inserts
 * @param follow whether the source should keep its changes for the step follow
 * @param skipped positions in the log whose unknown events are ignored
 */
public record Options(
    Set<String> asText,
    Set<String> excluded,
    int jobs,
    long chunkRows,
    boolean follow,
    Set<String> skipped) {
  public Options {
    asText = Set.copyOf(asText);
    excluded = Set.copyOf(excluded);
    skipped = Set.copyOf(skipped);
  }

  /** These options with the choices that earlier steps have stored. */
  Options with(MigrationState state) throws SQLException {
    Set<String> allAsText = new TreeSet<>(asText);
    allAsText.addAll(state.notes(MigrationState.Note.AS_TEXT));
    Set<String> allExcluded = new TreeSet<>(excluded);
    allExcluded.addAll(state.notes(MigrationState.Note.EXCLUDED));
    return new Options(allAsText, allExcluded, jobs, chunkRows, follow, skipped);
  }

  Options excluding(Collection<String> names) {
    Set<String> all = new TreeSet<>(excluded);
    all.addAll(names);
    return new Options(asText, all, jobs, chunkRows, follow, skipped);
  }
}
