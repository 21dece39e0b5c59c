package io.raftwood.server.http;

/** The framing rules hold above TLS as they do on the bare socket. */
class EncryptedHostileInputTest extends HostileInputTest {
  @Override
  TestHttpSettings settings() {
    return TestServer.settings().with(TestServer.https(false));
  }
}
