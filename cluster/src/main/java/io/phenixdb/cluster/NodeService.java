package io.phenixdb.cluster;

import io.phenixdb.cluster.transport.AppendReceiver;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.FileTrees;
import io.phenixdb.storage.runtime.file.PrivateFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCallStreamObserver;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC service beside Raft, which serves a node's status, database copies and single files.
 * {@link PeerClient} asks. Thread-safe.
 */
final class NodeService {
  /** Answers a {@link NodeStatus} as text. The request is empty, {@link #keep} or {@link #LEFT}. */
  static final MethodDescriptor<byte[], byte[]> STATUS =
      method("Status", MethodDescriptor.MethodType.UNARY);

  /**
   * Answers {@link #INDEX}, term and index of an entry, then a backup that has everything up to it:
   * for each file {@link #FILE} and its path, then {@link #BYTES} of it. The {@link #KEYS} of an
   * encrypted one come first.
   */
  static final MethodDescriptor<byte[], byte[]> COPY =
      method("Copy", MethodDescriptor.MethodType.SERVER_STREAMING);

  /** Answers {@link #BYTES} of the file whose content the request names; nothing without one. */
  static final MethodDescriptor<byte[], byte[]> FETCH =
      method("Fetch", MethodDescriptor.MethodType.SERVER_STREAMING);

  /** A {@link StreamChannel}. */
  static final MethodDescriptor<byte[], byte[]> CHANNEL =
      method("Channel", MethodDescriptor.MethodType.BIDI_STREAMING);

  /** Answers a {@link ShardRequest}. */
  static final MethodDescriptor<byte[], byte[]> SHARDS =
      method("Shards", MethodDescriptor.MethodType.UNARY);

  /** Answers a {@link Failover.Ballot}. */
  static final MethodDescriptor<byte[], byte[]> BALLOT =
      method("Ballot", MethodDescriptor.MethodType.UNARY);

  /** A channel of {@link ServiceChannels}. */
  static final MethodDescriptor<byte[], byte[]> SERVICE =
      method("Service", MethodDescriptor.MethodType.BIDI_STREAMING);

  /** The AppendEntries requests of all groups, for an {@link AppendReceiver}. */
  static final MethodDescriptor<byte[], byte[]> APPEND =
      method("Append", MethodDescriptor.MethodType.BIDI_STREAMING);

  static final byte INDEX = 0;
  static final byte FILE = 1;
  static final byte BYTES = 2;
  static final byte KEYS = 3;

  private static final String KEEP = "keep";
  private static final int PIECE_BYTES = 1 << 20;

  private final Path directory;
  private final String nodeId;
  private final Map<Integer, NodeSource> sources = new ConcurrentHashMap<>();
  private volatile @Nullable ShardService shards;
  private volatile @Nullable Function<NodeChannel, NodeChannel.Receiver> answerer;

  /** The service of a node whose database is, or will be, in a directory. */
  NodeService(Path directory, String nodeId) {
    this.directory = directory;
    this.nodeId = nodeId;
  }

  private static MethodDescriptor<byte[], byte[]> method(
      String name, MethodDescriptor.MethodType type) {
    return MethodDescriptor.<byte[], byte[]>newBuilder()
        .setType(type)
        .setFullMethodName(MethodDescriptor.generateFullMethodName("io.phenixdb.Node", name))
        .setRequestMarshaller(new Bytes())
        .setResponseMarshaller(new Bytes())
        .build();
  }

  /**
   * A request to one replica. From shard 1 on, its text follows the word "shard" and the number.
   */
  record Request(int shard, String text) {
    private static final Pattern ADDRESSED =
        Pattern.compile("shard (\\d{1,9}) (.*)", Pattern.DOTALL);

    static Request of(byte[] bytes) {
      String all = new String(bytes, StandardCharsets.UTF_8);
      Matcher addressed = ADDRESSED.matcher(all);
      return addressed.matches()
          ? new Request(Integer.parseInt(addressed.group(1)), addressed.group(2))
          : new Request(0, all);
    }

