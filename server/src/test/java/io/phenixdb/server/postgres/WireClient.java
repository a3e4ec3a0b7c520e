package io.phenixdb.server.postgres;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A client that sends what a test says, message by message. */
final class WireClient implements AutoCloseable {
  private static final int PROTOCOL = 3 << 16;

  private final Socket socket;
  private final DataOutputStream out;
  private final DataInputStream in;
  private int process;
  private int secret;

  /** A message of the server. */
  record Message(char type, byte[] body) {
    /** Its texts, which end with zeros. */
    List<String> strings() {
      return List.of(new String(body, StandardCharsets.UTF_8).split("\0"));
    }

    /** A field of an error. */
    String field(char name) {
      return strings().stream()
          .filter(text -> !text.isEmpty() && text.charAt(0) == name)
          .findFirst()
          .orElse(" ")
          .substring(1);
    }
  }

  /** What a message is made of. */
  static final class Body {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final DataOutputStream data = new DataOutputStream(bytes);

    Body string(String text) throws IOException {
      data.write(text.getBytes(StandardCharsets.UTF_8));
      data.write(0);
      return this;
    }

    Body int16(int value) throws IOException {
      data.writeShort(value);
      return this;
    }

    Body int32(int value) throws IOException {
      data.writeInt(value);
      return this;
    }

    Body raw(byte... more) throws IOException {
      data.write(more);
      return this;
    }
  }

  WireClient(int port) throws IOException {
    socket = new Socket("127.0.0.1", port);
    socket.setSoTimeout(30_000);
    socket.setTcpNoDelay(true);
    out = new DataOutputStream(socket.getOutputStream());
    in = new DataInputStream(socket.getInputStream());
  }

  /** Logs in where nobody is asked for a password; returns all messages up to ReadyForQuery. */
  List<Message> begin(String... parameters) throws IOException {
    Body body = new Body().int32(PROTOCOL);
    for (String parameter : parameters) {
      body.string(parameter);
    }
    first(body.raw((byte) 0));
    return untilReady();
  }

  /** Sends a first message, which has no type. */
  void first(Body body) throws IOException {
    out.writeInt(body.bytes.size() + 4);
    out.write(body.bytes.toByteArray());
    out.flush();
  }

  WireClient send(char type, Body body) throws IOException {
    out.write(type);
    first(body);
    return this;
  }

  /** Sends bytes as they are. */
  void raw(byte... bytes) throws IOException {
    out.write(bytes);
    out.flush();
  }

  WireClient parse(String name, String sql) throws IOException {
    return send('P', new Body().string(name).string(sql).int16(0));
  }

  /** Binds texts to a statement's parameters. */
  WireClient bind(String portal, String name, String... values) throws IOException {
    Body body = new Body().string(portal).string(name).int16(0).int16(values.length);
    for (String value : values) {
      byte[] text = value.getBytes(StandardCharsets.UTF_8);
      body.int32(text.length).raw(text);
    }
    return send('B', body.int16(0));
  }

  WireClient closeStatement(String name) throws IOException {
    return send('C', new Body().raw(new byte[] {'S'}).string(name));
  }

  WireClient execute(String portal, int rows) throws IOException {
    return send('E', new Body().string(portal).int32(rows));
  }

  List<Message> sync() throws IOException {
    return send('S', new Body()).untilReady();
  }

  /** Runs a text; returns all messages up to ReadyForQuery. */
  List<Message> query(String sql) throws IOException {
    return send('Q', new Body().string(sql)).untilReady();
  }

  /** The next message; {@link EOFException} when the server has ended. */
  Message next() throws IOException {
    char type = (char) in.readUnsignedByte();
    byte[] body = new byte[in.readInt() - 4];
    in.readFully(body);
    return new Message(type, body);
  }

  /** Messages up to ReadyForQuery, or to the connection's end. */
  List<Message> untilReady() throws IOException {
    List<Message> messages = new ArrayList<>();
    try {
      do {
        Message message = next();
        messages.add(message);
        if (message.type() == 'K') {
          DataInputStream key =
              new DataInputStream(new java.io.ByteArrayInputStream(message.body()));
          process = key.readInt();
          secret = key.readInt();
        }
      } while (messages.getLast().type() != 'Z');
    } catch (EOFException | java.net.SocketException e) {
      messages.add(new Message('.', new byte[0]));
    }
    return messages;
  }

  /** Asks on another connection to cancel what this one runs. */
  void cancel(int port) throws IOException {
    try (WireClient other = new WireClient(port)) {
      other.first(new Body().int32(80_877_102).int32(process).int32(secret));
      other.in.read();
    }
  }

  /** The types of messages in order, such as {@code TDCZ}. */
  static String types(List<Message> messages) {
    StringBuilder types = new StringBuilder();
    messages.forEach(message -> types.append(message.type()));
    return types.toString();
  }

  /** The SQLSTATE of the first error among messages. */
  static String state(List<Message> messages) {
    return messages.stream()
        .filter(message -> message.type() == 'E')
        .findFirst()
        .map(message -> message.field('C'))
        .orElse("none");
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
