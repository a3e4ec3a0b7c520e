package io.phenixdb.s3;

import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/** The conditional request that creates an object only if its name is unused. */
enum Precondition {
  /** AWS S3, and most services that speak its protocol. */
  IF_NONE_MATCH,
  /**
   * Google Cloud Storage, which ignores {@code If-None-Match} on writes; see {@link GoogleSigning}.
   */
  GENERATION_MATCH,
  /** The store heeds neither. */
  NONE;

  void addTo(PutObjectRequest.Builder put) {
    switch (this) {
      case IF_NONE_MATCH -> put.ifNoneMatch("*");
      case GENERATION_MATCH ->
          put.overrideConfiguration(
              request -> request.putHeader("x-goog-if-generation-match", "0"));
      case NONE -> {}
    }
  }
}
