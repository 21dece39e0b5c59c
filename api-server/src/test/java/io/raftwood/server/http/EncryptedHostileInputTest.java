package io.raftwood.server.http;

import io.raftwood.server.client.settings.HttpSettings;

/** The framing rules hold above TLS as they do on the bare socket. */
class EncryptedHostileInputTest extends HostileInputTest {
  @Override
  HttpSettings settings() {
    return TestServer.settings().with(TestServer.https(false));
  }
}
