package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.column.json.PathRange;
import java.util.List;
import java.util.Set;

/**
 * The paths that the caller of a scan reads in a JSONB column. It is a hint. A block that has them
 * as columns returns them as the {@code parts} of the documents, and any other block ignores it.
 *
 * @param position of the column among those of the scan
 * @param whole whether the documents themselves are read too. If not, the scan may reduce them to
 *     the paths.
 * @param paths names of members, from the outermost object inwards
 * @param ranges conjunction of ranges for skipping blocks
 */
public record PathRequest(
    int position, boolean whole, Set<List<String>> paths, List<PathRange> ranges) {
  public PathRequest {
    paths = Set.copyOf(paths);
    ranges = List.copyOf(ranges);
  }
}
