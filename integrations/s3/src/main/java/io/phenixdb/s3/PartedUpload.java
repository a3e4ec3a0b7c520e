package io.phenixdb.s3;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Stores a large object in parts, each with a time limit and repetitions of its own. Nothing is
 * there before all are. Confined to one thread.
 */
final class PartedUpload {
  /** What goes into one request. */
  static final int PART_BYTES = 8 << 20;

  /** The protocol allows 10,000. */
  private static final int MAX_PARTS = 9_000;

  private final S3Client client;
  private final String bucket;
  private final String key;

  PartedUpload(S3Client client, String bucket, String key) {
    this.client = client;
    this.bucket = bucket;
    this.key = key;
  }

  /** Stores this many bytes of a stream. */
  void send(InputStream in, long sizeBytes) {
    String upload =
        client.createMultipartUpload(create -> create.bucket(bucket).key(key)).uploadId();
    try {
      List<CompletedPart> parts = parts(upload, in, sizeBytes);
      client.completeMultipartUpload(complete ->
          complete
              .bucket(bucket)
              .key(key)
              .uploadId(upload)
              .multipartUpload(all -> all.parts(parts)));
    } catch (RuntimeException e) {
      abort(upload, e);
      throw e;
    }
  }

  private List<CompletedPart> parts(String upload, InputStream in, long sizeBytes) {
    int partBytes = Math.toIntExact(Math.max(PART_BYTES, sizeBytes / MAX_PARTS));
    List<CompletedPart> parts = new ArrayList<>();
    for (long at = 0; at < sizeBytes; at += partBytes) {
      int number = parts.size() + 1;
      byte[] part = read(in, (int) Math.min(partBytes, sizeBytes - at));
      String tag =
          client
              .uploadPart(
                  one ->
                      one.bucket(bucket)
                          .key(key)
                          .uploadId(upload)
                          .partNumber(number)
                          .contentMD5(Md5Utils.md5AsBase64(part)),
                  RequestBody.fromBytes(part))
              .eTag();
      parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
    }
    return parts;
  }

  private static byte[] read(InputStream in, int length) {
    try {
      byte[] part = in.readNBytes(length);
      if (part.length < length) {
        throw new EOFException("the file has become shorter");
      }
      return part;
    } catch (IOException e) {
      throw SdkClientException.create("cannot read what is to be stored: " + e.getMessage(), e);
    }
  }

  /** Parts of an upload that is neither completed nor aborted would be paid for. */
  private void abort(String upload, RuntimeException reason) {
    try {
      client.abortMultipartUpload(abort -> abort.bucket(bucket).key(key).uploadId(upload));
    } catch (SdkException e) {
      reason.addSuppressed(e);
    }
  }
}
