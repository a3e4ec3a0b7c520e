package io.phenixdb.replication;

import io.debezium.embedded.Connect;
import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.RecordChangeEvent;
import io.debezium.engine.format.ChangeEventFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * Runs Debezium's embedded engine with its default settings until the standard input ends. It
 * prints a line for each event: the operation, the table, the key, the values that are not null,
 * and a full stop. The first row of a snapshot has the operation {@code first}.
 */
final class DebeziumProcess {
  private DebeziumProcess() {}

  /** Takes the server's port and the file of the offsets. */
  public static void main(String[] arguments) throws IOException {
    Properties settings = new Properties();
    settings.putAll(
        Map.of(
            "name", "shop",
            "topic.prefix", "shop",
            "connector.class", "io.debezium.connector.postgresql.PostgresConnector",
            "offset.storage.file.filename", arguments[1],
            "database.hostname", "127.0.0.1",
            "database.port", arguments[0],
            "database.user", "postgres",
            "database.dbname", "shop",
            "plugin.name", "pgoutput"));
    try (DebeziumEngine<RecordChangeEvent<SourceRecord>> engine =
        DebeziumEngine.create(ChangeEventFormat.of(Connect.class))
            .using(settings)
            .using((success, _, failure) -> {
              if (!success) {
                failure.printStackTrace();
                Runtime.getRuntime().halt(1);
              }
            })
            .notifying(event -> print(event.record()))
            .build()) {
      Thread.ofPlatform().daemon().start(engine);
      System.in.transferTo(OutputStream.nullOutputStream());
    }
    Runtime.getRuntime().halt(0);
  }

  private static void print(SourceRecord event) {
    if (event.value() instanceof Struct value && event.key() instanceof Struct key) {
      Struct source = value.getStruct("source");
      Map<String, Object> row = new TreeMap<>();
      if (value.getStruct("after") instanceof Struct after) {
        for (Field field : after.schema().fields()) {
          if (after.get(field) != null) {
            row.put(field.name(), after.get(field));
          }
        }
      }
      String operation =
          "first".equals(source.getString("snapshot")) ? "first" : value.getString("op");
      System.out.println(
          String.join(
              "\t",
              "event",
              operation,
              source.getString("table"),
              key.get("id").toString(),
              row.toString(),
              "."));
    }
  }
}
