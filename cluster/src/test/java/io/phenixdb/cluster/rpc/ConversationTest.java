package io.phenixdb.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.ShardNodes;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.Pipelined;
import io.phenixdb.storage.runtime.protocol.Since;
import io.phenixdb.storage.runtime.protocol.WireName;
import io.phenixdb.storage.shard.wire.Codecs;
import io.phenixdb.storage.table.state.HybridClock;
import io.phenixdb.storage.table.state.QuorumWait;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.time.Clock;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConversationTest {
  private final Protocol protocol =
      new Protocol(
          new Codecs(), List.of(ByReference.of(Service.class), ByReference.of(LongSupplier.class)));
  private final HybridClock serverClock = new HybridClock(Clock.systemUTC());
  private final HybridClock clientClock = new HybridClock(Clock.systemUTC());
  private final Wire wire = new Wire();
  private final RpcNode server =
      new RpcNode(wire, protocol, serverClock, Thread.ofPlatform().daemon()::start);
  private final RpcNode client = new RpcNode(wire, protocol, clientClock, Runnable::run);
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @WireName("S")
  interface Service {
    @MethodId(1)
    long plusOne(LongSupplier value);

    @MethodId(2)
    LongSupplier constant(long value);

    @Pipelined
    @MethodId(3)
    void requirePositive(long value);

    @Pipelined
    @MethodId(4)
    CompletableFuture<Void> checked(long value);

    @MethodId(6)
    @Since(Since.CURRENT)
    default long known() {
      return plusOne(() -> 10);
    }

    @MethodId(7)
    @Since(Since.CURRENT + 1)
    default long unknown() {
      return plusOne(() -> 20);
    }

    @MethodId(5)
    CompletableFuture<Void> after(CompletableFuture<Void> signal);
  }

  private final class Server implements Service, Conversation.Owned {
    @Override
    public long known() {
      return 1;
    }

    @Override
    public long unknown() {
      return 2;
    }

    @Override
    public long plusOne(LongSupplier value) {
      return value.getAsLong() + 1;
    }

    @Override
    public LongSupplier constant(long value) {
      requirePositive(value);
      return () -> value;
    }

    @Override
    public void requirePositive(long value) {
      if (value <= 0) {
        throw new DatabaseException(SqlState.INVALID_ARGUMENT, "not positive");
      }
    }

    @Override
    public CompletableFuture<Void> checked(long value) {
      requirePositive(value);
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> after(CompletableFuture<Void> signal) {
      return signal;
    }

    @Override
    public void release() {
      released.complete(null);
    }
  }

  @Test
  void aNodeBeforeThePreviousReleaseIsToldTheStep() {
    Link link = new Link(client, "node 2");
    assertEquals(Since.OLDEST, link.peerRevision());
    DatabaseException refused =
        assertThrows(DatabaseException.class, () -> link.setPeerRevision(Since.OLDEST - 1));
    assertEquals(SqlState.FEATURE_NOT_SUPPORTED, refused.state());
    assertTrue(refused.getMessage().contains("upgrade every node to 0.5.0 first"));
  }

  /** Delivers messages at once, and records those of the client. */
  private static final class Wire implements ShardNodes {
    final List<byte[]> sent = new CopyOnWriteArrayList<>();
    Function<NodeChannel, NodeChannel.Receiver> answerer;

    @Override
    public String self() {
      return "self";
    }

    @Override
    public List<String> nodes() {
      return List.of();
    }

    @Override
    public String leader(int shard) {
      return null;
    }

    @Override
    public NodeChannel call(String node, String service, NodeChannel.Receiver receiver) {
      return new Pipe(answerer.apply(new Pipe(receiver, _ -> {})), sent::add);
    }

    @Override
    public void answer(String service, Function<NodeChannel, NodeChannel.Receiver> with) {
      answerer = with;
    }
  }

  private record Pipe(NodeChannel.Receiver to, Consumer<byte[]> tap) implements NodeChannel {
    @Override
    public void send(byte[] message) {
      tap.accept(message);
      to.receive(message);
    }

    @Override
    public boolean isCurrent() {
      return true;
    }

    @Override
    public void close() {
      to.end("closed");
    }
  }

  @BeforeEach
  void listen() {
    server.offer(Service.class, _ -> new Server());
    server.listen();
  }

  @AfterEach
  void close() {
    server.close();
  }

  private Service open() {
    return client.open("server", Service.class).service(Service.class);
  }

  private static SqlState stateOf(Runnable call) {
    return assertThrows(DatabaseException.class, call::run).state();
  }

  @Test
  void aMethodThatThePeerLacksRunsItsDefaultBody() {
    Service service = open();
    assertEquals(21, service.unknown());
    assertEquals(1, service.known());
  }

  @Test
  void callbacksNestOnTheCallersThread() {
    Service service = open();
    assertEquals(
        Thread.currentThread().threadId() + 2,
        service.plusOne(() -> service.plusOne(() -> Thread.currentThread().threadId())));
  }

  @Test
  void pipelinedCallsShareOneMessageThatCarriesTheClock() {
    long ahead = clientClock.now() + HybridClock.span(3_600_000);
    clientClock.observe(ahead);
    Service service = open();
    service.requirePositive(1);
    assertEquals(5, service.constant(5).getAsLong());
    assertEquals(1, wire.sent.size());
    assertTrue(serverClock.now() > ahead);
  }

  @Test
  void theErrorOfAPipelinedCallIsRaisedLater() {
    Service service = open();
    LongSupplier failed = service.constant(0);
    assertEquals(
        SqlState.INVALID_ARGUMENT,
        assertThrows(DatabaseException.class, failed::getAsLong).state());
    assertEquals(2, service.plusOne(() -> 1));
    service.requirePositive(0);
    assertEquals(SqlState.INVALID_ARGUMENT, stateOf(() -> service.plusOne(() -> 1)));
    released.join();
  }

  @Test
  void aPipelinedFutureTravelsWithTheNextCallAndHoldsItsOwnError() {
    Service service = open();
    CompletableFuture<Void> failed = service.checked(0);
    CompletableFuture<Void> passed = service.checked(1);
    assertEquals(5, service.constant(5).getAsLong());
    assertEquals(1, wire.sent.size());
    passed.join();
    assertEquals(SqlState.INVALID_ARGUMENT, stateOf(() -> QuorumWait.join(failed)));
  }

  @Test
  void aSilentNodeFailsCallsAndFutures() {
    Service service = open();
    service.after(CompletableFuture.completedFuture(null)).join();
    CompletableFuture<Void> never = service.after(new CompletableFuture<>());
    for (int beat = 0; beat < 10; beat++) {
      client.beat();
    }
    assertEquals(SqlState.SERIALIZATION_FAILURE, stateOf(() -> QuorumWait.join(never)));
    assertEquals(SqlState.SERIALIZATION_FAILURE, stateOf(() -> service.plusOne(() -> 1)));
    released.join();
    assertEquals(2, open().plusOne(() -> 1));
  }

  @Test
  void theNodeThatDropsAConnectionLogsWhy() {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    Handler handler = new StreamHandler(log, new SimpleFormatter());
    Logger logger = Logger.getLogger(Link.class.getName());
    logger.addHandler(handler);
    try (NodeChannel channel = wire.call("server", "rpc", new Link(client, "server"))) {
      channel.send(new byte[] {99});
      assertEquals(2, open().plusOne(() -> 1));
      for (int beat = 0; beat < 10; beat++) {
        client.beat();
      }
    } finally {
      logger.removeHandler(handler);
      handler.close();
    }
    String text = log.toString(Charset.defaultCharset());
    assertTrue(text.contains("an unknown protocol version"), text);
    assertTrue(text.contains("which has missed 8 heartbeats"), text);
  }

  @Test
  void damagedMessagesDisturbNoOtherChannel() {
    Service service = open();
    assertEquals(5, service.constant(5).getAsLong());
    byte[] valid = wire.sent.getFirst();
    Random random = new Random(43);
    for (int i = 1; i <= 300; i++) {
      byte[] damaged = Arrays.copyOf(valid, 1 + random.nextInt(valid.length));
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      try (NodeChannel channel = wire.call("server", "rpc", new Link(client, "server"))) {
        channel.send(damaged);
      }
      assertEquals(i, service.constant(i).getAsLong());
    }
  }

  @Test
  void aCallCarriesTheDeclaredTagAndId() {
    assertEquals(7, open().constant(7).getAsLong());
    String message = HexFormat.of().formatHex(wire.sent.getFirst());
    assertEquals("0101", message.substring(0, 4));
    String status = "04" + "80808080800c"; // Revision 6, above the 36 bits that revision 0 reads.
    assertEquals(
        "01" + "0153" + status + "000002000000030700000000000000" + status + "00035f4c5a1a05",
        message.substring(20));
  }
}
