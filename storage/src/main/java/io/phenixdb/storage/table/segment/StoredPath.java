package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * A path of a JSONB column that a segment keeps in two further columns: its values and their forms.
 * A block has the path unless all of its forms are NULL.
 *
 * @param columnId of the documents
 * @param number its position among the paths of the segment
 */
public record StoredPath(int columnId, List<String> names, int number) {

  /** The id of the column of values, which is beyond those of any table. */
  public int valuesId() {
    return Integer.MAX_VALUE - 2 * number;
  }

  /** The id of the column of forms. */
  public int formsId() {
    return valuesId() - 1;
  }

  /** Writes the paths of a footer; nothing if there are none. */
  static void write(List<StoredPath> paths, ByteWriter out) {
    for (StoredPath path : paths) {
      out.putInt(path.columnId);
      out.putVarLong(path.names.size());
      path.names.forEach(out::putString);
    }
  }

  /** Reads the paths that fill the rest of a footer. Their columns are its last ones. */
  static List<StoredPath> read(ByteReader in, List<SegmentFooter.SegmentColumn> columns) {
    List<StoredPath> paths = new ArrayList<>();
    while (in.remaining() > 0) {
      int columnId = in.getInt();
      List<String> names = new ArrayList<>();
      for (int left = in.getCount(1); left > 0; left--) {
        names.add(in.getString());
      }
      paths.add(new StoredPath(columnId, List.copyOf(names), paths.size()));
    }
    int position = columns.size() - 2 * paths.size();
    for (StoredPath path : paths) {
      if (position < 0
          || columns.get(position++).id() != path.valuesId()
          || columns.get(position++).id() != path.formsId()) {
        throw in.corrupt("the path " + path.names + " without its columns");
      }
    }
    return paths;
  }
}
