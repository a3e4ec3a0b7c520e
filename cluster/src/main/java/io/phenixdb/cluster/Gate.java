package io.phenixdb.cluster;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Rejects requests for a log until it is open, because Ratis fails to open a log that receives one
 * meanwhile. The other nodes retry. It also reports a leader's notices that it lacks entries for
 * this node. Thread-safe.
 */
final class Gate implements ServerInterceptor {
  private static final String NOT_READY = "the log is not ready";
  private static final String LOG = RaftServerProtocolServiceGrpc.SERVICE_NAME;

  private final Map<ByteString, Group> open = new ConcurrentHashMap<>();

  private record Group(
      LongConsumer notices, LongPredicate isUnsyncedFrom, BooleanSupplier keepsLeader) {}

  /**
   * Lets the requests of a group through from now on.
   *
   * @param listener receives each notice, with the first entry of the leader's log
   * @param isUnsyncedFrom whether the log has an entry, at or after an index, that is not on disk
   *     yet
   * @param keepsLeader whether pre-votes are refused, which only delays an election
   */
  void open(
      RaftGroupId group,
      LongConsumer listener,
      LongPredicate isUnsyncedFrom,
      BooleanSupplier keepsLeader) {
    open.put(group.toByteString(), new Group(listener, isUnsyncedFrom, keepsLeader));
  }

  void close(RaftGroupId group) {
    open.remove(group.toByteString());
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (!LOG.equals(call.getMethodDescriptor().getServiceName())) {
      return next.startCall(call, headers);
    }
    if (open.isEmpty()) {
      refuse(call);
      return new ServerCall.Listener<>() {};
    }
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      private boolean refused;

      @Override
      public void onMessage(Q message) {
        if (refused) {
          return;
        }
        synchronized (lockFor(message)) {
          refused = !admits(message);
          if (refused) {
            refuse(call);
          } else {
            super.onMessage(message);
          }
        }
      }

      @Override
      public void onHalfClose() {
        if (!refused) {
          super.onHalfClose();
        }
      }
    };
  }

  /** Passes on a request of a shared stream. */
  CompletableFuture<AppendEntriesReplyProto> append(
      AppendEntriesRequestProto request, RaftServer server) {
    synchronized (lockFor(request)) {
      try {
        return admits(request)
            ? server.appendEntriesAsync(request)
            : CompletableFuture.failedFuture(new IOException(NOT_READY));
      } catch (IOException e) {
        return CompletableFuture.failedFuture(e);
      }
    }
  }

  /** Two streams can bring the same entries, so a group admits and appends them in one step. */
  private Object lockFor(Object message) {
    return message instanceof AppendEntriesRequestProto append
            && append.getEntriesCount() > 0
            && open.get(append.getServerRequest().getRaftGroupId().getId()) instanceof Group group
        ? group
        : message;
  }

  boolean admits(Object message) {
    RaftRpcRequestProto request =
        switch (message) {
          case AppendEntriesRequestProto entries -> entries.getServerRequest();
          case RequestVoteRequestProto vote -> vote.getServerRequest();
          case InstallSnapshotRequestProto notice -> notice.getServerRequest();
          default -> null;
        };
    if (request == null) {
      return true;
    }
    if (!(open.get(request.getRaftGroupId().getId()) instanceof Group group)) {
      return false;
    }
    if (message instanceof RequestVoteRequestProto vote && vote.getPreVote()) {
      return !group.keepsLeader.getAsBoolean();
    }
    if (message instanceof InstallSnapshotRequestProto notice) {
      group.notices.accept(notice.getNotification().getFirstAvailableTermIndex().getIndex());
    }
    // A leader repeats entries when a stream ends. Ratis would acknowledge them before their sync.
    return !(message instanceof AppendEntriesRequestProto append
        && append.getEntriesCount() > 0
        && group.isUnsyncedFrom.test(append.getEntries(0).getIndex()));
  }

  private static void refuse(ServerCall<?, ?> call) {
    call.close(Status.UNAVAILABLE.withDescription(NOT_READY), new Metadata());
  }
}