    byte[] toBytes() {
      return (shard == 0 ? text : "shard " + shard + " " + text).getBytes(StandardCharsets.UTF_8);
    }
  }

  /** Messages are bytes as they are. */
  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        return stream.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  ServerServiceDefinition definition(Function<NodeChannel, NodeChannel.Receiver> appends) {
    return ServerServiceDefinition.builder("io.phenixdb.Node")
        .addMethod(STATUS, ServerCalls.asyncUnaryCall(this::answerStatus))
        .addMethod(APPEND, ServerCalls.asyncBidiStreamingCall(to -> accept(to, appends)))
        .addMethod(BALLOT, ServerCalls.asyncUnaryCall(this::answerBallot))
        .addMethod(CHANNEL, ServerCalls.asyncBidiStreamingCall(this::answerCall))
        .addMethod(SHARDS, ServerCalls.asyncUnaryCall(this::answerShards))
        .addMethod(SERVICE, ServerCalls.asyncBidiStreamingCall(this::answerService))
        .addMethod(
            COPY,
            ServerCalls.asyncServerStreamingCall(
                (request, to) -> answer(request, to, NodeService::copy)))
        .addMethod(
            FETCH,
            ServerCalls.asyncServerStreamingCall(
                (request, to) -> answer(request, to, (opened, out) -> fetch(request, opened, out))))
        .build();
  }

  /** The database is open, and part of a cluster. */
  void serve(NodeSource opened) {
    sources.put(opened.membership().site().shard(), opened);
  }

  /** Answers requests about the placement of shards from now on. */
  void serve(ShardService service) {
    shards = service;
  }

  /** The replica of a shard is closed. */
  void withdraw(int shard) {
    sources.remove(shard);
  }

  /** The open replicas. */
  Collection<NodeSource> sources() {
    return sources.values();
  }

  private void answerBallot(byte[] request, StreamObserver<byte[]> to) {
    to.onNext(
        sources.get(Request.of(request).shard()) instanceof NodeSource replica
            ? Failover.answer(replica)
            : new byte[0]);
    to.onCompleted();
  }

  private void answerShards(byte[] request, StreamObserver<byte[]> to) {
    ShardService service = shards;
    if (service == null) {
      to.onError(Status.UNAVAILABLE.withDescription("no database is open here").asException());
      return;
    }
    ((ServerCallStreamObserver<byte[]>) to).setOnCancelHandler(() -> {});
    service.answer(
        request,
        reply -> {
          to.onNext(reply);
          to.onCompleted();
        });
  }

  private StreamObserver<byte[]> answerService(StreamObserver<byte[]> to) {
    return accept(to, shards instanceof ShardService service ? service.channels()::accept : null);
  }

  /** Names who answers the channels that other nodes open. */
  void answerCalls(Function<NodeChannel, NodeChannel.Receiver> other) {
    answerer = other;
  }

  private StreamObserver<byte[]> answerCall(StreamObserver<byte[]> to) {
    return accept(to, answerer);
  }

  private static StreamObserver<byte[]> accept(
      StreamObserver<byte[]> to,
      @Nullable Function<? super StreamChannel, NodeChannel.Receiver> known) {
    if (known == null) {
      to.onError(Status.UNAVAILABLE.withDescription("no database is open here").asException());
      return StreamChannel.refused();
    }
    // With a handler, gRPC drops what is sent to a caller that has gone instead of throwing.
    ((ServerCallStreamObserver<byte[]>) to).setOnCancelHandler(() -> {});
    StreamChannel channel = new StreamChannel(() -> true);
    channel.sendTo(to);
    channel.receiveWith(known.apply(channel));
    return channel;
  }

