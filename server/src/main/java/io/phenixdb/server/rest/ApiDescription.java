package io.phenixdb.server.rest;

import io.phenixdb.server.spi.ProductVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;

/** {@code GET /openapi.json}: {@link SqlEndpoint} as OpenAPI describes it. Thread-safe. */
public final class ApiDescription extends AbstractHandler {
  private static final String PATH = "/openapi.json";

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (!target.equals(PATH) || !request.getMethod().equals("GET")) {
      return;
    }
    base.setHandled(true);
    try (InputStream page = ApiDescription.class.getResourceAsStream("openapi.json")) {
      if (page == null) {
        throw new IllegalStateException("openapi.json is not in the jar");
      }
      response.setContentType("application/json");
      String text = new String(page.readAllBytes(), StandardCharsets.UTF_8);
      response
          .getOutputStream()
          .write(
              text.replace("@VERSION@", ProductVersion.current()).getBytes(StandardCharsets.UTF_8));
    }
  }
}
