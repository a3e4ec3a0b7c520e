package io.phenixdb.server.telemetry;

import io.phenixdb.server.limit.RequestMemory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Locale;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.xerial.snappy.Snappy;

/**
 * The decompressed body of a request, and the share of the heap that it holds until it is closed.
 *
 * <p>The share is taken once, because two requests that each wait for more would block each other.
 * A short body is received first, so that its decompressed length is known. A long body of unknown
 * length takes the share of the longest one.
 */
final class RequestBody implements AutoCloseable {
  private static final int SHORT_BYTES = 256 << 10;

  private final byte[] bytes;
  private final RequestMemory.Share memory;

  private enum Encoding {
    IDENTITY,
    GZIP,
    SNAPPY
  }

  private RequestBody(byte[] bytes, RequestMemory.Share memory) {
    this.bytes = bytes;
    this.memory = memory;
  }

  /**
   * Receives a body.
   *
   * @param limitBytes the most bytes, before and after decompression
   * @throws HttpRefusal 413 beyond the limit, 415 for an unknown encoding, 400 for damaged data
   */
  static RequestBody read(HttpServletRequest request, String defaultEncoding, int limitBytes)
      throws IOException {
    Encoding encoding =
        encoding(
            Objects.requireNonNullElse(request.getHeader("Content-Encoding"), defaultEncoding));
    InputStream in = request.getInputStream();
    byte[] head = in.readNBytes(SHORT_BYTES);
    long expectedBytes;
    if (head.length < SHORT_BYTES) {
      expectedBytes = decodedLength(head, encoding, limitBytes);
    } else {
      long declared = request.getContentLengthLong();
      expectedBytes = encoding == Encoding.IDENTITY && declared >= 0 ? declared : limitBytes;
    }
    requireWithin(expectedBytes, limitBytes);
    RequestMemory.Share memory = RequestMemory.OF_JVM.take(expectedBytes);
    try {
      byte[] sent =
          bounded(new SequenceInputStream(new ByteArrayInputStream(head), in), limitBytes);
      return new RequestBody(decoded(sent, encoding, limitBytes), memory);
    } catch (IOException | RuntimeException | Error e) {
      memory.close();
      throw e;
    }
  }

  private static Encoding encoding(String name) {
    return switch (name.strip().toLowerCase(Locale.ROOT)) {
      case "", "identity" -> Encoding.IDENTITY;
      case "gzip", "x-gzip" -> Encoding.GZIP;
      case "snappy" -> Encoding.SNAPPY;
      default ->
          throw new HttpRefusal(
              HttpServletResponse.SC_UNSUPPORTED_MEDIA_TYPE,
              "the content encoding \"" + name + "\" is not supported; use gzip or snappy");
    };
  }

  /** Finds the length without keeping the bytes. It stops counting beyond the limit. */
  private static long decodedLength(byte[] sent, Encoding encoding, int limitBytes) {
    try {
      return switch (encoding) {
        case IDENTITY -> sent.length;
        case SNAPPY -> Integer.toUnsignedLong(Snappy.uncompressedLength(sent));
        case GZIP -> {
          try (InputStream in = gunzip(sent)) {
            yield in.skip(limitBytes + 1L);
          }
        }
      };
    } catch (IOException e) {
      throw damaged(encoding, e);
    }
  }

  private static byte[] decoded(byte[] sent, Encoding encoding, int limitBytes) {
    try {
      return switch (encoding) {
        case IDENTITY -> sent;
        case SNAPPY -> {
          requireWithin(decodedLength(sent, encoding, limitBytes), limitBytes);
          yield Snappy.uncompress(sent);
        }
        case GZIP -> {
          try (InputStream in = gunzip(sent)) {
            yield bounded(in, limitBytes);
          }
        }
      };
    } catch (IOException e) {
      throw damaged(encoding, e);
    }
  }

  private static InputStream gunzip(byte[] sent) throws IOException {
    return new GZIPInputStream(new ByteArrayInputStream(sent), 8192);
  }

  private static byte[] bounded(InputStream in, int limitBytes) throws IOException {
    byte[] bytes = in.readNBytes(limitBytes + 1);
    requireWithin(bytes.length, limitBytes);
    return bytes;
  }

  private static void requireWithin(long lengthBytes, int limitBytes) {
    if (lengthBytes > limitBytes) {
      throw new HttpRefusal(
          HttpServletResponse.SC_REQUEST_ENTITY_TOO_LARGE,
          "the decompressed body has more than " + limitBytes + " bytes; send smaller batches");
    }
  }

  private static HttpRefusal damaged(Encoding encoding, IOException cause) {
    return new HttpRefusal(
        HttpServletResponse.SC_BAD_REQUEST,
        "the body is not valid %s: %s"
            .formatted(encoding.name().toLowerCase(Locale.ROOT), cause.getMessage()));
  }

  byte[] bytes() {
    return bytes;
  }

  @Override
  public void close() {
    memory.close();
  }
}