  /**
   * The executor for the callbacks of a call; null for gRPC's pool. The receivers of {@link
   * #SERVICE} never wait, so the network thread calls them, which saves a context switch for each
   * message.
   */
  static @Nullable Executor executorOf(MethodDescriptor<?, ?> method) {
    return method.getFullMethodName().equals(SERVICE.getFullMethodName()) ? Runnable::run : null;
  }

  /** Tells a node that it has been removed. */
  static final String LEFT = "left";

  /** Asks for the log to be kept for a node from an entry on. */
  static String keep(String node, long firstIndex) {
    return String.join(" ", KEEP, node, Long.toString(firstIndex));
  }

  private void answerStatus(byte[] request, StreamObserver<byte[]> to) {
    boolean hasDatabase = Files.exists(directory.resolve(ManifestFile.NAME));
    Request asked = Request.of(request);
    NodeSource opened = sources.get(asked.shard());
    String[] words = asked.text().split(" ", -1);
    if (opened != null && words.length == 3 && words[0].equals(KEEP)) {
      opened.inUse().need(words[1], Long.parseLong(words[2]));
    } else if (opened != null && words[0].equals(LEFT)) {
      opened.leave().run();
    }
    NodeStatus status =
        opened == null ? NodeStatus.closed(hasDatabase, nodeId) : opened.status(hasDatabase);
    to.onNext(status.toString().getBytes(StandardCharsets.UTF_8));
    to.onCompleted();
  }

  /** An answer of many messages. */
  private interface Sender {
    void send(NodeSource opened, PacedStream to) throws IOException;
  }

  private void answer(byte[] request, StreamObserver<byte[]> to, Sender sender) {
    NodeSource opened = sources.get(Request.of(request).shard());
    if (opened == null) {
      to.onError(Status.UNAVAILABLE.withDescription("no database is open here").asException());
      return;
    }
    // Not on the thread of the network: it takes as long as the database is large.
    Thread.ofPlatform()
        .daemon()
        .name("phenix-copy")
        .start(() -> {
          try {
            sender.send(opened, new PacedStream(to));
          } catch (IOException | RuntimeException e) {
            to.onError(Status.INTERNAL.withDescription(e.toString()).withCause(e).asException());
          }
        });
  }

  /** Where a node prepares copies of its database for others. */
  static Path outgoing(Path directory) {
    return directory.resolve(DatabaseDirectory.OUTGOING);
  }

  private static void copy(NodeSource opened, PacedStream to) throws IOException {
    Path directory = opened.membership().options().directory();
    // On the disk of the database, so that files are linked instead of copied.
    Path folder =
        Files.createTempDirectory(PrivateFiles.createFolders(outgoing(directory)), "copy");
    try {
      TermIndex from = opened.position();
      String text = from.getTerm() + " " + from.getIndex();
      to.send(INDEX, text.getBytes(StandardCharsets.UTF_8));
      Path backupFolder = folder.resolve("backup");
      byte[] keys = opened.database().copyTo(backupFolder);
      if (keys.length > 0) {
        to.send(KEYS, keys);
      }
      List<Path> files;
      try (Stream<Path> all = Files.walk(backupFolder)) {
        files = all.filter(Files::isRegularFile).toList();
      }
      for (Path file : files) {
        String name = backupFolder.relativize(file).toString().replace('\\', '/');
        to.send(FILE, name.getBytes(StandardCharsets.UTF_8));
        try (InputStream in = Files.newInputStream(file)) {
          send(in, to);
        }
      }
      to.complete();
    } finally {
      FileTrees.delete(folder);
    }
  }

  private static void fetch(byte[] request, NodeSource opened, PacedStream to) throws IOException {
    try (InputStream in = opened.database().file(Request.of(request).text())) {
      if (in != null) {
        send(in, to);
      }
    }
    to.complete();
  }

  private static void send(InputStream in, PacedStream to) throws IOException {
    byte[] piece = in.readNBytes(PIECE_BYTES);
    while (piece.length > 0) {
      to.send(BYTES, piece);
      piece = in.readNBytes(PIECE_BYTES);
    }
  }
}
