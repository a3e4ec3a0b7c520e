package io.phenixdb.storage.column.json;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.batch.ValueParts;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * JSONB documents that are reduced to some paths. Each is an object with the values that the whole
 * document has at these paths, and with all objects that lead to them. Immutable.
 */
public final class ShreddedDocuments implements ValueParts {
  /** The order of names in JSONB. */
  private static final Comparator<String> NAME_ORDER =
      Comparator.comparingInt((String name) -> name.getBytes(StandardCharsets.UTF_8).length)
          .thenComparing(Comparator.naturalOrder());

  private final Map<List<String>, PathColumn> columns;
  private final long @Nullable [] nulls;
  private final int size;

  /** A member of every document: the values of a path, or an object of further members. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Member(byte[] prefix, @Nullable PathColumn values, List<Member> members) {}

  /**
   * Documents.
   *
   * @param columns by their paths, none of which is a prefix of another
   * @param nulls the documents that are NULL
   */
  public ShreddedDocuments(
      Map<List<String>, PathColumn> columns, long @Nullable [] nulls, int size) {
    this.columns = columns;
    this.nulls = nulls;
    this.size = size;
  }

  /** The frequent paths of some documents. */
  public static ShreddedDocuments of(BytesColumn documents) {
    Map<List<String>, PathColumn> columns = new HashMap<>();
    for (Shredder.Shredded path : Shredder.shred(documents)) {
      columns.put(path.path(), PathColumn.of(path.values(), path.forms()));
    }
    return new ShreddedDocuments(columns, documents.nulls(), documents.size());
  }

  /**
   * Some paths of rows from at least one source, as {@link ColumnGather} takes them; null if a
   * source lacks one, or has another type of values.
   */
  public static @Nullable ShreddedDocuments gather(
      ShreddedDocuments[] sources, Set<List<String>> paths, int[] sourceOfRow, int[] positions) {
    Map<List<String>, PathColumn> columns = new HashMap<>();
    long[] nulls = null;
    for (List<String> path : paths) {
      PathColumn[] parts = new PathColumn[sources.length];
      for (int i = 0; i < parts.length; i++) {
        if (!(sources[i].column(path) instanceof PathColumn part)) {
          return null;
        }
        parts[i] = part;
      }
      if (!(PathColumn.gather(parts, sourceOfRow, positions, positions.length)
          instanceof PathColumn rows)) {
        return null;
      }
      columns.put(path, rows);
      nulls = rows.nullDocuments();
    }
    return new ShreddedDocuments(columns, nulls, positions.length);
  }

  /** The documents as a column, which puts their texts together on demand. */
  public BytesColumn asColumn() {
    return BytesColumn.ofParts(DataType.JSONB, this, nulls, size);
  }

  /** The values of a path, or null if it does not have them. */
  public @Nullable PathColumn column(List<String> path) {
    return columns.get(path);
  }

  /** The documents reduced to fewer paths, or null if it lacks one of them. */
  public @Nullable BytesColumn assembled(Collection<List<String>> paths) {
    return columns.keySet().containsAll(paths) ? written(paths) : null;
  }

  @Override
  public BytesColumn assembled() {
    return written(columns.keySet());
  }

  @Override
  public ShreddedDocuments gather(int[] positions, int count) {
    Map<List<String>, PathColumn> gathered = new HashMap<>(columns);
    gathered.replaceAll((_, column) -> column.gather(positions, count));
    return new ShreddedDocuments(gathered, NullBits.gather(nulls, positions, count), count);
  }

  @Override
  public int maxLength() {
    int bytes = "{}".length();
    for (List<String> path : columns.keySet()) {
      bytes += Shredder.MAX_VALUE_BYTES;
      for (String name : path) {
        bytes += "\"\": {}, ".length() + 3 * name.length();
      }
    }
    return bytes;
  }

  private BytesColumn written(Collection<List<String>> paths) {
    List<Member> members = members(paths, 0);
    List<PathColumn> sources =
        paths.stream().map(path -> Objects.requireNonNull(columns.get(path))).toList();
    return new WrittenValues(sources, nulls, size)
        .column(DataType.JSONB, (out, row) -> write(members, row, out));
  }

  /** The members of the object to which the first names of some paths lead. */
  private List<Member> members(Collection<List<String>> paths, int depth) {
    Map<String, List<List<String>>> byName = new TreeMap<>(NAME_ORDER);
    paths.forEach(
        path -> byName.computeIfAbsent(path.get(depth), _ -> new ArrayList<>()).add(path));
    List<Member> members = new ArrayList<>();
    byName.forEach((name, below) ->
        members.add(
            below.getFirst().size() == depth + 1
                ? new Member(prefix(name), columns.get(below.getFirst()), List.of())
                : new Member(prefix(name), null, members(below, depth + 1))));
    return members;
  }

  private static byte[] prefix(String name) {
    byte[] text = name.getBytes(StandardCharsets.UTF_8);
    ByteWriter out = new ByteWriter(text.length + 4);
    Escapes.quote(text, 0, text.length, out);
    out.putByte(':');
    out.putByte(' ');
    return out.toByteArray();
  }

  private static void write(List<Member> members, int row, ByteWriter out) {
    out.putByte('{');
    int start = out.size();
    for (Member member : members) {
      PathColumn values = member.values;
      if (values == null || values.has(row)) {
        if (out.size() > start) {
          out.putByte(',');
          out.putByte(' ');
        }
        out.putBytes(member.prefix, 0, member.prefix.length);
        if (values == null) {
          write(member.members, row, out);
        } else {
          values.writeJson(out, row);
        }
      }
    }
    out.putByte('}');
  }
}
