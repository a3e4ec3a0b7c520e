package io.phenixdb.executor.file.mirror;

import io.phenixdb.executor.file.iceberg.IcebergField;
import io.phenixdb.executor.file.iceberg.IcebergSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A mirror at one moment.
 *
 * @param number of its metadata: 0 when there are none, 1 for those without a snapshot
 * @param snapshotId positive, or 0 without a snapshot
 * @param atMillis the moment, in milliseconds since 1970
 * @param schemaId another one after each change of the fields
 * @param lastFieldId the largest id of its fields and of those of earlier versions
 * @param labels of enumerations, which are text in the files, by field and code
 * @param files that hold the rows; one without rows where there are none
 */
record MirrorVersion(
    long number,
    long snapshotId,
    long atMillis,
    int schemaId,
    int lastFieldId,
    List<IcebergField> fields,
    Map<String, String> labels,
    List<MirrorFile> files) {
  static final MirrorVersion NONE =
      new MirrorVersion(0, 0, 0, 0, 0, List.of(), Map.of(), List.of());

  MirrorVersion {
    fields = List.copyOf(fields);
    lastFieldId = fields.stream().mapToInt(IcebergField::elementId).reduce(lastFieldId, Math::max);
    labels = Map.copyOf(labels);
    files = List.copyOf(files);
  }

  /** The first one: metadata without a snapshot, which show whose the place is. */
  static MirrorVersion first(long nowMillis, List<MirrorColumn> columns) {
    return new MirrorVersion(1, 0, nowMillis, 0, 0, fields(columns), Map.of(), List.of());
  }

  /** The next one. */
  MirrorVersion followedBy(
      long snapshot, long nowMillis, List<MirrorColumn> columns, List<MirrorFile> rows) {
    List<IcebergField> now = fields(columns);
    int schema = now.equals(fields) ? schemaId : schemaId + 1;
    return new MirrorVersion(
        number + 1,
        snapshot,
        nowMillis,
        schema,
        lastFieldId,
        now,
        MirrorColumn.labels(columns),
        rows);
  }

  private static List<IcebergField> fields(List<MirrorColumn> columns) {
    return columns.stream().map(MirrorColumn::field).toList();
  }

  /** Whether its files have the right columns and texts; labels may have been added. */
  boolean fits(List<MirrorColumn> columns) {
    return fields.equals(fields(columns))
        && MirrorColumn.labels(columns).entrySet().containsAll(labels.entrySet());
  }

  /** The number of the snapshot; the first metadata have none. */
  long sequence() {
    return Math.max(0, number - 1);
  }

  String manifestPath() {
    return "metadata/" + snapshotId + "-manifest.avro";
  }

  String listPath() {
    return "metadata/snap-" + snapshotId + ".avro";
  }

  String metadataPath() {
    return metadataPath(number);
  }

  static String metadataPath(long number) {
    return "metadata/v" + number + ".metadata.json";
  }

  /** All objects that it is made of, those last that lead to the others. */
  List<String> objects() {
    List<String> names = new ArrayList<>();
    files.forEach(file -> names.add(file.path()));
    if (snapshotId > 0) {
      names.add(manifestPath());
      names.add(listPath());
    }
    if (number > 0) {
      names.add(metadataPath());
    }
    return names;
  }

  /** What Iceberg is to know. */
  IcebergSnapshot described(MirrorPlace place) {
    return new IcebergSnapshot(
        place.mirrorId(),
        place.address(),
        sequence(),
        snapshotId,
        atMillis,
        schemaId,
        lastFieldId,
        fields,
        files.stream()
            .filter(file -> file.rows() > 0)
            .map(file -> file.described(place.address()))
            .toList());
  }
}
