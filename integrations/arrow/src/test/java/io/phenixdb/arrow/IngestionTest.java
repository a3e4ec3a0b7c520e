package io.phenixdb.arrow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.OptionalInterfaces;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flight.impl.Flight;
import org.apache.arrow.flight.impl.FlightServiceGrpc;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest.TableDefinitionOptions.TableNotExistOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What pyarrow sends is stored exactly, or refused whole with its reason. */
class IngestionTest {
  @TempDir private Path folder;

  /** Sends the messages of a stream as they are, which Arrow's Java client cannot do. */
  private String ingest(PhenixServer server, String table) throws IOException {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(new InetSocketAddress("127.0.0.1", server.flightPort()))
            .usePlaintext()
            .build();
    CompletableFuture<String> answer = new CompletableFuture<>();
    StreamObserver<Flight.FlightData> frames =
        FlightServiceGrpc.newStub(channel)
            .doPut(
                new StreamObserver<>() {
                  @Override
                  public void onNext(Flight.PutResult count) {}

                  @Override
                  public void onError(Throwable error) {
                    answer.complete(error.getMessage());
                  }

                  @Override
                  public void onCompleted() {
                    answer.complete("stored");
                  }
                });
    ByteBuffer stream =
        ByteBuffer.wrap(Files.readAllBytes(folder.resolve(table))).order(ByteOrder.LITTLE_ENDIAN);
    Flight.FlightData.Builder frame =
        Flight.FlightData.newBuilder().setFlightDescriptor(creating(table));
    // A message is a marker, the length of its header, the header and the body.
    for (int length = (int) (stream.getLong() >>> 32);
        length > 0;
        length = (int) (stream.getLong() >>> 32)) {
      ByteString header = ByteString.copyFrom(stream, length);
      int bodyBytes = (int) Message.getRootAsMessage(header.asReadOnlyByteBuffer()).bodyLength();
      frames.onNext(
          frame.setDataHeader(header).setDataBody(ByteString.copyFrom(stream, bodyBytes)).build());
      frame.clear();
    }
    frames.onCompleted();
    return answer.whenComplete((_, _) -> channel.shutdown()).join();
  }

  private static Flight.FlightDescriptor creating(String table) {
    CommandStatementIngest.Builder command = CommandStatementIngest.newBuilder().setTable(table);
    command
        .getTableDefinitionOptionsBuilder()
        .setIfNotExist(TableNotExistOption.TABLE_NOT_EXIST_OPTION_CREATE);
    return Flight.FlightDescriptor.newBuilder()
        .setType(Flight.FlightDescriptor.DescriptorType.CMD)
        .setCmd(Any.pack(command.build()).toByteString())
        .build();
  }

  private static String value(Statement statement, String sql) throws SQLException {
    try (ResultSet rows = statement.executeQuery(sql)) {
      assertTrue(rows.next());
      return rows.getString(1);
    }
  }

  @Test
  void eachUploadOfPyarrowIsStoredOrRefused() throws Exception {
    String python = System.getenv("PHENIX_PYTHON");
    assumeTrue(python != null, "PHENIX_PYTHON names a Python with pyarrow");
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer server =
            PhenixServer.start(
                database,
                ServerOptions.onLoopback(0).withInterfaces(new OptionalInterfaces(0, false)));
        Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("ALTER SYSTEM SET max_request_mib = 1");
      assertEquals(
          0,
          new ProcessBuilder(python, "src/test/resources/ingestion.py", folder.toString())
              .start()
              .waitFor());
      for (String table : List.of("replaced", "lz4", "zstd", "span_s", "span_ms", "span_us")) {
        assertEquals("stored", ingest(server, table), table);
      }
      Map<String, String> refused =
          Map.of(
              "delta",
              "0A000",
              "endless",
              "22008",
              "narrow",
              "0A000",
              "narrow_list",
              "0A000",
              "broken_text",
              "08P01",
              "huge",
              "54000");
      for (String table : refused.keySet()) {
        String answer = ingest(server, table);
        assertTrue(answer.endsWith("(SQLSTATE " + refused.get(table) + ")"), table + ": " + answer);
      }
      assertEquals(
          "lz4 replaced span_ms span_s span_us zstd",
          value(
              statement,
              "SELECT string_agg(table_name, ' ' ORDER BY table_name) FROM sys.tables WHERE table_type = 'TABLE'"));
      assertEquals("abcd", value(statement, "SELECT string_agg(x, '' ORDER BY x) FROM replaced"));
      for (String table : new String[] {"lz4", "zstd"}) {
        assertEquals("2499950000", value(statement, "SELECT SUM(x) FROM " + table));
      }
      for (String unit : new String[] {"s", "ms", "us"}) {
        assertEquals(
            "146400",
            value(statement, "SELECT (EXTRACT(EPOCH FROM x) / 86400)::int FROM span_" + unit));
      }
    }
  }
}
