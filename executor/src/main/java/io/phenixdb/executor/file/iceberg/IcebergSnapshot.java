package io.phenixdb.executor.file.iceberg;

import io.phenixdb.storage.runtime.json.JsonText;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * An Iceberg snapshot and its three files: the manifest, the manifest list and the table metadata.
 * The same snapshot always gives the same bytes.
 *
 * @param tableId a UUID that the table keeps
 * @param location the folder of the table, without a slash at its end
 * @param sequence number of the snapshot, from 1 on; 0 for a table that has none yet
 * @param snapshotId positive
 * @param atMillis when it was taken
 * @param schemaId another one after each change of the fields
 * @param lastFieldId the largest id that a field has ever had
 * @param files with at least one row each
 */
public record IcebergSnapshot(
    String tableId,
    String location,
    long sequence,
    long snapshotId,
    long atMillis,
    int schemaId,
    int lastFieldId,
    List<IcebergField> fields,
    List<DataFile> files) {
  private static final long FORMAT_VERSION = 2;
  private static final long LAST_PARTITION_FIELD = 999;
  private static final int EXISTING = 0;
  private static final int ADDED = 1;

  private static final String MANIFEST_SCHEMA =
      """
      {"type":"record","name":"manifest_entry","fields":[
      {"name":"status","type":"int","field-id":0},
      {"name":"snapshot_id","type":["null","long"],"default":null,"field-id":1},
      {"name":"sequence_number","type":["null","long"],"default":null,"field-id":3},
      {"name":"file_sequence_number","type":["null","long"],"default":null,"field-id":4},
      {"name":"data_file","field-id":2,"type":{"type":"record","name":"r2","fields":[
      {"name":"content","type":"int","field-id":134},
      {"name":"file_path","type":"string","field-id":100},
      {"name":"file_format","type":"string","field-id":101},
      {"name":"partition","field-id":102,"type":{"type":"record","name":"r102","fields":[]}},
      {"name":"record_count","type":"long","field-id":103},
      {"name":"file_size_in_bytes","type":"long","field-id":104},
      {"name":"lower_bounds","field-id":125,"type":{"type":"array","logicalType":"map",
      "items":{"type":"record","name":"k126_v127","fields":[
      {"name":"key","type":"int","field-id":126},{"name":"value","type":"bytes","field-id":127}]}}},
      {"name":"upper_bounds","field-id":128,"type":{"type":"array","logicalType":"map",
      "items":{"type":"record","name":"k129_v130","fields":[
      {"name":"key","type":"int","field-id":129},{"name":"value","type":"bytes","field-id":130}]}}}
      ]}}]}\
      """;

  private static final String LIST_SCHEMA =
      """
      {"type":"record","name":"manifest_file","fields":[
      {"name":"manifest_path","type":"string","field-id":500},
      {"name":"manifest_length","type":"long","field-id":501},
      {"name":"partition_spec_id","type":"int","field-id":502},
      {"name":"content","type":"int","field-id":517},
      {"name":"sequence_number","type":"long","field-id":515},
      {"name":"min_sequence_number","type":"long","field-id":516},
      {"name":"added_snapshot_id","type":"long","field-id":503},
      {"name":"added_files_count","type":"int","field-id":504},
      {"name":"existing_files_count","type":"int","field-id":505},
      {"name":"deleted_files_count","type":"int","field-id":506},
      {"name":"added_rows_count","type":"long","field-id":512},
      {"name":"existing_rows_count","type":"long","field-id":513},
      {"name":"deleted_rows_count","type":"long","field-id":514}]}\
      """;

  public IcebergSnapshot {
    fields = List.copyOf(fields);
    files = List.copyOf(files);
  }

  private boolean isNew(DataFile file) {
    return file.snapshotId() == snapshotId;
  }

  /** The manifest: every data file. */
  public byte[] manifest() {
    AvroFile out =
        new AvroFile(
            MANIFEST_SCHEMA,
            Map.of(
                "schema",
                JsonText.write(schema()),
                "schema-id",
                Integer.toString(schemaId),
                "partition-spec",
                "[]",
                "partition-spec-id",
                "0",
                "format-version",
                Long.toString(FORMAT_VERSION),
                "content",
                "data"));
    for (DataFile file : files) {
      out.number(isNew(file) ? ADDED : EXISTING)
          .present(file.snapshotId())
          .present(file.sequence())
          .present(file.sequence())
          .number(0) // rows, not deletions
          .text(file.path())
          .text("PARQUET")
          .number(file.rows())
          .number(file.sizeBytes());
      bounds(out, file, FieldRange::smallest);
      bounds(out, file, FieldRange::largest);
      out.end();
    }
    return out.finish();
  }

  /** A map from fields to values: blocks of entries, of which the last is empty. */
  private void bounds(AvroFile out, DataFile file, ToLongFunction<FieldRange> bound) {
    if (!file.ranges().isEmpty()) {
      out.number(file.ranges().size());
      for (FieldRange range : file.ranges()) {
        IcebergField field =
            fields.stream().filter(each -> each.id() == range.fieldId()).findFirst().orElseThrow();
        out.number(range.fieldId()).bytes(field.bytes(bound.applyAsLong(range)));
      }
    }
    out.number(0);
  }

  /** The list of manifests, which has one. */
  public byte[] manifestList(String manifestPath, long manifestBytes) {
    AvroFile out =
        new AvroFile(
            LIST_SCHEMA,
            Map.of(
                "snapshot-id", Long.toString(snapshotId),
                "parent-snapshot-id", "null",
                "sequence-number", Long.toString(sequence),
                "format-version", Long.toString(FORMAT_VERSION)));
    List<DataFile> added = files.stream().filter(this::isNew).toList();
    long addedRows = rows(added);
    out.text(manifestPath)
        .number(manifestBytes)
        .number(0)
        .number(0)
        .number(sequence)
        .number(files.stream().mapToLong(DataFile::sequence).min().orElse(sequence))
        .number(snapshotId)
        .number(added.size())
        .number(files.size() - added.size())
        .number(0)
        .number(addedRows)
        .number(rows(files) - addedRows)
        .number(0)
        .end();
    return out.finish();
  }

  private static long rows(List<DataFile> files) {
    return files.stream().mapToLong(DataFile::rows).sum();
  }

  /** The metadata as JSON. */
  public String metadata(String listPath) {
    Map<String, Object> json =
        JsonObjects.of(
            "format-version",
            FORMAT_VERSION,
            "table-uuid",
            tableId,
            "location",
            location,
            "last-sequence-number",
            sequence,
            "last-updated-ms",
            atMillis,
            "last-column-id",
            (long) lastFieldId,
            "current-schema-id",
            (long) schemaId,
            "schemas",
            List.of(schema()),
            "default-spec-id",
            0L,
            "partition-specs",
            List.of(JsonObjects.of("spec-id", 0L, "fields", List.of())),
            "last-partition-id",
            LAST_PARTITION_FIELD,
            "default-sort-order-id",
            0L,
            "sort-orders",
            List.of(JsonObjects.of("order-id", 0L, "fields", List.of())),
            "properties",
            JsonObjects.of("write.format.default", "parquet"));
    boolean isTaken = sequence > 0;
    if (isTaken) {
      json.put("current-snapshot-id", snapshotId);
      json.put(
          "refs",
          JsonObjects.of("main", JsonObjects.of("snapshot-id", snapshotId, "type", "branch")));
    }
    json.put("snapshots", isTaken ? List.of(snapshot(listPath)) : List.of());
    json.put(
        "snapshot-log",
        isTaken
            ? List.of(JsonObjects.of("timestamp-ms", atMillis, "snapshot-id", snapshotId))
            : List.of());
    json.put("metadata-log", List.of());
    return JsonText.write(json);
  }

  private Map<String, Object> snapshot(String listPath) {
    return JsonObjects.of(
        "snapshot-id", snapshotId,
        "sequence-number", sequence,
        "timestamp-ms", atMillis,
        "summary",
            JsonObjects.of(
                "operation", "overwrite",
                "total-data-files", Integer.toString(files.size()),
                "total-records", Long.toString(rows(files))),
        "manifest-list", listPath,
        "schema-id", (long) schemaId);
  }

  private Map<String, Object> schema() {
    return JsonObjects.of(
        "type",
        "struct",
        "schema-id",
        (long) schemaId,
        "fields",
        fields.stream().map(IcebergSnapshot::field).toList());
  }

  private static Map<String, Object> field(IcebergField field) {
    return JsonObjects.of(
        "id", (long) field.id(), "name", field.name(), "required", false, "type", field.typeJson());
  }
}
