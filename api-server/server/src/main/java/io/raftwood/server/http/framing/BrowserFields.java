package io.raftwood.server.http.framing;

import java.nio.ByteBuffer;
import java.util.Optional;

/** The headers that tell a browser's request from a program's. */
final class BrowserFields {
  private String site = "";
  private String origin = "";
  private boolean fetched;
  private boolean speaks;

  /** Resets the fields for the next head. */
  void forget() {
    site = "";
    origin = "";
    fetched = false;
    speaks = false;
  }

  /** Records the header that begins at {@code from}, if it is a browser's. */
  void take(ByteBuffer bytes, int from, int colon, int valueEnd) {
    switch (colon - from) {
      case 6:
        if (HeadFields.is("origin", bytes, from)) {
          origin = HeadFields.value(bytes, colon, valueEnd);
        }
        break;
      case 14:
        if (HeadFields.is("sec-fetch-site", bytes, from)) {
          site = HeadFields.value(bytes, colon, valueEnd);
        }
        fetched |= HeadFields.is("sec-fetch-mode", bytes, from);
        break;
      case 15:
        speaks |= HeadFields.is("accept-language", bytes, from);
        break;
      default:
        break;
    }
  }

  /**
   * The metadata of a browser's request to {@code host}; empty if a program sent it. Every browser
   * sends {@code Accept-Language}. So do a few programs; those of Node.js have {@code
   * Sec-Fetch-Mode} beside it, and no {@code Sec-Fetch-Site}.
   */
  Optional<FetchMetadata> marks(String host) {
    boolean marked = !site.isEmpty() || !origin.isEmpty();
    return marked || speaks && !fetched
        ? Optional.of(new FetchMetadata(host, site, origin))
        : Optional.empty();
  }
}
