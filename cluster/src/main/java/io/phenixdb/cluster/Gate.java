package io.phenixdb.cluster;

import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Keeps requests about the log away until it is open: one that comes in the middle of that has
 * Ratis fail to open it. The other nodes ask again. It also tells of the notices with which a
 * leader says that it lacks entries for this node. Thread-safe.
 */
final class Gate implements ServerInterceptor {
  private static final String LOG = RaftServerProtocolServiceGrpc.SERVICE_NAME;

  private volatile boolean open;
  private volatile LongConsumer notices = firstIndex -> {};

  /**
   * Lets everything through from now on.
   *
   * @param listener is told of each notice, and with which entry the leader's log begins
   */
  void open(LongConsumer listener) {
    notices = listener;
    open = true;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (open || !LOG.equals(call.getMethodDescriptor().getServiceName())) {
      return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
        @Override
        public void onMessage(Q message) {
          if (message instanceof InstallSnapshotRequestProto notice) {
            notices.accept(notice.getNotification().getFirstAvailableTermIndex().getIndex());
          }
          super.onMessage(message);
        }
      };
    }
    call.close(Status.UNAVAILABLE.withDescription("the log is not open yet"), new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
