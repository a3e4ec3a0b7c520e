package io.phenixdb.s3;

import io.phenixdb.storage.engine.RemoteOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * The objects below a prefix of a bucket. Thread-safe.
 *
 * <p>Uses what all services have that speak the protocol: PUT, parts, GET of a range, HEAD, DELETE
 * of one object, and lists. Which {@link Precondition} a store heeds is tried out before the first
 * is needed. Each upload carries a Content-MD5, which the store verifies and Object Lock requires.
 */
final class S3Store implements RemoteStore {
  private static final int CONFLICT_ATTEMPTS = 6;
  private static final long CONFLICT_PAUSE_NANOS = 25_000_000;

  private final S3Location place;
  private final RemoteOptions options;
  private @Nullable S3Client client;
  private @Nullable S3Client googleClient;
  private volatile @Nullable Precondition precondition;

  S3Store(S3Location place, RemoteOptions options) {
    this.place = place;
    this.options = options;
  }

  /** Made on first use: loading the classes takes as long as a short query. */
  private synchronized S3Client client() {
    S3Client made = client;
    if (made == null) {
      made = S3Clients.open(options);
      client = made;
    }
    return made;
  }

  private synchronized S3Client googleClient() {
    if (googleClient == null) {
      googleClient = S3Clients.openForGoogle(options);
    }
    return googleClient;
  }

  private <T> T call(String what, String name, Function<S3Client, T> request) {
    try {
      return request.apply(client());
    } catch (SdkException e) {
      throw S3Errors.of(what, place.address(name), place.bucket(), e);
    }
  }

  @Override
  public void put(String name, StoredImage image) {
    try (InputStream in = image.open()) {
      if (image.sizeBytes() > PartedUpload.PART_BYTES) {
        var unused =
            call(
                "store",
                name,
                s3 -> {
                  new PartedUpload(s3, place.bucket(), place.key(name)).send(in, image.sizeBytes());
                  return name;
                });
        return;
      }
      byte[] content = in.readAllBytes();
      var unused = call("store", name, s3 -> upload(s3, name, content, Precondition.NONE));
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.IO_ERROR,
          "cannot read what is to be stored as " + place.address(name) + ": " + e.getMessage(),
          e);
    }
  }

  /** Returns false when the precondition has failed. */
  private boolean upload(S3Client s3, String name, byte[] content, Precondition condition) {
    PutObjectRequest.Builder put =
        PutObjectRequest.builder()
            .bucket(place.bucket())
            .key(place.key(name))
            .contentMD5(Md5Utils.md5AsBase64(content));
    condition.addTo(put);
    S3Client signing = condition == Precondition.GENERATION_MATCH ? googleClient() : s3;
    for (int attempt = 1; ; attempt++) {
      try {
        signing.putObject(put.build(), RequestBody.fromBytes(content));
        return true;
      } catch (S3Exception e) {
        if (e.statusCode() == 412 && condition != Precondition.NONE) {
          return false;
        } else if (e.statusCode() != 409 || attempt == CONFLICT_ATTEMPTS) {
          throw e;
        }
      }
      // 409: another request for the object was under way, which may have failed as well.
      LockSupport.parkNanos(CONFLICT_PAUSE_NANOS << attempt);
    }
  }

  @Override
  public boolean putNew(String name, byte[] content) {
    Precondition condition = precondition();
    if (condition == Precondition.NONE && exists(name)) {
      return false;
    }
    return call("store", name, s3 -> upload(s3, name, content, condition));
  }

  @Override
  public boolean hasConditionalWrites() {
    return precondition() != Precondition.NONE;
  }

  private Precondition precondition() {
    Precondition known = precondition;
    if (known == null) {
      known = call("write to", "", this::probe);
      precondition = known;
    }
    return known;
  }

  /** Finds the precondition that keeps an existing object from being overwritten. */
  private Precondition probe(S3Client s3) {
    String name = "phenixdb-probe-" + UUID.randomUUID();
    var unused = upload(s3, name, new byte[1], Precondition.NONE);
    try {
      return Stream.of(Precondition.IF_NONE_MATCH, Precondition.GENERATION_MATCH)
          .filter(condition -> protects(s3, name, condition))
          .findFirst()
          .orElse(Precondition.NONE);
    } finally {
      try {
        delete(name);
      } catch (DatabaseException e) {
        // Credentials for backups may lack the right to delete; one byte stays then.
      }
    }
  }

  private boolean protects(S3Client s3, String existing, Precondition condition) {
    try {
      return !upload(s3, existing, new byte[1], condition);
    } catch (S3Exception e) {
      // The same request without the precondition has just succeeded.
      if (Set.of(400, 401, 403, 501).contains(e.statusCode())) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public ByteBuffer getRange(String name, long offsetBytes, int lengthBytes) {
    if (lengthBytes == 0) {
      return ByteBuffer.allocate(0);
    }
    long last = offsetBytes + lengthBytes - 1;
    ResponseBytes<GetObjectResponse> bytes =
        call(
            "read",
            name,
            s3 ->
                s3.getObjectAsBytes(get ->
                    get.bucket(place.bucket())
                        .key(place.key(name))
                        .range("bytes=" + offsetBytes + "-" + last)));
    ByteBuffer content = bytes.asByteBuffer();
    if (content.remaining() != lengthBytes) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          place.address(name) + " has no " + lengthBytes + " bytes at offset " + offsetBytes);
    }
    return content;
  }

  @Override
  public long sizeBytes(String name) {
    return call(
        "read",
        name,
        s3 ->
            s3.headObject(head -> head.bucket(place.bucket()).key(place.key(name)))
                .contentLength());
  }

  @Override
  public boolean exists(String name) {
    return call(
        "look for",
        name,
        s3 -> {
          try {
            s3.headObject(head -> head.bucket(place.bucket()).key(place.key(name)));
            return true;
          } catch (S3Exception e) {
            if (e.statusCode() == 404) {
              return false;
            }
            throw e;
          }
        });
  }

  @Override
  public void delete(String name) {
    var unused =
        call(
            "delete",
            name,
            s3 -> {
              try {
                s3.deleteObject(delete -> delete.bucket(place.bucket()).key(place.key(name)));
              } catch (S3Exception e) {
                // Google Cloud Storage answers 404 for an object that is gone already, AWS 204.
                if (e.statusCode() != 404 || S3Errors.lacksBucket(e)) {
                  throw e;
                }
              }
              return name;
            });
  }

  @Override
  public Map<String, Long> sizes() {
    return call(
        "list",
        "",
        s3 ->
            s3
                .listObjectsV2Paginator(list -> list.bucket(place.bucket()).prefix(place.prefix()))
                .contents()
                .stream()
                .collect(
                    Collectors.toMap(
                        object -> object.key().substring(place.prefix().length()),
                        S3Object::size,
                        (first, second) -> second,
                        TreeMap::new)));
  }

  @Override
  public String location(String name) {
    return place.address(name);
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.close();
    }
    if (googleClient != null) {
      googleClient.close();
    }
  }
}
