package io.phenixdb.benchmarks.ycsb;

import io.phenixdb.benchmarks.engine.SqlEngine;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One connection that sends requests, each statement a transaction of its own, and checks their
 * answers. Owns the connection; confined to one thread at a time.
 */
final class Client implements AutoCloseable {
  private static final int LONGEST_RANGE = 100;
  private static final int LOAD_BATCH_ROWS = 1_000;
  private static final String SELECT = "SELECT ycsb_key, " + fields("") + " FROM usertable WHERE ";

  private final Connection connection;
  private final Records records;
  private final SplittableRandom random;
  private final PreparedStatement read;
  private final PreparedStatement scan;
  private final PreparedStatement insert;
  private final List<PreparedStatement> updates = new ArrayList<>();
  private final String[] fields = new String[Records.FIELDS];

  /** A client of a database that has the table. */
  Client(Connection connection, Records records, long seed) throws SQLException {
    this.connection = connection;
    this.records = records;
    random = new SplittableRandom(seed);
    read = connection.prepareStatement(SELECT + "ycsb_key = ?");
    scan = connection.prepareStatement(SELECT + "ycsb_key >= ? ORDER BY ycsb_key LIMIT ?");
    insert =
        connection.prepareStatement(
            "INSERT INTO usertable VALUES (?" + ", ?".repeat(Records.FIELDS) + ")");
    for (int field = 0; field < Records.FIELDS; field++) {
      updates.add(
          connection.prepareStatement(
              "UPDATE usertable SET field" + field + " = ? WHERE ycsb_key = ?"));
    }
  }

  static void createTable(Connection connection) throws SQLException {
    SqlEngine.execute(
        connection,
        "CREATE TABLE usertable (ycsb_key VARCHAR(32) PRIMARY KEY, "
            + fields(" VARCHAR(100) NOT NULL")
            + ")");
  }

  private static String fields(String suffix) {
    return IntStream.range(0, Records.FIELDS)
        .mapToObj(field -> "field" + field + suffix)
        .collect(Collectors.joining(", "));
  }

  /** Inserts the records that are there before the first request, a batch a transaction. */
  void load() throws SQLException {
    connection.setAutoCommit(false);
    for (int record = 0; record < records.loaded(); record++) {
      bindInsert(record);
      insert.addBatch();
      if ((record + 1) % LOAD_BATCH_ROWS == 0 || record + 1 == records.loaded()) {
        insert.executeBatch();
        connection.commit();
      }
    }
    connection.setAutoCommit(true);
  }

  /** Sends the next request of a workload. */
  void request(Workload workload) throws SQLException {
    switch (workload.next(random)) {
      case READ -> read(records.popular(random));
      case READ_LATEST -> read(records.recent(random));
      case SCAN -> scan(Records.key(records.popular(random)), 1 + random.nextInt(LONGEST_RANGE));
      case UPDATE -> update(records.popular(random));
      case READ_MODIFY_WRITE -> {
        int record = records.popular(random);
        read(record);
        update(record);
      }
      case INSERT -> {
        int record = records.beginInsert();
        bindInsert(record);
        expectOne(insert.executeUpdate(), "inserted");
        records.acknowledgeInsert(record);
      }
    }
  }

  /** Fails unless the table has as many rows as were acknowledged. */
  void checkCount() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT COUNT(*) FROM usertable")) {
      if (!rows.next() || rows.getLong(1) != records.count()) {
        throw new IllegalStateException("the table has not " + records.count() + " rows");
      }
    }
  }

  private void read(int record) throws SQLException {
    String key = Records.key(record);
    read.setString(1, key);
    List<String> keys = checkedKeys(read, records.updatedFields(record));
    if (!keys.equals(List.of(key))) {
      throw new IllegalStateException(keys + " were read for " + key);
    }
  }

  private void scan(String first, int limit) throws SQLException {
    scan.setString(1, first);
    scan.setInt(2, limit);
    records.checkRange(first, limit, checkedKeys(scan, 0));
  }

  private List<String> checkedKeys(PreparedStatement query, int updatedFields) throws SQLException {
    List<String> keys = new ArrayList<>();
    try (ResultSet rows = query.executeQuery()) {
      while (rows.next()) {
        keys.add(rows.getString(1));
        for (int field = 0; field < fields.length; field++) {
          fields[field] = rows.getString(2 + field);
        }
        records.check(keys.getLast(), fields, updatedFields);
      }
    }
    return keys;
  }

  private void update(int record) throws SQLException {
    int field = random.nextInt(Records.FIELDS);
    PreparedStatement update = updates.get(field);
    update.setString(1, records.newValue(record, field));
    update.setString(2, Records.key(record));
    expectOne(update.executeUpdate(), "updated");
    records.acknowledgeUpdate(record, field);
  }

  private void bindInsert(int record) throws SQLException {
    insert.setString(1, Records.key(record));
    for (int field = 0; field < Records.FIELDS; field++) {
      insert.setString(2 + field, records.firstValue(record, field));
    }
  }

  private static void expectOne(int rows, String verb) {
    if (rows != 1) {
      throw new IllegalStateException(rows + " rows were " + verb + " instead of one");
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
