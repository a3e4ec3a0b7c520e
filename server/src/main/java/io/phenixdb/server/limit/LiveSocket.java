package io.phenixdb.server.limit;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.util.Map;
import jdk.net.ExtendedSocketOptions;

/**
 * Enables TCP keepalive, so that a failed client machine or network is detected within half a
 * minute. Stateless.
 */
public final class LiveSocket {
  /** Seconds without a byte, seconds between questions, questions without an answer. */
  private static final Map<SocketOption<Integer>, Integer> QUESTIONS =
      Map.of(
          ExtendedSocketOptions.TCP_KEEPIDLE, 15,
          ExtendedSocketOptions.TCP_KEEPINTERVAL, 5,
          ExtendedSocketOptions.TCP_KEEPCOUNT, 3);

  private LiveSocket() {}

  /** Sets a connection up that was accepted. */
  public static void configure(Socket socket) {
    try {
      socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
      for (Map.Entry<SocketOption<Integer>, Integer> question : QUESTIONS.entrySet()) {
        if (socket.supportedOptions().contains(question.getKey())) {
          socket.setOption(question.getKey(), question.getValue());
        }
      }
    } catch (IOException e) {
      // The client has gone already, which its first read will tell.
      return;
    }
  }
}
