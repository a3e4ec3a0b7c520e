package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ColumnCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decodes the tables of a commit in the {@link ChangeFeed}. Confined to one thread. */
final class FeedContent {
  /** By their JSON, which costs more to parse than a row. */
  private final Map<String, DataType> types = new HashMap<>();

  List<TableChanges> read(ByteReader in) {
    List<TableChanges> tables = new ArrayList<>();
    int count = in.getCount(3);
    for (int i = 0; i < count; i++) {
      long tableId = in.getVarLong();
      List<ChangedRows> removed = readBatches(in);
      tables.add(new TableChanges(tableId, removed, readBatches(in)));
    }
    return tables;
  }

  private List<ChangedRows> readBatches(ByteReader in) {
    List<ChangedRows> batches = new ArrayList<>();
    int count = in.getCount(2);
    for (int i = 0; i < count; i++) {
      int rows = Math.toIntExact(in.getVarLong());
      int width = in.getCount(2);
      int[] ids = new int[width];
      ColumnVector[] columns = new ColumnVector[width];
      for (int column = 0; column < width; column++) {
        ids[column] = (int) in.getVarLong();
        DataType type = types.computeIfAbsent(in.getString(), FeedContent::parseType);
        columns[column] = ColumnCodec.read(type, rows, in);
      }
      batches.add(new ChangedRows(ids, Batch.of(rows, columns)));
    }
    return batches;
  }

  private static DataType parseType(String json) {
    return RecordJson.fromJson(
        JsonText.read(json, "the change feed"), DataType.class, "the change feed");
  }
}
